import { problemName } from '../../../../model/problem/describe.js';
import { modelText } from '../../../../model/variant.js';
import { NO_VIEW } from '../../../../similarity/problem-search/execution-table.js';
import type { DecisionTable } from '../../../../similarity/problem-search/search.js';
import type { Algorithm } from '../../algorithm/algorithm.js';

/** Returns the algorithm, and an ES module that has the same code. */
export function tableAlgorithm(table: DecisionTable): { algorithm: Algorithm; module: string } {
  const code = codeOf(table);
  // The code that is proven is the code that the user gets.
  const algorithm = new Function(`${code}return algorithm;`)() as Algorithm;
  return { algorithm, module: `${code}\nexport default algorithm;\n` };
}

function codeOf({ model, views, decisionOf }: DecisionTable): string {
  const { n, f, rounds, problem } = model;
  const numbers = Array.from({ length: views.size }, (_, view) => view);
  const keyOf = (view: number): string =>
    Array.from(views.row(view), (cell) => (cell === NO_VIEW ? '' : cell)).join();
  const keys = numbers.slice(2 * n).map((view) => `  '${keyOf(view)}',\n`);
  return `/*
 * An algorithm for ${modelText(model)}, found by sameview solve.
 * It is the result of a search, so it is a table for this size instead of a textbook algorithm.
 *
 * In every round, each process broadcasts the number of its view. It decides with the first view
 * that is the last chance to decide in some execution: 0 if a chain connects that execution to one
 * in which validity forces 0, and 1 otherwise.
 */

/**
 * The views from number ${2 * n} on: the view received from each process, and then the receiver. An
 * empty field is a missing message. Process p with input v starts with the view 2p + v.
 */
const VIEWS = [
${keys.join('')}];
const NUMBERS = new Map(VIEWS.map((view, i) => [view, ${2 * n} + i]));

/** The decision for each view, or - to wait. */
const DECISIONS = '${numbers.map((view) => decisionOf(view) ?? '-').join('')}';

const decisionWith = (view) => ({ 0: 0, 1: 1 })[DECISIONS[view]];

const algorithm = {
  name: 'decision table for ${problemName(model)}',
  early: ${problem?.deadline !== undefined},
  supportsSize: (n, f) => (n === ${n} && f <= ${f}) || 'n = ${n} and f ≤ ${f}',
  rounds: () => ${rounds},
  init(process, _n, _f, input) {
    const view = 2 * process + input;
    return { process, view, decision: decisionWith(view) };
  },
  send: ({ view }) => view,
  receive({ process, view, decision }, _round, inbox) {
    const heard = new Array(${n}).fill('').with(process, view);
    for (const { from, message } of inbox) heard[from] = message;
    const next = NUMBERS.get([...heard, process].join());
    return { process, view: next, decision: decision ?? decisionWith(next) };
  },
  decide: ({ decision }) => decision,
};
`;
}
