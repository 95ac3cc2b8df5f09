import { coversSlot } from '../protocol/message.js';
import type { Server } from '../protocol/server.js';
import type { Transition } from '../protocol/step.js';

/*
 * A played story keeps the servers' state after every event. States share their unchanged parts,
 * but a list or table that changes is copied whole, so k requests need memory in proportion to k².
 */

/** Bytes per item, measured with Node 20. Messages and reports include their share of a diagram. */
const BYTES = { listItem: 14, tableEntry: 48, message: 540, reportedVote: 300 } as const;

/** Estimates the bytes that a story keeps for an action by a server that was in state `before`. */
export function transitionSize(before: Server, { servers, sent, events }: Transition): number {
  const after = servers[before.id] ?? before;

  const oldLists = listsOf(before);
  const newLists = listsOf(after).filter((list) => !oldLists.includes(list));
  const oldTables = tablesOf(before);
  const newTables = tablesOf(after).filter((table) => !oldTables.includes(table));

  const reportedVotes = events.flatMap((event) =>
    event.kind === 'promise' ? after.votes.filter(({ slot }) => coversSlot(event.slots, slot)) : [],
  );
  const askedSlots = sent.map((message) => ('slots' in message ? message.slots.listed : []));

  return (
    BYTES.listItem * totalLength([...newLists, ...askedSlots]) +
    BYTES.tableEntry * totalLength(newTables.map((table) => Object.keys(table))) +
    BYTES.message * sent.length +
    BYTES.reportedVote * reportedVotes.length
  );
}

function listsOf({ votes, chosen, waiting, leading }: Server): readonly (readonly unknown[])[] {
  const lists = [votes, chosen, waiting];
  if (leading === undefined) return lists;
  return [...lists, leading.phase === 1 ? leading.found : leading.proposals];
}

function tablesOf({ machine }: Server): readonly object[] {
  return [machine.store, machine.answers];
}

function totalLength(lists: readonly (readonly unknown[])[]): number {
  return lists.reduce((sum, { length }) => sum + length, 0);
}
