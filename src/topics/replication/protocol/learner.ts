import type { Ballot } from './cluster.js';
import { execute, isAnswered, type SlotValue, shortValue } from './command.js';
import type { MessageOf } from './message.js';
import type { Reaction } from './reaction.js';
import { atSlot, withSlot } from './server.js';

/**
 * The server learns a slot's chosen value and executes any commands that are now ready. `ballot` is
 * set if the server counted the votes itself, as the leader of that ballot.
 */
export function learn(reaction: Reaction, slot: number, value: SlotValue, ballot?: Ballot): void {
  const { chosen, leading } = reaction.server;
  if (atSlot(chosen, slot) !== undefined) return;
  reaction.change({ chosen: withSlot(chosen, { slot, value }) });
  if (leading?.phase === 2) {
    const proposals = leading.proposals.filter((it) => it.slot !== slot);
    reaction.change({ leading: { ...leading, proposals } });
  }
  reaction.log({ kind: 'chosen', ballot, slot, value });
  if (reaction.cluster.broken === 'execute-past-gap') executeSlot(reaction, slot, value);
  else executeInOrder(reaction);
}

/** Handles a leader's notification that a value is chosen. */
export function receiveChosen(reaction: Reaction, { slot, value }: MessageOf<'chosen'>): void {
  const isMistaken = reaction.cluster.broken === 'notice-without-ballot';
  learn(reaction, slot, isMistaken ? (atSlot(reaction.server.votes, slot)?.value ?? value) : value);
}

/** Executes commands in slot order, stopping at the first slot whose value is unknown. */
function executeInOrder(reaction: Reaction): void {
  for (const { slot, value } of reaction.server.chosen)
    if (slot === reaction.server.machine.executed + 1) executeSlot(reaction, slot, value);
}

function executeSlot(reaction: Reaction, slot: number, value: SlotValue): void {
  const isFirst = value !== 'no-op' && !isAnswered(reaction.server.machine, value);
  const machine = execute(reaction.server.machine, slot, value);
  const result = isFirst ? machine.answers[shortValue(value)] : undefined;
  reaction.change({ machine });
  reaction.log({ kind: 'execute', slot, value, result });
}
