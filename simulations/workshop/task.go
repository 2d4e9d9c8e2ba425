package workshop

import (
	"go/doc/comment"
	"strings"
)

// Task returns the comment at the top of the starter in Markdown, without its title. Each paragraph and each rule is
// one line.
func (e Exercise) Task(root string) (string, error) {
	starter, err := readText(e.path(root, e.file()+".starter"))
	if err != nil {
		return "", err
	}
	var head strings.Builder
	for line := range strings.Lines(string(starter)) {
		text, isComment := strings.CutPrefix(line, "//")
		if !isComment {
			break
		}
		head.WriteString(text)
	}
	task := ""
	for i, block := range new(comment.Parser).Parse(head.String()).Content {
		if list, ok := block.(*comment.List); ok {
			for _, item := range list.Items {
				task += "- " + oneLine(item.Content...) + "\n"
			}
			task += "\n"
		} else if i > 0 {
			task += oneLine(block) + "\n\n"
		}
	}
	return task, nil
}

func oneLine(blocks ...comment.Block) string {
	return strings.Join(strings.Fields(string(new(comment.Printer).Text(&comment.Doc{Content: blocks}))), " ")
}
