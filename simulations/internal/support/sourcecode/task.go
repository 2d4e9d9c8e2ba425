package sourcecode

import (
	"go/doc/comment"
	"strings"
)

// TaskBlock is a paragraph, or a list of rules. Each text is one line, and a message of the catalogue.
type TaskBlock struct {
	Paragraph string
	Rules     []string
	Numbered  bool // the rules are the steps of the exercise
}

// ParseTask returns the blocks that follow the title.
func ParseTask(starter []byte) (blocks []TaskBlock) {
	var head strings.Builder
	for line := range strings.Lines(string(starter)) {
		text, isComment := strings.CutPrefix(line, "//")
		if !isComment {
			break
		}
		head.WriteString(text)
	}
	for i, block := range new(comment.Parser).Parse(head.String()).Content {
		if list, ok := block.(*comment.List); ok {
			var rules []string
			for _, item := range list.Items {
				rules = append(rules, oneLine(item.Content...))
			}
			blocks = append(blocks, TaskBlock{Rules: rules, Numbered: list.Items[0].Number != ""})
		} else if i > 0 {
			blocks = append(blocks, TaskBlock{Paragraph: oneLine(block)})
		}
	}
	return blocks
}

func oneLine(blocks ...comment.Block) string {
	return strings.Join(strings.Fields(string(new(comment.Printer).Text(&comment.Doc{Content: blocks}))), " ")
}
