package docgen

import (
	"fmt"
	"strings"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
)

// Block is a kind of block.
type Block struct {
	Args  int  // number of arguments
	More  bool // whether there can be more
	Write func(args []string) (string, error)
}

// blocks returns the kinds of blocks that this package writes, by name.
func (g *Generator) blocks() map[string]Block {
	return map[string]Block{
		// Runs. The arguments are a race and one or more locks.
		"race":         {Args: 2, Write: g.race},
		"picture":      {Args: 2, Write: g.sideBySide},
		"timeline":     {Args: 2, Write: g.timeline},
		"side-by-side": {Args: 3, More: true, Write: g.sideBySide},

		// Tables and lists.
		"stage-comparison":    {Write: g.stageComparison},
		"article2-comparison": {Write: g.article2Comparison},
		"stage-verdicts":      {Write: g.stageVerdicts},
		"beyond-verdicts":     {Write: g.beyondVerdicts},
		"article-verdicts":    {Write: g.articleVerdicts},
		"library-verdicts":    {Args: 1, Write: g.libraryVerdicts},
		"races":               {Write: g.races},
		"promises":            {Write: promises},
		"faults":              {Write: faultTable},

		// Source code.
		"code": {Args: 1, Write: g.code},
		"diff": {Args: 3, Write: g.diff},
		"sql":  {Args: 1, More: true, Write: g.sql},

		// The commands of the lab.
		"commands":     {Write: func([]string) (string, error) { return commands.Reference(), nil }},
		"without-make": {Write: func([]string) (string, error) { return commands.WithoutMake(), nil }},
	}
}

// renderBlock writes one block: words are the name and the arguments in its first comment.
func (g *Generator) renderBlock(words []string) (string, error) {
	if len(words) == 0 {
		return "", fmt.Errorf("an empty block")
	}
	name, args := words[0], words[1:]
	block, found := g.blocks()[name]
	if !found {
		block, found = g.Blocks[name]
	}
	tooMany := len(args) > block.Args && !block.More
	if !found || len(args) < block.Args || tooMany {
		return "", fmt.Errorf("unknown block %q", strings.Join(words, " "))
	}
	return block.Write(args)
}

// faultTable lists the faults that a schedule can inject at a step.
func faultTable([]string) (string, error) {
	rows := [][]string{{i18n.Text("in a schedule"), i18n.Text("in `locktest`"), i18n.Text("what happens at A's command")}}
	for _, f := range faults.AtSteps {
		rows = append(rows, []string{"`A" + f.Letter + "`", "`" + f.Kind.Option + "`", i18n.Lookup(f.Effect)})
	}
	return markdownTable(rows), nil
}
