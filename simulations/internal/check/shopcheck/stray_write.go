package shopcheck

import "redislocklab/simulations/internal/support/i18n"

// strayWrite is a write that a process made through db while it had a transaction open.
type strayWrite struct {
	process, description string
	bypassed             *transaction
}

// setOpen records which transaction the process is working in, or nil if there is none.
func (s session) setOpen(tx *transaction) {
	s.db.mu.Lock()
	defer s.db.mu.Unlock()
	s.db.open[s.process] = tx
}

// explain adds a stray write to the damage if that write survived a rollback and the data doesn't add up. Had the
// transaction committed, the write would have been stored anyway.
func (d *database) explain(found damage) damage {
	for _, w := range d.strays {
		if found.kind == wrongData && !w.bypassed.committed {
			found.text += "\n" + i18n.Sprintf(`%s ran "%s" outside its open transaction, so it was not rolled back. `+
				"Inside a transaction, use tx instead of db.", w.process, w.description)
			break
		}
	}
	return found
}
