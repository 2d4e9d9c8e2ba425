package report

// chineseShop is chinesePage for the ticket shop.
var chineseShop = []string{
	`>The shop ↓<`, `>秒杀与超卖 ↓<`,
	`>What keeps the data right?<`, `>怎样才能不超卖？<`,
	`<p>Two buyers want the last ticket of a shop. Each row is a handler that sells it. Open a cell to step through a run next
to the source code. <b class="holds">holds</b>: the data is right in every run that was tried.
<b class="BROKEN">BROKEN</b>: at least one run damages it.</p>`,
	`<p>两个买家抢最后一张票，每一行是一种防超卖的方案。点开一格，可以对照源代码单步查看。<b class="holds">通过</b>：在穷举范围内，每次运行的数据都正确。<b class="BROKEN">未通过</b>：至少有一次运行的数据不对。</p>`,
	`<th scope="col">handler`, `<th scope="col">方案`,
	`Time runs downwards and is not to scale. A solid frame marks the current line, and a dashed
frame the line that has called its function. A deferred Unlock appears at the return statement, and a commit at the call
of Transaction. Keys: ← → Home End.`,
	`时间从上往下，不按比例。实线框是当前执行的代码行，虚线框是它的调用处。defer 的 Unlock 标在 return 语句上，提交事务标在调用 Transaction 的那一行。按键：← → Home End。`,
	`Selling with {{text .Handler.Title}} ({{text .Situation.Title}}): `,
	`{{text .Situation.Title}}（{{text .Handler.Title}}）：`,
	`Processes A and B each try to sell the last ticket. {{.Sentence}} Tried: {{.Situation.Bounds}}.`,
	`库存只剩一张票，进程 A 和 B 各处理一个购票请求。{{.Sentence}}穷举范围：{{.Situation.Bounds}}。`,
	`<th scope="col">step<th scope="col">clock<th scope="col">process<th scope="col">event<th scope="col">line`,
	`<th scope="col">步骤<th scope="col">时刻<th scope="col">进程<th scope="col">事件<th scope="col">代码行`,
	"'no other handler'", "'不对比'",
	"('.outcome').textContent}.`", "('.outcome').textContent}。`",
}
