package lab

import (
	"strings"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

// rulesText lists the general rules that the lock breaks. The conventions of this project take one line, or a list
// as well if all is set.
func rulesText(rules []userlock.Finding, all bool) string {
	general, conventions := groupRules(rules)
	text := i18n.Sprintf("General rules: %s.", general.counts())
	if general.list != "" {
		text += "\n\n" + strings.TrimSpace(general.list)
	}
	if conventions == (ruleGroup{}) { // they do not apply to other languages
		return text + "\n"
	}
	if conventions.list != "" && !all {
		return text + "\n" + paragraph(i18n.Sprintf("Conventions of this project: %s (RULES=all lists them).", conventions.counts()))
	}
	text += "\n" + paragraph(i18n.Sprintf("Conventions of this project: %s.", conventions.counts()))
	if conventions.list != "" {
		text += "\n" + conventions.list
	}
	return text
}

// rulesNotKept names the general rules that a lock that holds does not keep; "" if it keeps all.
func rulesNotKept(rules []userlock.Finding) (text string) {
	shared := ""
	for _, f := range rules {
		switch {
		case f.Convention || f.Verdict != verdict.Broken:
		case f.SharesObject:
			shared = paragraph(i18n.Text("Goroutines must not share a lock object. That is usual for a reentrant lock."))
		default:
			text += paragraph(i18n.Sprintf("The verdict does not depend on this rule, which the lock does not keep: %s", f.Rule))
		}
	}
	return shared + text
}

func groupRules(rules []userlock.Finding) (general, conventions ruleGroup) {
	for _, f := range rules {
		if f.Convention {
			conventions.add(f)
		} else {
			general.add(f)
		}
	}
	return general, conventions
}

// ruleGroup counts the results of some rules, and lists those that do not hold.
type ruleGroup struct {
	kept, broken, notJudged int
	list                    string
}

func (g *ruleGroup) add(f userlock.Finding) {
	switch f.Verdict {
	case verdict.Holds:
		g.kept++
	case verdict.NotOffered:
	case verdict.NotJudged:
		g.notJudged++
		g.list += "- " + i18n.Sprintf("Not judged: %s (%s)", f.Rule, f.Reason) + "\n"
	default:
		g.broken++
		failure := strings.ReplaceAll(f.Failure(), "\n", " ")
		switch {
		case i18n.Chinese(): // the translated failure does not name the call
			failure = i18n.Sprintf("%s (%s)", f.Rule, failure)
		case f.Asked == "": // the lock has ended the test of the rule
			failure = f.Rule + " " + failure
		}
		g.list += "- " + i18n.Capitalize(failure) + "\n"
		if f.Transcript != "" {
			g.list += markdown.FoldCode(markdown.Fence("text", f.Transcript))
		}
	}
}

func (g *ruleGroup) counts() string {
	text := i18n.Sprintf("%d kept", g.kept)
	if g.broken > 0 {
		text = i18n.Sprintf("%s, %d not kept", text, g.broken)
	}
	if g.notJudged > 0 {
		text = i18n.Sprintf("%s, %d not judged", text, g.notJudged)
	}
	return text
}
