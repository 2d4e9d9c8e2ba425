package renewal

// lockState is what a Lock knows about its key in Redis.
type lockState int

const (
	// idle means that the key is not ours. The next attempt uses a new token.
	idle lockState = iota
	// unsure means that an attempt failed but the key may be ours anyway. The
	// next attempt reuses the token to find out, unless the lease was
	// abandoned. Unlock deletes the key if it is ours.
	unsure
	// held means that Redis granted the lock and Unlock has not been called.
	held
	// releasing means that Unlock failed, so the key may still be ours. The
	// caller should call Unlock again.
	releasing
)
