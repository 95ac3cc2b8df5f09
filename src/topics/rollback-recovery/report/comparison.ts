import type { Figure, Item } from '../../../draw/layout/figure.js';
import { line, text } from '../../../draw/layout/items.js';
import { columns } from '../../../report/table.js';
import { jsonDocument } from '../../../support/text/json.js';
import type { ComparisonOptions, CrashCost, PolicyResult } from '../compare.js';

/*
 * The report of `recover simulate`, which compares checkpointing policies by what the same crashes
 * cost under each.
 */

/** Summarises a policy. Means are over all crashes, and `lost` is a fraction of all work. */
function summaryOf({ outcomes, ...rest }: PolicyResult) {
  const spread = (value: (outcome: CrashCost) => number) => {
    const values = outcomes.map(value);
    const sum = values.reduce((total, it) => total + it, 0);
    return { mean: values.length === 0 ? 0 : sum / values.length, max: Math.max(0, ...values) };
  };
  return {
    ...rest,
    dominoes: outcomes.filter((outcome) => outcome.domino).length,
    steps: spread((it) => it.steps),
    others: spread((it) => it.others),
    past: spread((it) => it.past),
    lost: spread(lostShare),
  };
}

/** The share of all work before a crash that the crash undoes. */
function lostShare({ lost, of }: CrashCost): number {
  return of === 0 ? 0 : lost / of;
}

/** The comparison as JSON, with a summary for each policy and the cost of each crash. */
export function comparisonJson(
  measured: readonly PolicyResult[],
  { processes, messages, interval, crashes, seed }: ComparisonOptions,
): string {
  const policies = measured.map((it) => ({ ...summaryOf(it), outcomes: it.outcomes }));
  const workload = { processes, messages, interval, seed };
  return jsonDocument({ workload, crashes, policies });
}

/** The policies in a table, with a legend. */
export function comparisonText(measured: readonly PolicyResult[], crashes: number): string {
  const rows = measured.map(summaryOf).map(({ others, past, lost, ...it }) => ({
    policy: it.policy,
    checkpoints: it.checkpoints,
    forced: it.forced,
    useless: it.useless,
    control: it.controls,
    dominoes: it.dominoes,
    'others rolled back': `${others.mean.toFixed(1)} (${others.max})`,
    skipped: `${past.mean.toFixed(1)} (${past.max})`,
    'lost work': `${percent(lost.mean)} (${percent(lost.max)})`,
  }));
  const table = [Object.keys(rows[0]!), ...rows.map((it) => Object.values(it).map(String))];
  const legend = [
    `Means over the same ${crashes} single-process crashes; the worst case is in parentheses.`,
    'forced: checkpoints that the policy adds to the scheduled ones',
    'control: control messages',
    'dominoes: crashes whose rollbacks cascade past useless checkpoints to an initial state',
    'skipped: maximum number of checkpoints that a process rolls back past',
    'lost work: share of all work done before the crash',
  ];
  return `${columns(table)}\n${legend.join('\n')}\n`;
}

function percent(share: number): string {
  return `${(100 * share).toFixed(1)}%`;
}

const [WIDTH, LEFT, RIGHT, TOP, ROW, BOTTOM] = [720, 136, 24, 44, 54, 74];

/**
 * Plots the share of work lost in each crash under each policy. A cross marks a domino effect and a
 * bar marks the mean. Marks are jittered vertically so that equal values stay visible.
 */
export function comparisonPlot(measured: readonly PolicyResult[], crashes: number): Figure {
  const height = TOP + measured.length * ROW + BOTTOM;
  const means = measured.map((it) => `${it.policy} ${wholePercent(summaryOf(it).lost.mean)}`);
  const legend =
    `Each mark is one of the same ${crashes} crashes. Crosses are domino effects, and the bar ` +
    `is the mean.`;
  return {
    title: 'Work lost in a crash',
    description: `Average share of work lost in a crash: ${means.join(', ')}.`,
    stroke: 1,
    width: WIDTH,
    height,
    items: [
      text({ x: WIDTH / 2, y: 20 }, 'middle', 'Work lost in a crash', 16, 'name'),
      ...axis(height - BOTTOM),
      ...measured.flatMap((it, row) => policyRow(it, TOP + (row + 0.5) * ROW)),
      text({ x: WIDTH / 2, y: height - 14 }, 'middle', legend, 12, 'note'),
    ],
  };
}

function x(share: number): number {
  return LEFT + share * (WIDTH - LEFT - RIGHT);
}

function axis(bottom: number): readonly Item[] {
  const ticks = [0, 0.25, 0.5, 0.75, 1].flatMap((share): Item[] => [
    line({ x: x(share), y: TOP }, { x: x(share), y: bottom }, 'boundary'),
    text({ x: x(share), y: bottom + 16 }, 'middle', wholePercent(share), 12, 'round'),
  ]);
  return [
    ...ticks,
    text({ x: x(0.5), y: bottom + 36 }, 'middle', 'of all work done so far', 12, 'round'),
  ];
}

function policyRow(measured: PolicyResult, y: number): readonly Item[] {
  const mean = x(summaryOf(measured).lost.mean);
  return [
    text({ x: LEFT - 14, y }, 'end', measured.policy, 13, 'label'),
    line({ x: x(0), y }, { x: x(1), y }, 'process', 'muted'),
    ...measured.outcomes.map((outcome, i) => mark(outcome, i, y)),
    line({ x: mean, y: y - 0.36 * ROW }, { x: mean, y: y + 0.36 * ROW }, 'process', 'lit'),
  ];
}

/** Multiples of the golden ratio spread evenly, however many there are. */
function mark(outcome: CrashCost, i: number, y: number): Item {
  const spread = ((i * 0.618034) % 1) - 0.5;
  const at = { x: x(lostShare(outcome)), y: y + spread * 0.6 * ROW };
  if (outcome.domino) return { kind: 'cross', at, radius: 3, role: 'blank', emphasis: 'plain' };
  return { kind: 'dot', at, radius: 2.4, role: 'compute', emphasis: 'muted' };
}

function wholePercent(share: number): string {
  return `${Math.round(100 * share)}%`;
}
