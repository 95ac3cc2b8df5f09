import type { Crash, Execution, Omission } from '../../kernel/model/execution.js';
import type { OmissionKind } from '../../kernel/model/model.js';
import { fullSet, membersOf, sizeOf, subsetsOf } from '../../support/collections/bits.js';
import type { FailedSoFar, History, RoundOutcome } from './failure-kind.js';
import { withFailures } from './omissions.js';

/**
 * The outcomes of a round in which faulty processes may crash, or lose messages of these kinds. A
 * process may count as faulty from any round on, even if it does nothing wrong. At most
 * `mostAtOnce` new failures per round.
 */
export function roundOutcomes(
  kinds: readonly OmissionKind[],
  mostAtOnce: number,
  situation: FailedSoFar,
): readonly RoundOutcome[] {
  const { n, f, faulty } = situation;
  return subsetsOf(fullSet(n) & ~faulty)
    .filter((failing) => sizeOf(failing) <= mostAtOnce && sizeOf(failing | faulty) <= f)
    .flatMap((failing) =>
      crashSets(kinds, failing | faulty, situation).map((crashing) =>
        outcomeWith(kinds, failing | faulty, crashing, situation),
      ),
    );
}

/**
 * The sets of processes that may crash in the round. To all others, a crash looks like omitting to
 * send from then on, so there are no crashes where send omissions are allowed. What faulty
 * processes receive in the last round does not matter, so all of them crash in it.
 */
function crashSets(
  kinds: readonly OmissionKind[],
  failed: number,
  { stopped, isLast }: FailedSoFar,
): readonly number[] {
  if (kinds.includes('send')) return [0];
  const faultyRunning = failed & ~stopped;
  return kinds.length === 0 || isLast ? [faultyRunning] : subsetsOf(faultyRunning);
}

function outcomeWith(
  kinds: readonly OmissionKind[],
  failed: number,
  crashing: number,
  { n, stopped, isLast }: FailedSoFar,
): RoundOutcome {
  const running = fullSet(n) & ~stopped & ~crashing;
  const senders = crashing | (kinds.includes('send') ? failed & running : 0);
  const may = Array.from({ length: n }, (_, p) => {
    const isFaulty = (failed >>> p) & 1;
    if (((running >>> p) & 1) === 0 || (isLast && isFaulty)) return 0;
    return (senders | (isFaulty && kinds.includes('receive') ? running : 0)) & ~(1 << p);
  });
  const must = may.map((some, p) => ((running >>> p) & 1 ? running & ~some : 0));
  return { faulty: failed, must, may };
}

/**
 * The execution with this history. A process that takes no step from some round on crashes in that
 * round, and reaches the processes that hear it. Other losses between running processes are send
 * omissions if the sender is faulty and send omissions are allowed, and receive omissions
 * otherwise. A faulty process that lost no message gets an omission without peers in the last
 * round.
 */
export function executionOf(kinds: readonly OmissionKind[], history: History): Execution {
  const lost = omissionsOf(kinds, history);
  const crashes = crashesOf(history).filter(
    (crash) => !isIdle(crash, history) || lost.every(({ process }) => process !== crash.process),
  );
  const withFailure = new Set([...crashes, ...lost].map(({ process }) => process));
  const idle = membersOf(history.rounds.at(-1)?.faulty ?? 0).filter((p) => !withFailure.has(p));
  const [round, kind] = [history.rounds.length, kinds[0] ?? 'send'] as const;
  const marks = idle.map((process) => ({ process, round, kind, peers: [] }));
  return withFailures(history.inputs, crashes, [...lost, ...marks]);
}

function crashesOf({ rounds }: History): readonly Crash[] {
  return rounds.flatMap(({ heard }, i) =>
    heard.flatMap((set, process): Crash[] => {
      if (set !== 0 || rounds[i - 1]?.heard[process] === 0) return [];
      const reaches = heard.flatMap((from, p) => ((from >>> process) & 1 ? [p] : []));
      return [{ process, round: i + 1, reaches }];
    }),
  );
}

/** Whether a crash loses no message, and so only marks its process as faulty. */
function isIdle({ process, round }: Crash, { rounds }: History): boolean {
  return (
    round === rounds.length &&
    rounds[round - 1]!.heard.every((set) => set === 0 || (set >>> process) & 1)
  );
}

function omissionsOf(kinds: readonly OmissionKind[], { rounds }: History): readonly Omission[] {
  return rounds.flatMap(({ faulty, heard }, i) => {
    const running = heard.flatMap((set, p) => (set === 0 ? [] : [p]));
    const lost = running.flatMap((to) =>
      running.filter((from) => ((heard[to]! >>> from) & 1) === 0).map((from) => ({ from, to })),
    );
    const isSenders = ({ from }: { from: number }): boolean =>
      kinds.includes('send') && ((faulty >>> from) & 1) === 1;
    return running.flatMap((process): Omission[] => {
      const unsent = lost.filter((it) => it.from === process && isSenders(it)).map(({ to }) => to);
      const unheard = lost
        .filter((it) => it.to === process && !isSenders(it))
        .map(({ from }) => from);
      const both: Omission[] = [
        { process, round: i + 1, kind: 'send', peers: unsent },
        { process, round: i + 1, kind: 'receive', peers: unheard },
      ];
      return both.filter(({ peers }) => peers.length > 0);
    });
  });
}
