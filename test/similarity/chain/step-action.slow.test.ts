import { expect, test } from 'vitest';
import type { Execution } from '../../../src/kernel/index.js';
import { FAILURES } from '../../../src/model/failures/failure-kinds.js';
import { lostBy } from '../../../src/model/failures/omissions.js';
import { type Chain, stepsFrom } from '../../../src/similarity/chain/chain.js';
import { withChange } from '../../../src/similarity/chain/changes-between.js';
import {
  children,
  type Derivation,
  type Link,
  length,
  reverse,
  stepActionOf,
  title,
} from '../../../src/similarity/chain/derivation.js';
import { reversedAction, type StepAction } from '../../../src/similarity/chain/step-action.js';
import { earlyUniformChain } from '../../../src/similarity/generate/early-uniform-chain.js';
import { notBuilt, STRATEGIES, STRATEGY_NAMES } from '../../../src/similarity/generate/strategy.js';
import { twoHalvesChain } from '../../../src/similarity/generate/two-halves.js';
import { wasSent } from '../../../src/similarity/link/comparison.js';

const SIZES = [
  [3, 1, 0],
  [3, 1, 1],
  [3, 2, 2],
  [4, 2, 2],
  [5, 3, 1],
  [5, 3, 2],
  [5, 3, 3],
  [6, 3, 2],
] as const;

const generated = STRATEGY_NAMES.flatMap((strategy) =>
  FAILURES.flatMap((failures) =>
    SIZES.map(([n, f, rounds]) => ({ strategy, model: { n, f, rounds, failures } })),
  ),
).filter(({ strategy, model }) => notBuilt(strategy, model) === undefined);

test.each(generated)(
  'every action is true in the $strategy chain for $model',
  ({ strategy, model }) => {
    expect(falseClaims(STRATEGIES[strategy](model))).toEqual([]);
  },
);

test('every action is true in the chains for uniform agreement', () => {
  const model = { n: 4, f: 3, rounds: 3 };
  expect(falseClaims(earlyUniformChain(model, 1))).toEqual([]);
  expect(falseClaims(twoHalvesChain({ ...model, failures: 'general-omission' }))).toEqual([]);
});

test('a short chain says that a process crashes, because it still reaches another', () => {
  const parts = children(STRATEGIES.short({ n: 4, f: 2, rounds: 2 }).derivation);
  expect([0, 2, -1].map((i) => title(parts.at(i)!))).toEqual([
    'p0 crashes in round 1',
    'p1 crashes instead of p0 in round 1',
    'p3 no longer crashes in round 1',
  ]);
});

test('a step with only a title is undone, whatever its words are', () => {
  const link: Link = { kind: 'link', changes: [], witness: 0, title: 'lose hope' };
  const lemma: Derivation = {
    kind: 'lemma',
    title: 'hide it',
    length: 1n,
    effect: [],
    parts: () => [link],
  };
  const steps = [reverse(lemma), reverse(link), reverse(reverse(link))];
  expect(steps.map(title)).toEqual(['undo hide it', 'undo lose hope', 'lose hope']);
});

/** The parts whose action, or its reverse, does not hold of the executions at their ends. */
function falseClaims(chain: Chain): readonly string[] {
  const executions = [...stepsFrom(chain)].map((it) => it.execution);
  const found: string[] = [];
  const visit = (part: Derivation, from: number): number => {
    const to = from + Number(length(part));
    const action = stepActionOf(part);
    const isTrue =
      holds(action, executions[from]!, executions[to]!, chain.model.rounds) &&
      holds(reversedAction(action), executions[to]!, executions[from]!, chain.model.rounds);
    if (!isTrue) found.push(`${from} to ${to}: ${title(part)}`);
    children(part).reduce((at, child) => visit(child, at), from);
    return to;
  };
  visit(chain.derivation, 0);
  return found;
}

function holds(action: StepAction, before: Execution, after: Execution, rounds: number): boolean {
  const crashOf = ({ crashes }: Execution, p: number) => crashes.find((it) => it.process === p);
  const arrives = (execution: Execution, p: number, q: number, round: number): boolean =>
    wasSent(crashOf(execution, p), q, round) &&
    !execution.omissions?.some(
      (it) => it.round === round && lostBy(it).some(([from, to]) => from === p && to === q),
    );
  const loses = (
    senders: readonly number[],
    receivers: readonly number[],
    round: number,
  ): boolean => {
    const anyArrives = (execution: Execution): boolean =>
      senders.some((p) => receivers.some((q) => p !== q && arrives(execution, p, q, round)));
    return anyArrives(before) && !anyArrives(after);
  };
  const all = [...before.inputs.keys()];
  switch (action.kind) {
    case 'changes': {
      // With one crash per round, a chain may write the same deliveries with other crashes.
      const facts = (it: Execution): string =>
        String([
          it.inputs,
          Array.from({ length: rounds }, (_, k) =>
            all.map((p) => all.map((q) => p === q || arrives(it, p, q, k + 1))),
          ),
        ]);
      return facts(action.changes.reduce(withChange, before)) === facts(after);
    }
    case 'propose':
      return action.processes.every(
        (p) => before.inputs[p] !== action.value && after.inputs[p] === action.value,
      );
    case 'silence':
      return loses([action.process], all, action.round) && loses([action.process], all, rounds);
    case 'mute':
      return loses([action.process], all, action.round);
    case 'drop':
      return loses([action.process], [action.to], action.round);
    case 'lose':
      return loses(action.senders, action.receivers, action.round);
    case 'crash': {
      const onlyIn = (one: Execution, other: Execution) => (p: number) =>
        crashOf(one, p)?.round === action.round && crashOf(other, p)?.round !== action.round;
      return (
        action.incoming.every(onlyIn(after, before)) && action.outgoing.every(onlyIn(before, after))
      );
    }
    case 'hide':
      return String(crashOf(after, action.process)?.reaches) === String(action.behind);
    case 'leave':
      return !crashOf(before, action.process) && crashOf(after, action.process) !== undefined;
    case 'named':
      return true;
    default:
      return holds(reversedAction(action), after, before, rounds);
  }
}
