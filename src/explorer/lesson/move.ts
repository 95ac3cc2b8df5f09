import type { Handle, MessageHandle } from '../../draw/board/board.js';
import type { Crash, Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';

/**
 * The execution after a tap, which flips an input or drops or restores a message. Undefined if that
 * needs more failures than the model allows.
 */
export function applyMove(model: Model, run: Execution, move: Handle): Execution | undefined {
  const { inputs } = run;
  const { process } = move;
  if (move.kind === 'input') return { ...run, inputs: inputs.with(process, 1 - inputs[process]!) };
  if (move.kind !== 'message') return run;
  if (model.failures === 'message-loss') {
    const next = applyLoss(run, move);
    return failureCount(next) > model.f ? undefined : next;
  }
  // The limit is checked first, because a new crash can hide an earlier one.
  return mayCrash(model, run, process) ? applyCrash(model, run, move) : undefined;
}

/** Whether a process may lose messages, because it has crashed already or a crash is left. */
export function mayCrash(model: Model, run: Execution, process: number): boolean {
  return crashIn(run, process) !== undefined || failureCount(run) < model.f;
}

function applyLoss(run: Execution, move: MessageHandle): Execution {
  const { process, round, to } = move;
  const { omissions = [] } = run;
  const others = omissions.filter(
    (it) => it.process !== process || it.round !== round || it.peers[0] !== to,
  );
  const lost = { process, round, kind: 'network', peers: [to] } as const;
  return { ...run, omissions: others.length < omissions.length ? others : [...others, lost] };
}

/** A crash that loses no message moves to the next round, or is removed after the last round. */
function applyCrash({ rounds }: Model, run: Execution, move: MessageHandle): Execution {
  const { process, round } = move;
  const reaches = messagesOf(run, process, round)
    .filter((it) => isSent(run, it) !== (it.to === move.to))
    .map(({ to }) => to);
  const others = run.crashes.filter((it) => it.process !== process);
  const next = { ...run, crashes: [...others, { process, round, reaches }] };
  // Another crash may have lost only its message to this process, which no longer receives.
  const crashes = next.crashes.map((it) =>
    messagesOf(next, it.process, it.round).every((sent) => isSent(next, sent))
      ? { ...it, round: it.round + 1, reaches: [] }
      : it,
  );
  return {
    ...run,
    crashes: crashes.filter((it) => it.round <= rounds).sort((a, b) => a.process - b.process),
  };
}

export function failureCount({ crashes, omissions = [] }: Execution): number {
  return crashes.length + omissions.length;
}

export function crashIn({ crashes }: Execution, p: number): Crash | undefined {
  return crashes.find(({ process }) => process === p);
}

/** False if the message is lost because its sender crashes. */
export function isSent(run: Execution, { process, to, round }: MessageHandle): boolean {
  const crash = crashIn(run, process);
  return !crash || round < crash.round || (round === crash.round && crash.reaches.includes(to));
}

/** A process's messages in a round, lost or not, to the processes that are still running. */
export function messagesOf(run: Execution, from: number, round: number): readonly MessageHandle[] {
  const listens = (p: number): boolean => round < (crashIn(run, p)?.round ?? Infinity);
  return [...run.inputs.keys()]
    .filter((to) => to !== from && listens(to))
    .map((to) => message(from, to, round));
}

export function message(process: number, to: number, round: number): MessageHandle {
  return { kind: 'message', process, to, round };
}

export function input(process: number): Handle {
  return { kind: 'input', process };
}

/** The same move with its processes renamed. */
export function renamed(move: Handle, name: (p: number) => number): Handle {
  const process = name(move.process);
  return move.kind === 'message' ? { ...move, process, to: name(move.to) } : { ...move, process };
}
