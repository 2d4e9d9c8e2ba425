package embedded

import (
	"os"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"
)

// A real connection buffers what Redis sends: a subscriber that does not read must not block the others.
func TestUnreadMessagesDoNotBlockRedis(t *testing.T) {
	InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		subscription := connect().Subscribe(t.Context(), "news")
		defer subscription.Close()
		client := connect()
		for range 10 {
			time.Sleep(time.Millisecond)
			require.EqualValues(t, 1, client.Publish(t.Context(), "news", "message").Val())
		}
		messages := subscription.Channel()
		for range 10 {
			require.Equal(t, "message", (<-messages).Payload)
		}
	})
}

func TestReadDeadline(t *testing.T) {
	InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		subscription := connect().Subscribe(t.Context(), "news")
		defer subscription.Close()
		_, err := subscription.Receive(t.Context()) // the confirmation
		require.NoError(t, err)
		start := time.Now()
		_, err = subscription.ReceiveTimeout(t.Context(), time.Second)
		require.ErrorIs(t, err, os.ErrDeadlineExceeded)
		require.Equal(t, time.Second, time.Since(start))
	})
}
