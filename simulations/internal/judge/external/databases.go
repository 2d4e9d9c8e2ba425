package external

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync"

	"redislocklab/simulations/internal/support/resp"
)

// databases keeps the databases of a program apart. A run has only one: the judge reads no other, and on the user's
// server the others are not the lab's. So a key keeps its name in the first database in which the program uses it, and
// gets a prefix in the others.
type databases struct {
	mu    sync.Mutex
	first map[string]int // by key
}

func (c *connection) selectDatabase(args []string) any {
	const count = 16 // the default of Redis
	if len(args) != 1 {
		return wrongArguments("select")
	}
	number, err := strconv.Atoi(args[0])
	if err != nil {
		return errors.New("ERR value is not an integer or out of range")
	}
	if number < 0 || number >= count {
		return errors.New("ERR DB index is out of range")
	}
	c.database = number
	return resp.Status("OK")
}

// separate returns a command for this database as the server gets it.
func (d *databases) separate(database int, command []string) []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.first == nil {
		d.first = map[string]int{}
	}
	command = slices.Clone(command)
	for _, i := range resp.KeysOf(command) {
		if first, known := d.first[command[i]]; !known {
			d.first[command[i]] = database
		} else if first != database {
			command[i] = fmt.Sprintf("db%d:%s", database, command[i])
		}
	}
	return command
}
