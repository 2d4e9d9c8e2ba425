package peers

import (
	"fmt"
	"os"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/cli/peerverdicts"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/atomicfile"
	"redislocklab/simulations/internal/support/i18n"
)

// page is the document with the results, in simulations/docs.
const page = "measurements"

// block is a part of the page that follows from the source code, without a run. The tables of verdicts are no
// such blocks: make docs generates them from the file that saveVerdicts writes.
type block struct {
	name  string
	write func() string
}

func blocks() []block {
	all := []block{{"libraries", func() string { return libraryTable(true).Markdown() }}}
	for _, g := range groups() {
		all = append(all, block{g.name + "-limitations", func() string { return limitationList(g.columns) }})
	}
	return all
}

func limitationList(columns []column) (text string) {
	for _, l := range limitationsOf(columns) {
		link := fmt.Sprintf("[%s](%s)", i18n.Lookup(l.reason), l.source)
		text += "- " + i18n.Sprintf("%s: %s.", subject(l.locks, l.races), link) + "\n"
	}
	return text
}

const documents = "../docs/" // from the folder in which make peers and make bench run

// Save writes a text into a block of a document. It returns an error if the document or the block does not exist.
//
// If text is a function, document names a page in simulations/docs, which is written in English and in Chinese. The
// function returns the text in the language of the output.
//
// If text is a string, document is the path of one file, and the text is written as a code block.
func Save[T string | func() string](document, block string, text T) error {
	if write, ok := any(text).(func() string); ok {
		return savePage(document, block, write)
	}
	return SaveBlock(document, block, "```text\n"+any(text).(string)+"```\n")
}

func savePage(page, block string, write func() string) error {
	defer i18n.Use(i18n.Language())
	for _, version := range []struct{ language, suffix string }{{"en", ".md"}, {"zh", ".zh-CN.md"}} {
		i18n.Use(version.language)
		if err := SaveBlock(documents+page+version.suffix, block, write()); err != nil {
			return err
		}
	}
	return nil
}

// SaveBlock writes text into a block of a document. The block is between "<!-- measured NAME -->" and "<!-- end -->".
func SaveBlock(path, name, text string) error {
	content, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	before, _, after, found := cutBlock(string(content), name)
	if !found {
		return fmt.Errorf("%s has no block %q", path, name)
	}
	return atomicfile.Write(path, []byte(before+text+after))
}

// cutBlock returns the text of a block, and what is before and after it.
func cutBlock(document, name string) (before, text, after string, found bool) {
	begin, end := "<!-- measured "+name+" -->\n", "<!-- end -->"
	before, rest, begins := strings.Cut(document, begin)
	text, after, ends := strings.Cut(rest, end)
	return before + begin, text, end + after, begins && ends
}

// root is the folder of the lab's go.mod, from the folder in which make peers runs.
const root = "../.."

// saveVerdicts writes the results into the file from which make docs generates the tables. A race that did not run, for
// example because Java is not installed, keeps the verdict that the file has.
func saveVerdicts(root string, outputs []output) error {
	before, err := peerverdicts.Read(root)
	if err != nil {
		return err
	}
	var after peerverdicts.Locks
	for _, o := range outputs {
		for i, c := range o.group.columns {
			after = append(after, o.updated(i, before.Find(c.Name)))
		}
	}
	return peerverdicts.Write(root, after)
}

// updated returns what to save about column i. It omits races that no longer exist, and keeps the old verdict of
// a race that could not run. So after upgrading a library, save on a machine that can run it.
func (o output) updated(i int, old peerverdicts.Lock) peerverdicts.Lock {
	c := o.group.columns[i]
	lock := peerverdicts.Lock{Name: c.Name, Group: o.group.name, Renews: c.renewsLease(), Races: map[string]verdict.Verdict{}}
	for _, race := range simulations.Scenarios() {
		if v := o.results[race.Name][i].report.Verdict; peerverdicts.IsVerdict(v) {
			lock.Races[race.Name] = v
		} else if v, found := old.Races[race.Name]; found {
			lock.Races[race.Name] = v
		}
	}
	lock.Explored, lock.Schedules = old.Explored, old.Schedules
	if report := o.results[exploration][i].report; peerverdicts.IsVerdict(report.Verdict) {
		lock.Explored, lock.Schedules = report.Verdict, report.Schedules
	}
	return lock
}
