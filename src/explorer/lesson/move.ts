import type { Handle, MessageHandle } from '../../draw/board/board.js';
import type { Crash, Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';

/**
 * The execution after a touch: with the other input, without a message, or with it again. Undefined
 * if that takes more failures than the model has.
 */
export function moved(model: Model, run: Execution, move: Handle): Execution | undefined {
  const { inputs } = run;
  const { process } = move;
  if (move.kind === 'input') return { ...run, inputs: inputs.with(process, 1 - inputs[process]!) };
  if (move.kind !== 'message') return run;
  const next = model.failures === 'message-loss' ? byLoss(run, move) : byCrash(model, run, move);
  return failureCount(next) > model.f ? undefined : next;
}

function byLoss(run: Execution, move: MessageHandle): Execution {
  const { process, round, to } = move;
  const { omissions = [] } = run;
  const others = omissions.filter(
    (it) => it.process !== process || it.round !== round || it.peers[0] !== to,
  );
  const lost = { process, round, kind: 'network', peers: [to] } as const;
  return { ...run, omissions: others.length < omissions.length ? others : [...others, lost] };
}

/** A crash that loses nothing is a crash in the next round; after the last round it is none. */
function byCrash({ rounds }: Model, run: Execution, move: MessageHandle): Execution {
  const { process, round } = move;
  const reaches = messagesOf(run, process, round)
    .filter((it) => isSent(run, it) !== (it.to === move.to))
    .map(({ to }) => to);
  const others = run.crashes.filter((it) => it.process !== process);
  const next = { ...run, crashes: [...others, { process, round, reaches }] };
  // Another crash may have lost only the message to this process, which no longer listens.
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

/** False if the crash of its sender loses the message. */
export function isSent(run: Execution, { process, to, round }: MessageHandle): boolean {
  const crash = crashIn(run, process);
  return !crash || round < crash.round || (round === crash.round && crash.reaches.includes(to));
}

/** The messages of a process in a round, lost or not, to those that still listen. */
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

/** The same move, made by other processes. */
export function renamed(move: Handle, name: (p: number) => number): Handle {
  const process = name(move.process);
  return move.kind === 'message' ? { ...move, process, to: name(move.to) } : { ...move, process };
}
