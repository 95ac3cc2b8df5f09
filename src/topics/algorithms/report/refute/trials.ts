import type { Figure, Item } from '../../../../draw/layout/figure.js';
import { line, text } from '../../../../draw/layout/items.js';
import { truncatedNotation } from '../../../../model/notation/notation.js';
import { grouped, groupedCount } from '../../../../support/text/count.js';
import type { Names } from '../../../../support/text/names.js';
import type { ChainTrials, Trials } from '../../analyses/stages/follow-up-results.js';

/*
 * The report of `--trials`. A trial runs a randomised algorithm in a fixed execution with a random
 * common coin. On a lower-bound chain of L links, some execution must fail with probability at
 * least 1/(L+1). `along` counts the failed trials in each execution of the chain.
 */

/** How often an execution failed, as a clause. */
export function trialsText({ count, seed, failures }: Trials): string {
  return (
    `${grouped(failures)} of ${groupedCount(count, 'trial')} with seed ${seed} violated a ` +
    `property (${percent(failures / count)})`
  );
}

/** Compares the chain's worst execution with the bound, one sentence per line. */
export function chainTrialsWords(trials: ChainTrials, names: Names): readonly string[] {
  const { along, worst } = trials;
  const bound = `1/(L+1) = 1/${along.length} (${percent(1 / along.length)})`;
  return [
    `The worst of the chain's ${grouped(along.length)} executions is ` +
      `${truncatedNotation(worst.execution, names)}.`,
    `In that execution, ${trialsText(trials)}.`,
    `Every algorithm fails in one of these executions with probability at least ${bound}.`,
  ];
}

export function percent(share: number): string {
  return `${Number((100 * share).toPrecision(3))} %`;
}

const [WIDTH, HEIGHT, LEFT, RIGHT, TOP, BOTTOM] = [720, 380, 72, 660, 56, 280];

/** Plots the failure rate in each execution of the chain, with the bound as a line. */
export function trialsPlot(algorithm: string, trials: ChainTrials, names: Names): Figure {
  const { along, count, failures, worst } = trials;
  const bound = 1 / along.length;
  const maxRate = Math.max(bound, failures / count);
  const unit = 10 ** Math.floor(Math.log10(maxRate));
  const top = Math.min(1, unit * Math.ceil((1.1 * maxRate) / unit));
  const x = (index: number) => LEFT + ((index + 0.5) / along.length) * (RIGHT - LEFT);
  const y = (share: number) => BOTTOM - (share / top) * (BOTTOM - TOP);
  const across = (share: number) =>
    [
      { x: LEFT, y: y(share) },
      { x: RIGHT, y: y(share) },
    ] as const;
  const label = (i: number, y: number, it: string) =>
    text({ x: x(i), y }, 'middle', it, 13, 'label');
  const title = `How often ${algorithm} fails along the chain`;
  const words = chainTrialsWords(trials, names);
  const stems = along.flatMap((failed, i): Item[] => {
    const at = { x: x(i), y: y(failed / count) };
    const emphasis = i === worst.index ? 'lit' : 'muted';
    return [
      line({ ...at, y: BOTTOM }, at, 'process', emphasis),
      { kind: 'dot', at, radius: 3, role: 'compute', emphasis },
    ];
  });
  return {
    title,
    description: words.join(' '),
    stroke: 1,
    width: WIDTH,
    height: HEIGHT,
    items: [
      text({ x: WIDTH / 2, y: 20 }, 'middle', title, 16, 'name'),
      ...[0, top / 2, top].flatMap((share) => [
        line(...across(share), 'boundary'),
        text({ x: LEFT - 8, y: y(share) }, 'end', percent(share), 12, 'round'),
      ]),
      ...stems,
      line(...across(bound), 'process'),
      text({ x: RIGHT + 6, y: y(bound) }, 'start', `1/${along.length}`, 12, 'label'),
      label(worst.index, y(failures / count) - 12, 'worst'),
      label(0, BOTTOM + 18, 'α^0'),
      label(along.length - 1, BOTTOM + 18, `α^${worst.execution.inputs.length}`),
      ...words.map((it, i) =>
        text({ x: WIDTH / 2, y: BOTTOM + 46 + 18 * i }, 'middle', it, 12, 'note'),
      ),
    ],
  };
}
