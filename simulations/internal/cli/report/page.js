// This file shows what the fragment of the URL names. It inserts text as text, never as HTML.

// render shows an error, a game, or the current step of one or two runs.
function render() {
  renderedHash = location.hash;
  let view = {}, game, error = '';
  try {
    game = parseGame(location.hash.slice(1));
    if (!game) view = parseView(location.hash.slice(1));
  } catch ({ message }) { error = message; }
  showGame(game);
  const { shown = [] } = view, { notes = [] } = game ?? view;
  byID('error').hidden = error === '';
  byID('error').textContent = error && localize('This URL is not valid: %s.', error);
  byID('note').textContent = notes.join(' ');
  byID('note').hidden = notes.length === 0;
  byID('legend').hidden = shown.length === 0;
  byID('controls').hidden = shown.length === 0;
  for (const run of runs) {
    run.element.toggleAttribute('hidden', !shown.includes(run));
    run.element.style.order = shown.indexOf(run);
  }
  byID('runs').className = `runs ${shown.length > 1 ? 'beside' : 'single'}`;
  showHighlight(view);
  showShopTable(shown);
  if (shown.length === 0) return;

  runAboveLegend(shown).svg.parentElement.append(byID('legend'));
  const divergence = findDivergence(view), positions = rowPositions(view, divergence);
  shown.forEach((run, side) => layOut(run, side, view, positions, divergence));
  showStatus(view, divergence);
  for (const button of document.querySelectorAll('#controls button')) { // a button with "disabled" would lose the focus
    button.setAttribute('aria-disabled', !leadsSomewhere(view, button.dataset.target));
  }
  listComparisons(view);
}

// layOut moves the steps of a run to the positions of their rows, fades those after the current row, and hides those
// that are not drawn yet.
function layOut(run, side, view, positions, divergence) {
  const { rows, current, drawn } = view;
  const rowOf = run.steps.map((_, i) => rows.findIndex(row => row[side] === i));
  const end = positions[rowOf.at(-1)] + run.height - run.steps.at(-1).y;
  run.steps.forEach(({ group, row, y }, i) => {
    const isCurrent = rowOf[i] === current - 1;
    const originalHeight = (run.steps[i + 1]?.y ?? run.height) - y, height = (positions[rowOf[i + 1]] ?? end) - positions[rowOf[i]];
    group.setAttribute('transform', `translate(0 ${positions[rowOf[i]]})`);
    group.querySelector('g').setAttribute('transform', `scale(1 ${height / originalHeight})`);
    group.style.display = rowOf[i] < drawn ? '' : 'none';
    group.classList.toggle('later', rowOf[i] >= current);
    group.classList.toggle('current', isCurrent);
    row.cells[0].textContent = rowOf[i] + 1; // as in the status line
    row.classList.toggle('divergence', rowOf[i] === divergence);
    if (isCurrent) row.setAttribute('aria-current', 'step'); else row.removeAttribute('aria-current');
  });
  const show = run.handler ? showHandler : showSource;
  show(run, step => rowOf[step] < drawn, step => rowOf[step] < current);
  const label = run.svg.querySelector('.part');
  const reachesDivergence = divergence >= 0 && divergence <= rowOf.at(-1); // otherwise the label would cover the last step
  label.style.display = reachesDivergence && divergence < drawn ? '' : 'none';
  // The label goes above the tallest title of its row.
  const titles = rows[divergence]?.map((i, n) => view.shown[n].steps[i]?.above ?? 0) ?? [];
  label.setAttribute('transform', `translate(0 ${(positions[divergence] ?? 0) - Math.max(14, ...titles) - 3})`);
  const widest = Math.max(...view.shown.map(({ svg }) => svg.viewBox.baseVal.width));
  run.svg.style.setProperty('--share', run.svg.viewBox.baseVal.width / widest);
  run.svg.setAttribute('viewBox', `0 0 ${run.svg.viewBox.baseVal.width} ${end}`);
}

