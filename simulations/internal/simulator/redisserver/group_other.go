//go:build !unix

package redisserver

import "syscall"

const supported = false

func ownProcessGroup() *syscall.SysProcAttr { return nil }
