//go:build !long

package testlevel

const hasLongTag = false
