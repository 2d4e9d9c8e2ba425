const byID = id => document.getElementById(id);

// localize returns a message in the language of the page. The message must be a literal, because page.go adds only the
// translations of those. As in Go, %s stands for the next argument, and %[2]s for the second one.
function localize(message, ...values) {
  let next = 0;
  return (translations[message] ?? message).replace(/%(?:\[(\d)\])?s/g, (_, number) => {
    if (number) next = number - 1;
    return values[next++];
  });
}

const enumerate = names => new Intl.ListFormat(document.documentElement.lang, { style: 'narrow' }).format(names);

// The fragment of the URL ("#race=…&lock=…") is the only state of the page. This file finds out what it
// names, and page.js shows that.

const sentences = [...byID('sentences').content.children].map(sentence => sentence.textContent);
const runs = [...document.querySelectorAll('.run')].map(readRun);
const highlights = [...document.querySelectorAll('.highlight')];
const opening = document.querySelector('.highlight.opening');
const parameterNames = ['race', 'schedule', 'lock', 'case', 'handler', 'beside', 'step'];
const sections = ['races', 'shop'].filter(byID); // of the start page
const canAddSchedules = !document.querySelector('[data-user-lock]'); // make report LOCK=… takes no SCHEDULE

// readRun reads a run from the page. The rows of its table are its steps.
function readRun(element) {
  const parameters = parseParameters(element.id), name = parameters.lock ?? parameters.handler;
  const svg = element.querySelector('svg');
  const groups = [...svg.querySelectorAll('.step')];
  const steps = [...element.querySelectorAll('tbody tr')].map((row, i) => {
    const [, clock, actor, , state] = [...row.cells].map(cell => cell.textContent.trim());
    const owner = parameters.handler ? undefined : state; // the shop has no such column
    const group = groups[i];
    const y = group.transform.baseVal[0].matrix.f;
    const above = Number(row.dataset.above); // This is how far the step's drawing reaches above y.
    return { row, group, y, above, seconds: parseFloat(clock), actor, owner, says: sentences[row.dataset.says] };
  });
  const broken = element.querySelector('h2 .BROKEN') !== null;
  const notes = [...element.querySelectorAll('.source [data-step]')].map(note => ({ note, step: note.dataset.step - 1 }));
  return { ...parameters, name, element, svg, steps, notes, broken, height: svg.viewBox.baseVal.height };
}

function parseParameters(fragment) {
  return Object.fromEntries(fragment.split('&').map(parameter => {
    const [name, ...value] = parameter.split('=');
    return [name, decodeURIComponent(value.join('='))];
  }));
}

// parseView returns what a fragment names: one or two runs, the rows of their common timeline, and the
// numbers of the current row and of the last row that is drawn, from 1. The start page shows the opening
// highlight, if there is one; otherwise the result is empty. An invalid fragment throws an error that says
// what is wrong. An address may be older than the page, whose runs have changed since: then the result is the nearest
// view, and its notes say how that differs.
function parseView(fragment) {
  if (fragment === '' || sections.includes(fragment)) fragment = opening?.id ?? '';
  if (fragment === '') return {};
  let parameters;
  try { parameters = parseParameters(fragment); } catch { throw Error(localize('it cannot be decoded: %s', fragment)); }
  const unknown = Object.keys(parameters).find(name => !parameterNames.includes(name));
  if (unknown !== undefined) throw Error(localize('“%s” is not a parameter; the parameters are %s', unknown, enumerate(parameterNames)));
  if (Object.keys(parameters).length < fragment.split('&').length) throw Error(localize('a parameter occurs twice'));
  const { race, schedule, lock, handler, beside, step } = parameters;
  if (race !== undefined && schedule !== undefined) throw Error(localize('it contains both a race and a schedule'));
  const inShop = 'case' in parameters || 'handler' in parameters;
  if (inShop && (race ?? schedule ?? lock) !== undefined) throw Error(localize('a shop run takes no race, schedule or lock'));
  const find = name => inShop ? findShopRun(parameters.case, name) : findRun(race, schedule, name);
  const notes = [], substitute = findSubstitute(schedule, lock);
  if (substitute) {
    notes.push(localize('This report does not include the schedule %[2]s, so it shows %[1]s instead. To add yours, run: make report STAGE=%[3]s SCHEDULE=%[2]s', substitute.schedule, schedule, lock));
    return viewAt([substitute], undefined, notes);
  }
  const shown = [find(lock ?? handler)];
  if (beside === shown[0].name) throw Error(localize('%s cannot be compared with itself', beside));
  if (beside !== undefined) shown.push(find(beside));
  return viewAt(shown, step, notes);
}

