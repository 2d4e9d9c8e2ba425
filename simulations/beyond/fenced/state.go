package fenced

// lockState is what a Lock knows about its key in Redis.
type lockState int

const (
	// idle: the key is not ours. The next attempt uses a new token.
	idle lockState = iota
	// unsure: an attempt failed, but the key may be ours. The next attempt uses the same token
	// to find out, unless the lease is abandoned, and Unlock deletes the key.
	unsure
	// held: Redis has granted the lock, and Unlock has not been called.
	held
	// releasing: Unlock has failed, so the key may still be ours. Call Unlock again.
	releasing
)
