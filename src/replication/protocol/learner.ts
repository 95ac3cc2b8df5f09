import type { Ballot } from './cluster.js';
import { execute, isAnswered, type SlotValue, shortValue } from './command.js';
import type { MessageOf } from './message.js';
import type { Reaction } from './reaction.js';
import { atSlot, withSlot } from './server.js';

/**
 * The server learns a slot's chosen value and executes any commands that are now ready. `ballot` is
 * set if the server counted the votes itself, as the leader of that ballot.
 */
export function learn(own: Reaction, slot: number, value: SlotValue, ballot?: Ballot): void {
  const { chosen, leading } = own.server;
  if (atSlot(chosen, slot) !== undefined) return;
  own.change({ chosen: withSlot(chosen, { slot, value }) });
  if (leading?.phase === 2) {
    const proposals = leading.proposals.filter((it) => it.slot !== slot);
    own.change({ leading: { ...leading, proposals } });
  }
  own.log({ kind: 'chosen', ballot, slot, value });
  if (own.cluster.broken === 'execute-past-gap') run(own, slot, value);
  else executeInOrder(own);
}

/** Handles a leader's notification that a value is chosen. */
export function receiveChosen(own: Reaction, { slot, value }: MessageOf<'chosen'>): void {
  const isMistaken = own.cluster.broken === 'notice-without-ballot';
  learn(own, slot, isMistaken ? (atSlot(own.server.votes, slot)?.value ?? value) : value);
}

/** Executes commands in slot order, stopping at the first slot whose value is unknown. */
function executeInOrder(own: Reaction): void {
  for (const { slot, value } of own.server.chosen)
    if (slot === own.server.machine.executed + 1) run(own, slot, value);
}

function run(own: Reaction, slot: number, value: SlotValue): void {
  const isFirst = value !== 'no-op' && !isAnswered(own.server.machine, value);
  const machine = execute(own.server.machine, slot, value);
  const result = isFirst ? machine.answers[shortValue(value)] : undefined;
  own.change({ machine });
  own.log({ kind: 'execute', slot, value, result });
}
