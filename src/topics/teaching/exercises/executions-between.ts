import type { Crash, Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { crashRound } from '../../../model/failures/delivery.js';
import { witnesses } from './chain-steps.js';

/** A model with more ways to crash is not searched. */
const MAX_PATTERNS = 5000;

/**
 * All executions that are similar to both of these, those with the fewest crashes first. Executions
 * that look the same in a diagram count as one. Undefined if the model is too large.
 */
export function executionsBetween(
  model: Model,
  first: Execution,
  last: Execution,
): readonly Execution[] | undefined {
  const patterns: (readonly Crash[])[] = [];
  for (const crashes of crashPatterns(model, [...first.inputs.keys()], 1, []))
    if (patterns.push(crashes) > MAX_PATTERNS) return undefined;
  // A witness knows the input of every process that survives round 1.
  const vectors = first.inputs.reduce<number[][]>(
    (starts, _, p) => {
      const known = [first, last].find((it) => crashRound(it, p) > 1);
      return starts.flatMap((start) =>
        (known ? [known.inputs[p]!] : [0, 1]).map((it) => [...start, it]),
      );
    },
    [[]],
  );
  return patterns
    .sort((a, b) => a.length - b.length)
    .flatMap((crashes) => vectors.map((inputs) => ({ inputs, crashes })))
    .filter((it) => [first, last].every((end) => witnesses(model, end, it).length > 0));
}

/** The ways in which the running processes can crash from this round on. */
function* crashPatterns(
  model: Model,
  running: readonly number[],
  round: number,
  earlier: readonly Crash[],
): Generator<readonly Crash[]> {
  if (round > model.rounds) return yield earlier;
  for (const crashing of subsetsOf(running).filter((it) => earlier.length + it.length <= model.f)) {
    const left = running.filter((it) => !crashing.includes(it));
    // A crash that reaches everyone looks like silence from the next round.
    const reachable = subsetsOf(left).filter(
      (it) => round === model.rounds || it.length < left.length,
    );
    const choices = crashing.reduce(
      (all, process) =>
        all.flatMap((it) => reachable.map((reaches) => [...it, { process, round, reaches }])),
      [earlier],
    );
    for (const crashes of choices) yield* crashPatterns(model, left, round + 1, crashes);
  }
}

function subsetsOf(processes: readonly number[]): readonly (readonly number[])[] {
  return processes.reduce<number[][]>((all, p) => all.flatMap((it) => [it, [...it, p]]), [[]]);
}
