package commands

import (
	"slices"
	"strings"
)

// These begin the values of the argument for a lock in another language: those of Program and of Java.
const (
	program   = "PROGRAM="
	javaClass = "JAVA_LOCK="
	classPath = " JAVA_CP="
)

// Program returns the argument for a lock that a command starts, such as "python3 adapter.py". The command can also be a
// value of Java.
func Program(command string) string {
	if strings.HasPrefix(command, javaClass) {
		return command
	}
	return program + command
}

// Java returns the argument for a lock in Java: the class of an adapter, and where Java finds it.
func Java(class, path string) string { return javaClass + class + classPath + path }

// CutProgram returns the command in an argument of Program, or an argument of Java as it is. found is false for a folder.
func CutProgram(argument string) (command string, found bool) {
	if strings.HasPrefix(argument, javaClass) {
		return argument, true
	}
	return strings.CutPrefix(argument, program)
}

// CutJava returns the parts of an argument of Java. found is false for another one.
func CutJava(argument string) (class, path string, found bool) {
	argument, found = strings.CutPrefix(argument, javaClass)
	if found {
		class, path, _ = strings.Cut(argument, classPath)
	}
	return class, path, found
}

// ProgramName returns what a program is called in the results: its command, or the class of the adapter in Java.
func ProgramName(command string) string {
	if class, _, found := CutJava(command); found {
		return class
	}
	return command
}

// programVariables returns the variables that name the lock in another language, as they are typed after the caller. It
// returns "" for any other argument.
func programVariables(caller, argument string) string {
	if class, path, found := CutJava(argument); found {
		return javaClass + quoteFor(caller, class) + classPath + quoteFor(caller, path)
	}
	if command, found := CutProgram(argument); found {
		return program + quoteFor(caller, command)
	}
	return ""
}

// joinJava makes one argument of JAVA_LOCK and JAVA_CP.
func joinJava(given []string) []string {
	class := slices.IndexFunc(given, func(arg string) bool { return strings.HasPrefix(arg, javaClass) })
	path := slices.IndexFunc(given, func(arg string) bool { return strings.HasPrefix(arg, classPath[1:]) })
	if class < 0 || path < 0 {
		return given
	}
	given = slices.Clone(given)
	given[class] += " " + given[path]
	return slices.Delete(given, path, path+1)
}
