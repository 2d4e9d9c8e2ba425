package external

// These are for the tests that import package userlock, which imports this one.
var (
	PythonFolder = pythonFolder
	NodeFolder   = nodeFolder
)