// showSource shows the commands so far beside their lines, and marks the line that has sent the latest one. The function
// with this line comes first.
function showSource({ element, notes, steps }, isPast, canBeMarked) {
  for (const { note, step } of notes) note.hidden = !isPast(step);
  for (const line of element.querySelectorAll('.source li:not(.aside)')) line.className = '';
  const sent = notes.filter(({ note, step }) => note.matches('.sent') && canBeMarked(step)).sort((a, b) => a.step - b.step);
  for (const figure of element.querySelectorAll('.source figure')) {
    const last = sent.findLastIndex(({ note }) => figure.contains(note));
    figure.style.order = -1 - last;
    figure.className = last === sent.length - 1 ? 'latest' : '';
  }
  const latest = sent.at(-1);
  if (latest) latest.note.parentElement.className = `current ${steps[latest.step].actor}`;
}

// showHighlight shows the heading of the highlight that the view belongs to, and a link to the next one.
function showHighlight({ shown = [] }) {
  const address = shown.length > 0 ? addressOf(shown) : '', current = highlights.findIndex(({ id }) => id === address);
  highlights.forEach((heading, i) => {
    const link = document.querySelectorAll('#highlights .choice')[i];
    heading.hidden = i !== current;
    if (i === current) link.setAttribute('aria-current', 'true'); else link.removeAttribute('aria-current');
  });
  if (highlights.length === 0) return;
  byID('next').hidden = highlights.length === 1;
  byID('next').hash = highlights[(current + 1) % highlights.length].id;
}

// showStatus writes the status line: the number of the current row, and then what happens in each run.
function showStatus(view, divergence) {
  const { shown, rows, current } = view;
  const position = [localize('Step %s of %s.', current, rows.length)];
  if (divergence >= 0 && divergence < current) position.push(localize('The outcomes first differ at step %s.', divergence + 1));
  const texts = shown.map((run, side) => shown.length > 1 ? localize('%s: %s', run.name, describe(view, side)) : describe(view, side));
  const parts = [position.join(' '), ...texts].map(textContent => Object.assign(document.createElement('span'), { textContent }));
  byID('status').replaceChildren(...parts.flatMap(part => [' ', part]).slice(1));
}

// describe says what happened in a run's latest step, up to the current row, and what state that leaves.
function describe({ shown, rows, current }, side) {
  const run = shown[side], latest = run.steps[rows.slice(0, current).findLast(row => row[side] !== undefined)?.[side]];
  if (!latest) return localize('Nothing has happened yet.');
  const isLast = latest === run.steps.at(-1);
  const owner = latest.owner === '–' ? localize('The lock is free.') : localize('%s holds the lock.', latest.owner);
  return [
    latest.says,
    isLast && run.element.dataset.violation,
    run.handler ? isLast && outcomeOf(run) : owner,
    isLast && rows[current - 1][side] === undefined && localize('This run is over.'),
  ].filter(Boolean).join(' ');
}

// targetRow returns the number of the row that a button or a key leads to, or undefined if it leads nowhere.
function targetRow({ shown, rows, current }, target) {
  const row = { first: 1, back: current - 1, next: current + 1, last: rows.length, break: Math.min(...breakingRows(shown, rows)) }[target];
  return row !== current && row >= 1 && row <= rows.length ? row : undefined;
}

// listComparisons offers the other locks with the same race or schedule, or the other handlers in the same case. A
// failed first check has the address of a race that never began, so it has nothing to be compared with.
function listComparisons({ shown: [run, other] }) {
  const isComparable = ({ element }) => !element.matches('.inapplicable, .first-check') && !run.element.matches('.first-check');
  const others = runs.filter(candidate => candidate !== run && ['race', 'schedule', 'case'].every(key => candidate[key] === run[key]))
    .filter(candidate => candidate === other || isComparable(candidate));
  byID('compare').replaceChildren(new Option(run.handler ? localize('no other handler') : localize('no other lock'), ''),
    ...others.map(candidate => new Option(candidate.name, candidate.element.id, false, candidate === other)));
}

