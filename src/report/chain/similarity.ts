import type { ProcessComparison } from '../../kernel/chain/process-comparison.js';
import type { Similarity } from '../../kernel/chain/similarity.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { briefExecution } from '../../model/notation/notation.js';
import { problemSentence } from '../../model/problem/describe.js';
import { describeModel } from '../../model/variant.js';
import type { Separation } from '../../similarity/connect/critical-round.js';
import { whySeparate } from '../../similarity/connect/explain.js';
import {
  hasMoreWitnesses,
  noWitnessSentences,
  whyNoWitness,
  whyWitness,
} from '../../similarity/link/deadline-witness.js';
import { explainComparison, faultyText } from '../../similarity/link/explain-difference.js';
import { list } from '../../support/text/list.js';
import { abbreviatedNames, processSpanName, spansOf } from '../../support/text/spans.js';
import type { Style } from '../style.js';
import { type Cell, columns } from '../table.js';
import { sameDecisionText } from './conclusion.js';

/*
 * Two executions are similar if they have a witness: normally a process that is correct and has the
 * same view in both. `comparisons` hold that comparison for each process. `first` is the number
 * that is shown for the first process, 0 or 1.
 */

/**
 * Whether two executions of a model are similar, and what follows for algorithms.
 * @param process the only process that counts as a witness, if the user has named one
 */
export function similarityText(
  model: Model,
  result: Extract<Similarity, { kind: 'compared' }>,
  style: Style,
  first = 0,
  pair?: readonly [Execution, Execution],
  process?: number,
): string {
  const [verdict, ...details] =
    pair && process !== undefined
      ? witnessLines(model, result, first, pair, process)
      : similarityLines(model, result, first, pair);
  const isSimilar = result.witnesses.some((it) => it === (process ?? it));
  const word = isSimilar ? style.good('similar') : style.bad('not similar');
  const problem = model.problem ? [problemSentence(model)] : [];
  return [`${word}: ${verdict}`, ...problem, ...details].join('\n');
}

/** For two executions that are not similar. */
export function connectedText(model: Model): string {
  return `But a chain of links connects them (≈) for ${describeModel(model)}.`;
}

/** Says that no chain connects two executions, with the `reason` if one is known. */
export function separateText(model: Model, reason: Separation | undefined, first: number): string {
  const ends = ['the first execution', 'the second execution'] as const;
  const why = reason ? whySeparate(reason, model, { ends, first }).map((it) => `${it}.`) : [];
  return [`No chain connects them (≉) for ${describeModel(model)}.`, ...why].join('\n');
}

/** The same as `similarityLines`, about one process. */
function witnessLines(
  model: Model,
  { witnesses, standings }: Extract<Similarity, { kind: 'compared' }>,
  first: number,
  pair: readonly [Execution, Execution],
  process: number,
): readonly string[] {
  const own = standings[process]!;
  const name = `p${process + first}`;
  if (own.witness)
    return (own.faulty ?? own.difference)
      ? [whyWitness(model, pair, own, { first })!]
      : [`${name} cannot distinguish the executions`, `${sameDecisionText(model)} in both.`];
  const reason = own.faulty ? 'is faulty' : 'can distinguish the executions';
  const others = list(abbreviatedNames(witnesses, { first }));
  return [
    hasMoreWitnesses(model)
      ? whyNoWitness(model, pair, own, { first })
      : `${name} ${reason}, so it is not a witness`,
    witnesses.length > 0
      ? `But the executions are similar for ${others}.`
      : 'No other process is a witness either.',
  ];
}

function similarityLines(
  model: Model,
  { witnesses, standings: comparisons }: Extract<Similarity, { kind: 'compared' }>,
  first: number,
  pair: readonly [Execution, Execution] | undefined,
): readonly string[] {
  const [witness] = witnesses;
  if (pair && hasMoreWitnesses(model) && comparisons.every((it) => it.faulty ?? it.difference)) {
    if (witness !== undefined) return [whyWitness(model, pair, comparisons[witness]!, { first })!];
    return ['no process is a witness', ...noWitnessSentences(model, pair, comparisons, { first })];
  }
  if (witness === undefined) return ['no process is correct and has the same view in both'];
  const unaware = comparisons.filter((it) => !(it.faulty ?? it.difference));
  const processes = unaware.map(({ process }) => process);
  const names = list(abbreviatedNames(processes, { first }));
  return [`${names} cannot distinguish the executions`, `${sameDecisionText(model)} in both.`];
}

/**
 * Compares two executions with one line per process: whether it is a witness or faulty, or else
 * where its views first differ. A long run of processes with the same line shares it.
 */
export function renderComparisons(
  one: Execution,
  other: Execution,
  comparisons: readonly ProcessComparison[],
  style: Style,
  first = 0,
  names: readonly string[] = [one, other].map((it) => briefExecution(it, first)),
): string {
  const explained = comparisons.map((comparison) => ({
    comparison,
    reason: comparison.faulty
      ? faultyText(comparison.process, one, other)
      : explainComparison(comparison.process, comparisons, first),
  }));
  const spans = spansOf(
    explained,
    ({ comparison }) => comparison.process,
    ({ comparison, reason }) => `${comparison.witness} ${reason}`,
  );

  const rows = spans.map((span) => [
    processSpanName(span, { first }),
    witnessCell(span.item.comparison),
    span.item.reason,
  ]);
  const heading = `  first   ${names[0]}\n  second  ${names[1]}`;
  return `${heading}\n\n${columns(rows, style)}`;
}

function witnessCell({ witness, faulty }: ProcessComparison): Cell {
  if (witness) return { words: 'witness', meaning: 'good' };
  return faulty ? { words: 'faulty', meaning: 'faint' } : { words: 'differs', meaning: 'warning' };
}
