//go:build long

package testlevel

const hasLongTag = true