const addressOf = ([run, other]) => run.element.id + (other ? `&beside=${other.element.id.split('=').at(-1)}` : '');

// navigate shows another view. It adds no entry to the browser's history, so that Back leaves the run.
function navigate({ shown, current }) {
  history.replaceState(history.state, '', `#${addressOf(shown)}${current ? `&step=${current}` : ''}`);
  render();
}

// compareWith shows another run beside the first one, or none. The first one stays at its step, whose number may change.
function compareWith(other) {
  const { shown: [run], rows, current } = currentView(), shown = other ? [run, other] : [run];
  const step = rows.slice(0, current).findLast(row => row[0] !== undefined)?.[0] ?? 0;
  const hasStep = 'step' in parseParameters(location.hash.slice(1));
  navigate({ shown, current: hasStep && mergeSteps(shown).findIndex(row => row[0] === step) + 1 });
  revealStep(shown);
}

// moveTo reports whether the target is another row. A reader who could see the marked row of a list stays in that list.
function moveTo(target) {
  const view = currentView();
  if (!view.shown || !leadsSomewhere(view, target)) return false;
  const current = targetRow(view, target);
  const followed = view.shown.filter(run => run.broken || target !== 'break');
  const inList = followed.filter(showsMarkedRow);
  if (current) navigate({ ...view, current });
  if (inList.length > 0) scrollToShow(inList.map(markedRow));
  else revealStep(followed, true);
  return Boolean(current);
}

// leadsSomewhere reports whether a button has an effect. The violation may be out of sight even if it is the current row.
function leadsSomewhere(view, target) {
  return target === 'break' ? view.shown.some(run => run.broken) : targetRow(view, target) !== undefined;
}

function currentView() {
  try { return parseView(location.hash.slice(1)); } catch { return {}; }
}

const keys = { ArrowLeft: 'back', ArrowRight: 'next', Home: 'first', End: 'last', '!': 'break' };

// The keys step through a run only while it is on the screen, and not once the reader has scrolled past most of it. In the
// list of comparisons, they keep their usual meaning, except for ← and →.
addEventListener('keydown', event => {
  const target = keys[event.key], inList = event.target === byID('compare');
  if (!target || event.ctrlKey || event.altKey || event.metaKey || (inList && !event.key.startsWith('Arrow'))) return;
  const isBeingRead = run => heightOnScreen(run) > 0 && run.element.getBoundingClientRect().bottom > innerHeight / 4;
  if (!currentView().shown?.some(isBeingRead)) return;
  if (moveTo(target) || inList) event.preventDefault();
});
byID('controls').addEventListener('click', ({ target: button, detail: clicks }) => {
  const { target } = button.dataset, mayRepeat = clicks > 0 && ['back', 'next'].includes(target); // without moving the pointer
  if (mayRepeat) keepInPlace(button, () => moveTo(target)); else moveTo(target);
});
byID('compare').addEventListener('change', event => compareWith(runs.find(run => run.element.id === event.target.value)));

addEventListener('hashchange', () => { // after a click on a link, or Back
  byID('controls').style.marginTop = '';
  render();
  if (restorePlace() || revealSection()) return;
  document.querySelector('.highlight:not([hidden]), .run:not([hidden]) h2')?.focus();
  document.querySelector('#error:not([hidden]), #note:not([hidden])')?.scrollIntoView({ block: 'nearest' });
  revealOpened();
});
addEventListener('load', () => requestAnimationFrame(() => { // after the browser has scrolled to the fragment
  if (!restorePlace() && !revealSection()) revealOpened();
  for (const type of ['click', 'beforeunload']) addEventListener(type, recordPlace);
  addEventListener('scroll', recordPlaceSoon);
}));
byID('runs').append(...document.querySelectorAll('#others .run'));
for (const list of document.querySelectorAll('.run details')) list.open = false; // it shows how the run ends
render();
