import { type Child, h, headerRow } from '../../../explorer/browser/dom.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import type { TracedRound, TracedStep } from '../engine/runtime/simulator/trace.js';
import { shownTrace } from '../report/refute/shown-trace.js';
import { messageTexts, splitByMarks } from '../report/refute/trace.js';

/** A counterexample's messages and states, round by round. What led to the violation is marked. */
export function traceTable(rounds: readonly TracedRound[]): HTMLElement {
  const n = rounds[0]?.steps.length ?? 0;
  const bodies = shownTrace(rounds, DEFAULT_NAMES).map(({ round, steps }) => {
    const title = round === 0 ? 'Initial states' : `Round ${round}`;
    const heading = h('tr', {}, h('th', { scope: 'rowgroup', colspan: HEADS.length }, title));
    return h('tbody', {}, heading, ...steps.map((step) => rowOf(step, n)));
  });
  return h('table', {}, h('thead', {}, headerRow(HEADS)), bodies);
}

const HEADS = ['p', 'Sends', 'Receives', 'State', 'Decides'];

function rowOf(step: TracedStep, n: number): HTMLElement {
  const { process, state = 'crashes', decides = '', marks } = step;
  const messages = (kind: 'sends' | 'receives'): Child =>
    splitByMarks(step[kind], marks?.[kind] ?? []).map((part) =>
      h('div', {}, markedIf(part.isMarked, messageTexts([part], n, DEFAULT_NAMES)[0]!)),
    );
  const cells = [
    messages('sends'),
    messages('receives'),
    markedIf(marks?.state, state),
    markedIf(marks?.decides, decides),
  ];
  return h(
    'tr',
    {},
    h('th', { scope: 'row' }, `p${process}`),
    ...cells.map((it) => h('td', {}, it)),
  );
}

function markedIf(isMarked: boolean | undefined, text: string): Child {
  return isMarked && text !== '' ? h('mark', {}, text) : text;
}
