// This file has what differs in a run of the ticket shop: "#case=…&handler=…".

// findShopRun returns the run of a handler in a case, or throws an error.
function findShopRun(situation, handler) {
  if (!byID('shop')) throw Error(localize('this report has no shop'));
  if (situation === undefined) throw Error(localize('it contains no case'));
  if (handler === undefined) throw Error(localize('it contains no handler'));
  const candidates = runs.filter(run => run.case === situation);
  if (candidates.length === 0) throw Error(localize('this report has no case “%s”', situation));
  const found = candidates.find(run => run.handler === handler);
  if (!found) throw Error(localize('this report has no handler “%s”', handler));
  return found;
}

const hasCross = run => run.svg.querySelector('.x') !== null;

// runAboveLegend returns the first run. The shop's legend explains only the cross, so it goes below a run that has one.
const runAboveLegend = shown => shown.find(run => run.handler && hasCross(run)) ?? shown[0];

// showShopTable hides the races between a run of the shop and its table, and marks the cells that are shown.
function showShopTable(shown) {
  if (!byID('shop')) return;
  const shopping = shown.some(run => run.handler);
  document.body.classList.toggle('shopping', shopping);
  byID('shop-legend').hidden = !shopping;
  // Without its mark in the picture, this entry would seem to explain the outcome above it.
  document.querySelector('#legend .cross').hidden = shopping && !shown.some(hasCross);
  for (const link of document.querySelectorAll('#shop a')) {
    link.ariaCurrent = shown.some(run => link.hash === `#${run.element.id}`) ? 'true' : null;
  }
}

// showHandler shows the steps so far beside their lines, and the outcome after the last one. It marks the latest line of
// the process that ran last, and the calls that lead there. A crash or a renewal has no line of its own in the shop.
function showHandler({ element, notes, steps }, isPast, canBeMarked) {
  for (const { note, step } of notes) note.hidden = !isPast(step);
  element.querySelector('.outcome').style.visibility = isPast(steps.length - 1) ? '' : 'hidden';
  const lines = [...element.querySelectorAll('.source li')];
  for (const line of lines) line.className = '';

  const actor = steps.findLast((step, i) => step.actor && canBeMarked(i))?.actor;
  const own = notes.filter(({ step }) => canBeMarked(step) && steps[step].actor === actor);
  const current = own.sort((a, b) => a.step - b.step).at(-1)?.note.parentElement;
  const callerOf = line => lines.find(other => other.dataset.calls === line.closest('figure').dataset.function);
  for (let line = current; line; line = callerOf(line)) {
    line.className = `${line === current ? 'current' : 'calling'} ${actor}`;
  }
}

// outcomeOf describes the data at the end of a run, without the symbol that the picture puts before it.
function outcomeOf({ element }) {
  return localize('%s.', element.querySelector('.outcome').textContent.replace(/^[×✓] /, ''));
}
