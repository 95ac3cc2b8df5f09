import type { Crash, Execution } from '../../kernel/model/execution.js';
import { subsetsOf } from '../../support/collections/bits.js';
import { count } from '../../support/text/count.js';
import { setAgreement } from './bounds.js';
import type { FailureKind, RoundOutcome, UncleanCrash } from './failure-kind.js';

const ONE_ROUND = 'with clean crashes, all correct processes receive the same inputs in round 1';

/**
 * Restricts crashes so that a process's last messages reach all processes or none. The chain that
 * is inherited from `crashes` only applies to 0 rounds, where it contains no crash.
 */
export function cleanCrashes(crashes: FailureKind): FailureKind {
  return {
    ...crashes,
    budget: (f) => (f === 0 ? 'no crashes' : `up to ${count(f, 'clean crash')}`),
    consensus: {
      most: ({ n }) => Math.min(0, n - 2),
      reason: (model) =>
        model.n === 1
          ? crashes.consensus.reason(model)
          : `one round is enough to solve consensus (${ONE_ROUND})`,
    },
    setAgreement: setAgreement(
      () => 0,
      ({ agreement }) => `one round is enough to solve ${agreement}-set agreement (${ONE_ROUND})`,
    ),
    ways: (situation) => crashes.ways(situation).flatMap(allOrNone),
    allowed: withCleanCrashes,
    excludes: uncleanCrash,
  };
}

/** The outcomes in which all receivers hear the same crashing processes. */
function allOrNone({ faulty, must, may }: RoundOutcome): readonly RoundOutcome[] {
  const crashing = may.reduce((all, some) => all | some, 0);
  return subsetsOf(crashing).map((heard) => ({
    faulty,
    must: must.map((senders) => senders && senders | heard),
    may: may.map(() => 0),
  }));
}

/**
 * Makes each crash reach all other processes if it reaches most of those that are still running, or
 * else none.
 */
export function withCleanCrashes(execution: Execution): Execution {
  const crashes = execution.crashes.map((crash) => {
    const { reached, missed } = receiversOf(execution, crash);
    const others = [...execution.inputs.keys()].filter((p) => p !== crash.process);
    return { ...crash, reaches: reached.length > missed.length ? others : [] };
  });
  return { ...execution, crashes };
}

function uncleanCrash(execution: Execution): UncleanCrash | undefined {
  for (const [i, crash] of execution.crashes.entries()) {
    const audience = receiversOf(execution, crash);
    const [reached, missed] = [audience.reached[0], audience.missed[0]];
    if (reached === undefined || missed === undefined) continue;
    const { process, round } = crash;
    const path = ['crashes', i];
    return { code: 'execution.unclean-crash', path, process, round, reached, missed };
  }
  return undefined;
}

/** Splits the processes that take a step in the round of a crash. No others can notice it. */
function receiversOf({ inputs, crashes }: Execution, { round, reaches }: Crash) {
  const crashed = new Set(crashes.filter((it) => it.round <= round).map((it) => it.process));
  const audience = [...inputs.keys()].filter((p) => !crashed.has(p));
  const listed = new Set(reaches);
  return {
    reached: audience.filter((p) => listed.has(p)),
    missed: audience.filter((p) => !listed.has(p)),
  };
}
