import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { compare } from '../../similarity/link/comparison.js';
import { type LinkChange, linkReason } from '../../similarity/link/link-reason.js';
import { list } from '../../support/text/list.js';

/** What one link does, or several that remove or restore one sender's messages of one round. */
interface Move {
  /** If there are receivers, it lacks its noun, as in "remove p0's round-1". */
  readonly action: string;
  readonly receivers: string[];
}

/**
 * Says what the links of a path do, as in "remove p0's round-1 messages to p2 and p1, then change
 * p0's input". Each link has at most one change.
 * @param first the number to print for the first process
 */
export function describeRoute(model: Model, path: readonly Execution[], first: number): string {
  const changes = path
    .slice(1)
    .flatMap((after, i) => linkReason(compare(model, path[i]!, after)).changes);

  const moves: Move[] = [];
  for (const move of changes.map((change) => moveOf(change, first))) {
    const last = moves.at(-1);
    if (last?.action === move.action) last.receivers.push(...move.receivers);
    else moves.push(move);
  }
  return moves.map(formatMove).join(', then ');
}

function moveOf(change: LinkChange, first: number): Move {
  const name = (process: number): string => `p${process + first}`;
  const plain = (action: string): Move => ({ action, receivers: [] });
  const process = name(change.process);
  switch (change.kind) {
    case 'input':
      return plain(`change ${process}'s input`);
    case 'fault':
      return plain(`make ${process} ${change.isFaulty ? 'faulty' : 'correct'}`);
    case 'crash':
      return plain(`change ${process}'s crash`);
    case 'messages': {
      const { from, round } = change.messages[0]!;
      const verb = change.isLost ? 'remove' : 'restore';
      const receivers = change.messages.map(({ to }) => name(to));
      return { action: `${verb} ${name(from)}'s round-${round}`, receivers };
    }
  }
}

function formatMove({ action, receivers }: Move): string {
  if (receivers.length === 0) return action;
  const noun = receivers.length === 1 ? 'message' : 'messages';
  return `${action} ${noun} to ${list(receivers, 'and')}`;
}
