import type { Execution } from '../../src/kernel/model/execution.js';
import type { Model } from '../../src/kernel/model/model.js';
import type { Algorithm } from '../../src/topics/algorithms/algorithm/algorithm.js';
import type { Problem } from '../../src/topics/algorithms/algorithm/property.js';
import { isCorrect, isDelivered, isUp } from './views.js';

/** What each process decides, and after which round; undefined where it decides nothing. */
export type Decisions = readonly ({ readonly value: number; readonly round: number } | undefined)[];

/**
 * Runs a module in one execution, straight from the contract of `Algorithm`. States are never
 * copied, and every receiver gets a copy of its own of each message.
 */
export function run(algorithm: Algorithm, execution: Execution, model: Model): Decisions {
  const { n, f, rounds } = model;
  const { inputs } = execution;
  const allProcesses = [...inputs.keys()];
  const decisions: Decisions[number][] = inputs.map(() => undefined);
  const states = inputs.map((input, p) => algorithm.init(p, n, f, input));
  decide(0);
  for (let round = 1; round <= rounds; round++) {
    const sent = allProcesses.map((from) =>
      isUp(execution, from, round - 1)
        ? allProcesses.map((to) =>
            from === to ? undefined : copied(algorithm.send(states[from], round, to)),
          )
        : [],
    );
    for (const p of allProcesses.filter((it) => isUp(execution, it, round)))
      states[p] = algorithm.receive(
        states[p],
        round,
        allProcesses
          .filter((from) => isDelivered(execution, from, p, round) && sent[from]![p] !== undefined)
          .map((from) => ({ from, message: sent[from]![p] })),
      );
    decide(round);
  }
  return decisions;

  function decide(round: number): void {
    if (round < rounds && algorithm.early !== true) return;
    for (const p of allProcesses) {
      if (!isUp(execution, p, round) || decisions[p] !== undefined) continue;
      const value = algorithm.decide(states[p]);
      if (value !== undefined) decisions[p] = { value, round };
    }
  }
}

function copied(message: unknown): unknown {
  if (typeof message !== 'object' || message === null) return message;
  if (Array.isArray(message)) return message.map(copied);
  return Object.fromEntries(Object.entries(message).map(([key, part]) => [key, copied(part)]));
}

/** Does the execution break a demand of the problem, by the words of its definition? */
export function isBroken(execution: Execution, decisions: Decisions, problem: Problem): boolean {
  const { inputs } = execution;
  const values = decisions.map((it) => it?.value);
  const correct = inputs.map((_, p) => isCorrect(execution, p));
  const isMessageLost = (execution.omissions ?? []).some(
    (it) => it.kind === 'network' && it.peers.length > 0,
  );
  const hasFailure = isMessageLost || correct.includes(false);
  const decided = values.filter((it) => it !== undefined);
  const differ = (some: readonly unknown[]): boolean => new Set(some).size > problem.agreement;
  return problem.properties.some((property) => {
    if (typeof property !== 'string')
      return (
        property.holds({ inputs, decisions: values, isCorrect: correct, isMessageLost }) !== true
      );
    if (property === 'agreement')
      return differ(values.filter((it, p) => it !== undefined && correct[p]));
    if (property === 'uniform') return differ(decided);
    if (property === 'termination') return values.some((it, p) => it === undefined && correct[p]);
    if (problem.validity === 'sender')
      return (
        correct[0] && values.some((it, p) => correct[p] && it !== undefined && it !== inputs[0])
      );
    return decided.some((value) => !isValid(value));
  });

  function isValid(value: number): boolean {
    if (problem.validity === 'proposed') return inputs.includes(value);
    if (problem.validity === 'weak' && hasFailure) return true;
    if (problem.validity !== 'commit')
      return inputs.every((it) => it === inputs[0]) ? value === inputs[0] : true;
    if (value === 1) return inputs.every((it) => it === 1);
    return value === 0 && (inputs.includes(0) || hasFailure);
  }
}
