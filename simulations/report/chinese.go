package report

import (
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/translate"
	"redislocklab/simulations/verdict"
)

// chinesePage has the Chinese texts of the page and its script, each after the English one.
var chinesePage = []string{
	`<html lang="en">`, `<html lang="zh-CN">`,
	`Redis locks: every race, step by step`, `Redis 锁：一步一步看每个故障场景`,
	`<p>Each cell is the result of one race with one lock. Open a cell to read what happens in the race and what the
promise means, and to step through the run. <b class="holds">holds</b>: the lock kept the promise that the race
tests. <b class="BROKEN">BROKEN</b>: the lock broke it. A dash: the race does not apply to this lock.</p>`,
	`<p>每一格是一把锁在一个故障场景里的结果。点开一格，可以看到场景里发生了什么、保证的含义，并一步一步查看这次运行。<b class="holds">通过</b>：锁满足这个场景测试的保证。<b class="BROKEN">未通过</b>：锁违反了保证。横线：这个场景不适用于这把锁。</p>`,
	`<th scope="col">race<th scope="col">promise`, `<th scope="col">故障场景<th scope="col">保证`,
	`<h3>Every interleaving</h3>`, `<h3>所有执行顺序</h3>`,
	`<p>The explorer does not use these races. It tries every interleaving of the steps of two processes, in which one
lease may end too early for its holder, and reports the simplest run that breaks a promise of the lock.</p>`,
	`<p>探索器不使用这些场景。它穷举两个进程的所有执行顺序，其中一把锁可以在业务完成之前过期，并给出违反保证的最简单的一次运行。</p>`,
	`<th scope="col">lock<th scope="col">result<th scope="col">schedule<th scope="col">command that repeats it`,
	`<th scope="col">锁<th scope="col">结果<th scope="col">调度序列<th scope="col">复现命令`,
	`%d schedules, no violation`, `%d 个调度序列，没有违反保证`,
	`aria-label="Steps"`, `aria-label="步骤"`,
	`>First<`, `>第一步<`, `>← Back<`, `>← 上一步<`, `>Next →<`, `>下一步 →<`, `>Last<`, `>最后一步<`, `>! Violation<`, `>! 出错处<`,
	`>Compare: <`, `>对比：<`,
	`aria-label="Sections"`, `aria-label="栏目"`, `>Races:<`, `>故障场景：<`,
	`aria-label="Highlights"`, `aria-label="重点场景"`, `>Next race →<`, `>下一个场景 →<`,
	`>All races ↓<`, `>所有场景 ↓<`, `>All races<`, `>所有场景<`, `>All steps<`, `>所有步骤<`,
	`>In between: `, `>这期间：`,
	`<th scope="col">step<th scope="col">clock<th scope="col">process<th scope="col">event<th scope="col">owner<th scope="col">line`,
	`<th scope="col">步骤<th scope="col">时刻<th scope="col">进程<th scope="col">事件<th scope="col">持有者<th scope="col">代码行`,
	`<p>* The lock does not promise to hold here. This does not affect the verdict.</p>`,
	`<p>* 这把锁不保证能应对这个场景，所以不影响结论。</p>`,
	`<p>The explorer has tried {{text .Bounds}}. It reports the simplest run that breaks a promise of the lock.</p>`,
	`<p>探索器的范围：{{text .Bounds}}。这里给出违反保证的最简单的一次运行。</p>`,
	`<p>Time runs downwards and is not to scale; each step shows its time. Keys: ← → Home End, and ! for the violation.</p>`,
	`<p>时间从上往下，不按比例，每一步都标有时刻。按键：← → Home End，! 跳到出错处。</p>`,
	`aria-label="Legend"`, `aria-label="图例"`,
	`>the lease, which narrows until it ends`, `>租约，越接近过期越窄`,
	`>beside a process: it holds the lock`, `>进程旁边：持有锁`,
	`>it only thinks that it holds the lock`, `>以为自己持有锁，其实没有`,
	`>the process is paused`, `>进程暂停`,
	`>under “resource”: in the critical section`, `>“资源”一列：进程在临界区里`,
	`>a crash, or a lost or refused message`, `>崩溃，或者消息丢失、被拒绝`,
	`>the steps that break the promise`, `>违反保证的步骤`,
	`>each process has its own colour`, `>每个进程一种颜色`,

	"`${run.name}: nothing yet`", "`${run.name}：还没有事件`",
	"'The lock is free.'", "'锁空闲。'",
	"`${latest.owner} holds the lock.`", "`${latest.owner} 持有锁。`",
	"' This run has ended.'", "' 这次运行已结束。'",
	"`The runs differ from step ${divergence + 1}.`", "`从第 ${divergence + 1} 步开始不同。`",
	"`Step ${current} of ${rows.length}.`", "`第 ${current} 步，共 ${rows.length} 步。`",
	"'no other lock'", "'不对比'",
}

// inLanguage returns a part of the page in the language of the output.
func inLanguage(source string) string {
	if !translate.Chinese() {
		return source
	}
	return strings.NewReplacer(slices.Concat(chineseAddress, chineseGame, chineseShop, chinesePage)...).Replace(source)
}

// chineseSentence is Sentence in Chinese.
func (s Run) chineseSentence() string {
	text := translate.Text(s.What) + "。"
	switch {
	case s.Verdict == verdict.Broken:
	case s.About == "":
		return text + "没有违反这把锁的保证。"
	default:
		return fmt.Sprintf("%s满足保证 %s：%s", text, s.About, translate.Text(s.About.MeaningIn(s.Trace)))
	}
	text += fmt.Sprintf("保证 %s：%s这次运行违反了它", s.Violation.Invariant, translate.Text(s.Violation.Invariant.MeaningIn(s.Trace)))
	if steps := drawing.Steps(s.Trace); steps[len(steps)-1].Against > 0 {
		text += fmt.Sprintf("（第 %d 步和第 %d 步）", steps[len(steps)-1].Against, len(steps))
	}
	return text + "：" + translate.Text(s.Violation.Text) + "。"
}
