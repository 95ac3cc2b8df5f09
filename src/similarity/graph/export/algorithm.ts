import { failuresName } from '../../../model/failures/adversary.js';
import { failuresOf } from '../../../model/failures/failure-kinds.js';
import { count } from '../../../support/text/count.js';
import { NONE } from '../execution-tree.js';
import type { SimilarityGraph } from '../similarity-graph.js';

/**
 * The decision rule as an ES module for `refute` and `run`. In each round, every process sends the
 * number of its view, and it decides according to its final view's component. `decisions` has one
 * entry per view. A process whose view no correct process can have is faulty, and decides its own
 * input.
 */
export function* algorithmModule(
  { tree, viewCount }: SimilarityGraph,
  decisions: Uint8Array,
): Generator<string> {
  const { n, f, rounds, values = 2 } = tree.model;
  const failures = failuresName(tree.model);
  const last = tree.views.at(-1);
  const keyOf = (level: NonNullable<typeof last>, v: number): string =>
    [...level.row(v)].map((cell) => (cell === NONE ? '' : cell)).join(',');
  const time = count(rounds, 'round');
  const size = `n=${n}, f=${f}, ${time}${failures === 'crash' ? '' : `, ${failures}`}`;
  yield `/*
 * Consensus${values === 2 ? '' : ` on ${values} values`} among n=${n} processes in ${time}
 * if ${failuresOf(tree.model).condition(f)}. sameview derived this rule from the similarity graph.
 *
 * Two executions are connected if a process that is correct in both cannot distinguish them. This
 * rule gives connected executions the same decision. In every round, each process broadcasts the
 * number of its view. A view consists of the numbers of the views that a process has received,
 * including its own.
 */

/**
 * The views after each round except the last, indexed by their numbers. The last field is the
 * process, and an empty field is a missing message.
 */
const VIEWS = [\n`;
  for (const level of tree.views.slice(0, -1)) {
    yield `  ${JSON.stringify(Array.from({ length: level.size }, (_, v) => keyOf(level, v)))},\n`;
  }
  yield `].map((views) => new Map(views.map((view, number) => [view, number])));

/** For each value, the final views whose component decides it. */
const DECIDED = [\n`;
  for (let value = 0; value < values; value++) {
    yield '  [\n';
    for (let v = 0; v < viewCount; v++) {
      if (decisions[v] === value)
        yield `    ${JSON.stringify(last === undefined ? String(v) : keyOf(last, v))},\n`;
    }
    yield '  ],\n';
  }
  yield `];
const DECISIONS = new Map(DECIDED.flatMap((views, value) => views.map((view) => [view, value])));

export const algorithm = {
  name: 'components of ${size}',
  rounds(n, f) {
    if (n !== ${n} || f > ${f}) throw new Error('this rule is for n=${n} and f of at most ${f}');
    return ${rounds};
  },
  init: (process, _n, _f, input) => ({ process, input, view: ${values} * process + input }),
  send: ({ view }) => view,
  receive({ process, input, view }, round, inbox) {
    const heard = new Array(${n}).fill('');
    heard[process] = view;
    for (const { from, message } of inbox) heard[from] = message;
    const key = [...heard, process].join();
    return { process, input, view: round < ${rounds} ? VIEWS[round - 1].get(key) : key };
  },
  // Only a faulty process can have any other view, so its decision does not matter.
  decide: ({ input, view }) => DECISIONS.get(String(view)) ?? input,
};
`;
}
