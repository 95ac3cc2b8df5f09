import type { Execution } from '../../kernel/index.js';
import { changesBetween, withChange } from '../../similarity/chain/changes-between.js';
import {
  type Change,
  type Derivation,
  effect,
  type Lemma,
  length,
  totalLength,
} from '../../similarity/chain/derivation.js';
import { once } from '../../support/collections/lazy.js';

/**
 * Finds the levels in a chain that is written as a flat list of links and gaps. Changes in later
 * rounds only serve to hide a change in an earlier one. So each of the earliest changes gets a part
 * of its own, which reaches as far as the failures that hide it. For the textbook chain, this
 * recovers its lemmas, though without titles.
 * @param failuresIn counts the failures that could hide a change of this round. Stored scenarios
 *   and URLs rely on the levels that the default gives
 */
export function groupSteps(
  start: Execution,
  written: readonly Derivation[],
  failuresIn: (execution: Execution, round: number) => number = allFailures,
): Lemma {
  const steps = written.filter((it) => length(it) > 0n);
  const executions = [start];
  for (const step of steps) executions.push(effect(step).reduce(withChange, executions.at(-1)!));
  const rounds = steps.map((it) => least(effect(it).map(roundOf)));
  const group = (from: number, to: number): Lemma => {
    const cuts = once(() => {
      const groupRounds = rounds.slice(from, to);
      const earliest = least(groupRounds);
      const failures = executions.slice(from, to + 1).map((it) => failuresIn(it, earliest));
      return cutsOf(groupRounds, failures).map((i) => from + i);
    });
    const part = (i: number, j: number): Derivation => (j === i + 1 ? steps[i]! : group(i, j));
    return {
      kind: 'lemma',
      title: '',
      length: totalLength(steps.slice(from, to)),
      effect: changesBetween(executions[from]!, executions[to]!),
      until: (i) => changesBetween(executions[from]!, executions[cuts()[i]!]!),
      parts: () =>
        cuts()
          .slice(1)
          .map((end, i) => part(cuts()[i]!, end)),
    };
  };
  return group(0, steps.length);
}

function allFailures({ crashes, omissions = [] }: Execution): number {
  return crashes.length + omissions.length;
}

/**
 * The executions at which a stretch is divided, including both ends.
 * @param rounds the earliest round that each step changes
 * @param failures the number of failures in each execution
 */
function cutsOf(rounds: readonly number[], failures: readonly number[]): readonly number[] {
  if (rounds.length === 0) return [0];
  const earliest = least(rounds);
  const main = [...rounds.keys()].filter((i) => rounds[i] === earliest);
  const [first, last] = [main[0]!, main.at(-1)!];
  if (first === last) return [...new Set([0, first, first + 1, rounds.length])];
  const inner = main.slice(1).map((next, i) => {
    const between = failures.slice(main[i]! + 1, next + 1);
    return main[i]! + 1 + between.indexOf(least(between));
  });
  const fewest = least(inner.map((i) => failures[i]!));
  const opening = failures.findLastIndex((it, i) => i <= first && it <= fewest);
  const closing = failures.findIndex((it, i) => i > last && it <= fewest);
  return [...new Set([0, opening, ...inner, closing, rounds.length])].filter((i) => i >= 0);
}

/** The earliest round that a change concerns. Inputs belong to round 0. */
function roundOf(change: Change): number {
  if (change.kind === 'input') return 0;
  const [from, to] = [change.from, change.to].map((it) => [it ?? []].flat());
  const [before, after] = [from!, to!].map((all) => new Set(all.map((it) => JSON.stringify(it))));
  const differs = (it: object): boolean =>
    before!.has(JSON.stringify(it)) !== after!.has(JSON.stringify(it));
  return least([...from!, ...to!].filter(differs).map((it) => it.round));
}

function least(numbers: readonly number[]): number {
  return numbers.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
}
