// Package owncode has the code of the last lesson, simulations/docs/your-own-code.md. All of it is in test files, each of
// which a reader can copy alone. The lesson's task is in simulations/exercise_seats, and seats_test.go checks it.
package owncode
