package peers

import (
	"redislocklab/simulations"
	"redislocklab/simulations/internal/measured"
	"redislocklab/simulations/verdict"
)

// root is the folder of the lab's go.mod, from the folder in which make peers runs.
const root = "../.."

// saveVerdicts writes the results into the file from which make docs generates the tables. A race that did not run, for
// example because Java is not installed, keeps the verdict that the file has.
func saveVerdicts(root string, outputs []output) error {
	before, err := measured.Read(root)
	if err != nil {
		return err
	}
	var after measured.Locks
	for _, o := range outputs {
		for i, c := range o.group.columns {
			after = append(after, o.updated(i, before.Find(c.Name)))
		}
	}
	return measured.Write(root, after)
}

// updated returns what to save about column i. It omits races that no longer exist, and keeps the old verdict of
// a race that could not run. So after upgrading a library, save on a machine that can run it.
func (o output) updated(i int, old measured.Lock) measured.Lock {
	c := o.group.columns[i]
	lock := measured.Lock{Name: c.Name, Group: o.group.name, Renews: c.renewsLease(), Races: map[string]verdict.Verdict{}}
	for _, race := range simulations.Scenarios() {
		if v := o.results[race.Name][i].report.Verdict; measured.IsVerdict(v) {
			lock.Races[race.Name] = v
		} else if v, found := old.Races[race.Name]; found {
			lock.Races[race.Name] = v
		}
	}
	lock.Explored, lock.Schedules = old.Explored, old.Schedules
	if report := o.results[exploration][i].report; measured.IsVerdict(report.Verdict) {
		lock.Explored, lock.Schedules = report.Verdict, report.Schedules
	}
	return lock
}
