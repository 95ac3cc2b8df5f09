import type { Similarity } from '../../kernel/chain/similarity.js';
import type { ProcessComparison } from '../../kernel/chain/standing.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { explainStanding, faultyWords } from '../../lower-bound/chain/explain-standing.js';
import { briefExecution } from '../../lower-bound/chain/notation.js';
import { list } from '../../text/list.js';
import type { Style } from '../style.js';
import { type Cell, columns } from '../table.js';
import { consensus, modelPhrase } from './conclusion.js';

/** Whether two executions of a model are similar, and what follows for algorithms. */
export function similarityWords(
  model: Model,
  { witnesses }: Extract<Similarity, { kind: 'compared' }>,
  style: Style,
  first = 0,
): string {
  if (witnesses.length === 0)
    return `${style.bad('not similar')}: no process is correct and has the same view in both`;
  const names = list(witnesses.map((p) => `p${p + first}`));
  return (
    `${style.good('similar')}: ${names} cannot distinguish the executions\n` +
    `Every algorithm that solves ${consensus(model)} ${modelPhrase(model)} decides the same ` +
    'value in both.'
  );
}

/**
 * Compares two executions with one line per process: whether it is a witness or faulty, or else
 * where its views first differ.
 */
export function renderStandings(
  one: Execution,
  other: Execution,
  standings: readonly ProcessComparison[],
  style: Style,
  first = 0,
  names: readonly string[] = [one, other].map((it) => briefExecution(it, first)),
): string {
  const rows = standings.map((it) => [
    `p${it.process + first}`,
    judgement(it),
    it.faulty ? faultyWords(it.process, one, other) : explainStanding(it.process, standings, first),
  ]);
  const head = `  first   ${names[0]}\n  second  ${names[1]}`;
  return `${head}\n\n${columns(rows, style)}`;
}

function judgement({ witness, faulty }: ProcessComparison): Cell {
  if (witness) return { words: 'witness', meaning: 'good' };
  return faulty ? { words: 'faulty', meaning: 'faint' } : { words: 'differs', meaning: 'warning' };
}
