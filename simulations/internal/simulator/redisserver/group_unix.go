//go:build unix

package redisserver

import "syscall"

const supported = true

func ownProcessGroup() *syscall.SysProcAttr { return &syscall.SysProcAttr{Setpgid: true} }
