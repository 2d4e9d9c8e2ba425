package external

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"syscall"
	"unsafe"
)

var (
	kernel32                 = syscall.NewLazyDLL("kernel32.dll")
	createJobObject          = kernel32.NewProc("CreateJobObjectW")
	setInformationJobObject  = kernel32.NewProc("SetInformationJobObject")
	assignProcessToJobObject = kernel32.NewProc("AssignProcessToJobObject")
	resumeProcess            = syscall.NewLazyDLL("ntdll.dll").NewProc("NtResumeProcess")
)

const (
	createSuspended = 0x4    // CREATE_SUSPENDED
	extendedLimits  = 9      // JobObjectExtendedLimitInformation
	killOnJobClose  = 0x2000 // JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE
)

// jobLimits has the layout of JOBOBJECT_EXTENDED_LIMIT_INFORMATION: 144 bytes, or 112 on a 32-bit system.
type jobLimits struct {
	_     [2]int64
	flags uint32
	_     [15]uint32
	_     [8]uintptr
}

// start starts a command with cmd.exe. Close ends it and all processes that it has started.
func start(c *exec.Cmd, command string) (io.Closer, error) {
	job, err := newJob()
	if err != nil {
		return nil, err
	}
	// Go would escape quotes with a backslash, which cmd doesn't understand. cmd removes our outer pair, unless the whole
	// command is the path of a program. It starts suspended, so that it can't start anything before it has joined the job.
	c.Path = exec.Command("cmd").Path
	c.SysProcAttr = &syscall.SysProcAttr{CmdLine: `cmd /C "` + command + `"`, CreationFlags: createSuspended}
	if err := c.Start(); err != nil {
		job.Close()
		return nil, err
	}
	if err := resumeInJob(c.Process, job); err != nil {
		_ = c.Process.Kill()
		_ = c.Wait()
		job.Close()
		return nil, err
	}
	return job, nil
}

// newJob returns a job object, which kills its processes when it is closed. Windows closes it even if the lab is killed.
func newJob() (*os.File, error) {
	handle, _, err := createJobObject.Call(0, 0)
	if handle == 0 {
		return nil, os.NewSyscallError(createJobObject.Name, err)
	}
	job := os.NewFile(handle, "job")
	limits := jobLimits{flags: killOnJobClose}
	ok, _, err := setInformationJobObject.Call(handle, extendedLimits, uintptr(unsafe.Pointer(&limits)), unsafe.Sizeof(limits))
	if ok == 0 {
		job.Close()
		return nil, os.NewSyscallError(setInformationJobObject.Name, err)
	}
	return job, nil
}

// resumeInJob adds a suspended process to a job and lets it run.
func resumeInJob(process *os.Process, job *os.File) (err error) {
	noHandle := process.WithHandle(func(handle uintptr) {
		if ok, _, why := assignProcessToJobObject.Call(job.Fd(), handle); ok == 0 {
			err = os.NewSyscallError(assignProcessToJobObject.Name, why)
		} else if status, _, _ := resumeProcess.Call(handle); status != 0 {
			err = fmt.Errorf("%s: status %#x", resumeProcess.Name, status)
		}
	})
	return errors.Join(noHandle, err)
}