// viewAt returns the view of runs at a step, or at their last step if they are shorter. Without a step, the runs are
// drawn in full, and the current row is the first violation, or the last row if there is none.
function viewAt(shown, step, notes) {
  const rows = mergeSteps(shown), wanted = Number(step);
  if (step === undefined) return { shown, rows, current: Math.min(rows.length, ...breakingRows(shown, rows)), drawn: rows.length, notes };
  if (!(Number.isInteger(wanted) && wanted >= 1)) throw Error(localize('there is no step “%s”; the steps are 1 to %s', step, rows.length));
  if (wanted > rows.length) notes.push(localize('This version of the run has no step %s, so the page shows its last step, %s.', wanted, rows.length));
  const current = Math.min(wanted, rows.length);
  return { shown, rows, current, drawn: current, notes };
}

// breakingRows returns the numbers of the rows in which a run breaks its promise.
function breakingRows(shown, rows) {
  return shown.flatMap((run, side) => run.broken ? [rows.findIndex(row => row[side] === run.steps.length - 1) + 1] : []);
}

// isSchedule reports whether a text has only the characters of a schedule. No other text may become part of a command.
const isSchedule = text => /^[\w+]+$/.test(text);

// findSubstitute returns the run that the explorer has found for a lock, if the page lacks the schedule.
function findSubstitute(schedule, lock) {
  if (!canAddSchedules || schedule === undefined || !isSchedule(schedule)) return undefined;
  const found = runs.filter(run => run.lock === lock && run.schedule !== undefined);
  return found.some(run => run.schedule === schedule) ? undefined : found[0];
}

// hasRow reports whether a table lists the race. One that applies to none of the locks has a row but no run.
const hasRow = race => [...document.querySelectorAll('#races .verdicts tbody th')].some(name => name.textContent === race);

// findRun returns the run of a race or of a schedule on a lock, or throws an error.
function findRun(race, schedule, lock) {
  const candidates = runs.filter(run => schedule === undefined ? run.race === race : run.schedule === schedule);
  const found = candidates.find(run => !run.handler && run.lock === lock);
  if (found) return found;
  if (race === undefined && schedule === undefined) throw Error(localize('it contains neither a race nor a schedule'));
  if (lock === undefined) throw Error(localize('it contains no lock'));
  if (!runs.some(run => run.lock === lock)) throw Error(localize('this report has no lock “%s”', lock));
  if (hasRow(race)) throw Error(localize('%s does not apply to %s', race, lock));
  if (race !== undefined) throw Error(localize('this report has no race “%s”', race));
  if (!canAddSchedules) throw Error(localize('this report has no schedule “%s” for %s', schedule, lock));
  if (!isSchedule(schedule)) throw Error(localize('“%s” is not a schedule', schedule));
  throw Error(localize('“%[1]s” on %[2]s is not in this report; to add it, run make report STAGE=%[2]s SCHEDULE=%[1]s', schedule, lock));
}

// mergeSteps merges the steps of one or two runs into one timeline. Each row has one element per run: the
// index of its step at that time, or undefined.
function mergeSteps(shown) {
  const next = shown.map(() => 0), rows = [];
  for (;;) {
    const times = shown.map((run, side) => run.steps[next[side]]?.seconds ?? Infinity), now = Math.min(...times);
    if (now === Infinity) return rows;
    rows.push(times.map((time, side) => time === now ? next[side]++ : undefined));
  }
}

// findDivergence returns the index of the first row after which two runs differ: in the owner of the lock, or
// because only one breaks its promise. A difference must outlast its moment, because one lock may need more commands
// than the other. It returns -1 unless exactly one run breaks, and in the shop, where each handler has its own schedule.
function findDivergence({ shown, rows }) {
  if (shown[0].handler || shown[0].broken === shown.at(-1).broken) return -1;
  const owners = shown.map(() => '–');
  const [violation] = breakingRows(shown, rows);
  const states = rows.map((row, n) => {
    const steps = row.map((i, side) => shown[side].steps[i]);
    steps.forEach((step, side) => { owners[side] = step?.owner ?? owners[side]; });
    return { seconds: steps.find(Boolean).seconds, differ: owners[0] !== owners[1] || n + 1 >= violation };
  });
  return states.findIndex(({ seconds }, n) => states.slice(n).every(later => later.differ || later.seconds > seconds));
}

// rowPositions returns the vertical position of each row. Steps are at least as far apart as in the picture
// of their own run, and there is room for a label above the row in which the runs diverge.
function rowPositions({ shown, rows }, divergence) {
  const positions = [], latestRow = [];
  rows.forEach((row, n) => {
    const minimums = row.map((i, side) => {
      if (i === undefined) return 0;
      const { steps } = shown[side];
      return i === 0 ? steps[0].y : positions[latestRow[side]] + steps[i].y - steps[i - 1].y;
    });
    positions[n] = Math.max(n ? positions[n - 1] + 12 : 0, ...minimums) + (n === divergence ? 16 : 0);
    row.forEach((i, side) => { if (i !== undefined) latestRow[side] = n; });
  });
  return positions;
}
