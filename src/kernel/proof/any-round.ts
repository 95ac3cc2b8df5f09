import type { ProcessSelection, Proof, ProofLemma, Statement, Sum } from './proof.js';
import { evaluate, holds, ROUND, ROUNDS } from './proof.js';

/**
 * Returns a key shared by all cases of a lemma that differ only in their round (see
 * this folder's README). Returns undefined if the round matters, which it does if the case
 * mentions the last round or a round that is not a fixed offset from its own. A case is a lemma
 * with a particular round, number of live processes and numeric arguments.
 * @param numbers the values of all numbers in this case
 */
export function keyInAnyRound(
  lemma: ProofLemma<number>,
  { lemmas }: Proof<number>,
  numbers: readonly number[],
): string | undefined {
  const key: unknown[] = [lemmas.indexOf(lemma), ...numbers.toSpliced(ROUND, 1)];
  const value = (sum: Sum<number>): number => evaluate(sum, numbers);
  const moves = ({ constant, plus, minus }: Sum<number>, later = 0): boolean =>
    plus[0] === ROUND &&
    plus.length + minus.length === 1 &&
    numbers[ROUND]! + later + constant < numbers[ROUNDS]!;
  const endsMove = (used: ProofLemma<number> | undefined, later: number): boolean =>
    used !== undefined && [...used.from, ...used.to].every(({ round }) => moves(round, later));
  const choose = (selection: ProcessSelection<number>): void => {
    if ('count' in selection) key.push(value(selection.count));
  };
  const isShiftable = (it: Statement<number>): boolean => {
    if (it.kind === 'if') {
      const answer = holds(value(it.left), it.relation, value(it.right));
      key.push(answer);
      return (answer ? it.then : it.otherwise).every(isShiftable);
    }
    if (it.kind === 'use') {
      key.push(...it.numbers.map(value));
      return moves(it.round) && endsMove(lemmas[it.lemma], it.round.constant);
    }
    if (it.kind === 'for') choose(it.of);
    if ('body' in it) return it.body.every(isShiftable);
    if ('receivers' in it) choose(it.receivers);
    return it.kind !== 'propose' && moves(it.round);
  };
  return endsMove(lemma, 0) && lemma.body.every(isShiftable) ? `${key}` : undefined;
}
