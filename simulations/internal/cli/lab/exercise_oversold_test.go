package lab

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
)

// attemptsAtExercise14 returns handlers that check or use the lock's context, and so still oversell. With the context in
// the transaction, the pause comes before the commit. Otherwise, it comes before the write.
func attemptsAtExercise14(starter string) (handlers []string) {
	const (
		read      = "stock, err := tx.Stock(ctx)"
		hasTicket = "if has, err := tx.HasTicket(ctx, order.Buyer); err != nil || has { return shop.ErrHasTicket }\n"
		readAgain = "if now, err := tx.Stock(ctx); err != nil || now != stock { return shop.ErrBusy }\n"
		checkTTL  = "if client.PTTL(ctx, \"lock:{stock}\").Val() < time.Second { return shop.ErrBusy }\n"
		soldOut   = "if stock == 0"
		write     = "if err := tx.SetStock"
		transact  = "return shop.Transact"
	)
	header, _, _ := strings.Cut(starter, "// TODO")
	_, sale, _ := strings.Cut(starter, transact)
	withLock := func(ctx string) string {
		return header + `return renewal.WithLock(ctx, client, "stock", ttl, time.Minute, func(` + ctx + " context.Context) error {\n" +
			transact + strings.TrimSpace(sale) + ")}"
	}
	for _, handler := range []string{
		strings.Replace(starter, "stock == 0", "stock == 0 || lock.Context().Err() != nil", 1),
		strings.Replace(starter, transact, "ctx = lock.Context()\n"+transact, 1),
		withLock("_"),
		withLock("ctx"),
	} {
		handlers = append(handlers, handler, strings.Replace(handler, read, hasTicket+read, 1), strings.Replace(handler, soldOut, hasTicket+soldOut, 1))
		for _, check := range []string{readAgain, checkTTL, readAgain + hasTicket + checkTTL} {
			handlers = append(handlers, strings.Replace(handler, write, check+write, 1))
		}
	}
	return handlers
}

func TestShortenedRunShowsHowTheTicketWasSoldTwice(t *testing.T) {
	testlevel.Long(t)
	lab := newLab(t)
	var exercise workshop.Exercise
	versions := func(e workshop.Exercise) (all []findings.Files) {
		if e.Number != 14 {
			return nil
		}
		exercise = e
		starter, err := e.Starter(lab.Root)
		require.NoError(t, err)
		for _, handler := range attemptsAtExercise14(string(starter["handler.go"])) {
			all = append(all, findings.Files{"handler.go": []byte(handler)})
		}
		return all
	}
	together := lab.buildExercises(t.Context(), versions)
	defer together.Remove()
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		read, write, commit := i18n.Text("read the stock"), i18n.Sprintf("set the stock to %d", 0), i18n.Text("commit")
		for _, files := range versions(exercise) {
			judged, err := exercise.Run(t.Context(), lab.Root, workshop.Request{Files: files, Together: together})
			require.NoError(t, err)
			require.NotEmpty(t, judged.Advice, judged.Compiler)
			view := lab.viewOf(exercise, workshop.Request{}, judged, usualWayOn(exercise))
			for range 2 {
				text := lab.resultText(view, false)
				requireFits(t, text, view.lines)
				require.Regexp(t, "A paused|A 暂停", text)
				for _, step := range []string{"A " + read, "B " + read, "A " + write, "A " + commit, "B " + commit} {
					require.Contains(t, text, step)
				}
				withoutSpaces := func(s string) string { return strings.Join(strings.Fields(s), "") }
				require.Contains(t, withoutSpaces(text), withoutSpaces(judged.Advice))
				view.lines-- // make watch has one line less
			}
		}
	})
}
