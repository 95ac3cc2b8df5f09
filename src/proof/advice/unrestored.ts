import type { Rejected } from '../../kernel/chain/verdict.js';
import type { Execution } from '../../kernel/model/execution.js';
import { faultyIn } from '../../model/failures/omissions.js';
import { list } from '../../support/text/list.js';
import { checkAgain } from '../check/check-again.js';
import type { CheckedSource, RejectedChain } from '../check/checked-chain.js';
import type { KeptStep } from '../check/kept-steps.js';
import { causeWith, type FaultCause } from './cause.js';

/**
 * All failures are in use, and the next process starts to fail.
 * @param source the text, if it is a short chain whose earlier steps may be read again
 */
export async function unrestoredCause(
  { before, execution, fault, index }: Rejected,
  { model, first }: RejectedChain,
  source: CheckedSource | undefined,
): Promise<FaultCause | undefined> {
  const mayExceedF = 'standings' in fault || fault.code === 'execution.too-many-crashes';
  if (!model || !before || !execution || !mayExceedF) {
    return undefined;
  }

  const earlier = [...faultyIn(before)];
  const later = faultyIn(execution);
  const next = [...later].find((process) => !earlier.includes(process));
  if (next === undefined || earlier.length === 0 || earlier.length < model.f) {
    return undefined;
  }

  const dropped = earlier.filter((process) => !later.has(process));
  const innermost = crashingLast(dropped.length > 0 ? dropped : earlier, before);
  const history = source && dropped.length === 0 ? await executionsBefore(index, source) : [];
  const toRestore = innermost.filter((process) => !isBeingSilenced(process, before, history));

  const nameOf = (process: number): string => `p${process + first}`;
  if (toRestore.length === 0) {
    const silenced = list(innermost.map(nameOf), 'or');
    return causeWith(
      `${nameOf(next)} cannot fail yet, because ${silenced} still has its old input`,
      `change that input first, once ${silenced} is silent`,
    );
  }
  const remedy = `before ${nameOf(next)} fails, deliver its lost messages again, one at a time`;
  const reason = `${list(toRestore.map(nameOf), 'or')} was not restored`;
  return { ...causeWith(reason, remedy), toRestore };
}

/** The executions of a chain or a sketch before the one with this index. */
async function executionsBefore(end: number, source: CheckedSource): Promise<readonly Execution[]> {
  const steps: KeptStep[] = [];
  const add = (step: KeptStep): boolean => {
    steps.push(step);
    return step.index < end;
  };
  await checkAgain(source, { all: true, gaps: 'reject', keep: () => ({ steps, add }) });
  return steps.filter(({ index }) => index < end).map(({ execution }) => execution);
}

/** The processes that crash in the latest round. They only fail to help silence the others. */
function crashingLast(processes: readonly number[], execution: Execution): readonly number[] {
  const lastRound = Math.max(...processes.map((process) => crashRound(process, execution)));
  return processes.filter((process) => crashRound(process, execution) === lastRound);
}

/**
 * Whether a faulty process is still on the way to its new input. That shows in a crash in round 1,
 * or in another process that has begun to fail after it.
 * @param history the executions of the chain up to `current`
 */
function isBeingSilenced(
  process: number,
  current: Execution,
  history: readonly Execution[],
): boolean {
  const lastCorrect = (other: number): number =>
    history.findLastIndex((execution) => !faultyIn(execution).has(other));
  const start = lastCorrect(process);
  const hasOldInput = history[start]?.inputs[process] === current.inputs[process];
  const hasHelper = [...faultyIn(current)].some((other) => lastCorrect(other) > start);
  return hasOldInput && (hasHelper || crashRound(process, current) === 1);
}

/** The round in which a process crashes, or 0 if it only omits messages. */
function crashRound(process: number, { crashes }: Execution): number {
  return crashes.find((crash) => crash.process === process)?.round ?? 0;
}
