package sim

import (
	"reflect"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"
)

// DefaultReadTimeout is the default of go-redis.
const DefaultReadTimeout = 5 * time.Second

// ReadTimeoutOf is how long a client with default options waits for the reply to a command; 0: for ever. Commands
// that block in Redis have a time limit of their own, to which go-redis adds ten seconds.
func ReadTimeoutOf(cmd redis.Cmder) time.Duration {
	command := reflect.Indirect(reflect.ValueOf(cmd))
	field := timeoutField(command.Type())
	if field == nil {
		return DefaultReadTimeout
	}
	switch own := command.FieldByIndex(field); {
	case own.IsNil():
		return DefaultReadTimeout
	case own.Elem().Int() == 0:
		return 0
	default:
		return time.Duration(own.Elem().Int()) + 10*time.Second
	}
}

// timeoutFields has the results of timeoutField, because every command needs one, and the search takes long.
var timeoutFields sync.Map // reflect.Type -> []int

// timeoutField finds the time limit in a type of commands of go-redis; nil: they have none.
func timeoutField(command reflect.Type) []int {
	if index, found := timeoutFields.Load(command); found {
		return index.([]int)
	}
	field, _ := command.FieldByName("_readTimeout")
	timeoutFields.Store(command, field.Index)
	return field.Index
}
