import { shortValue } from '../../replication/protocol/command.js';
import type { PaxosEvent } from '../../replication/protocol/event.js';
import { atSlot, type Server } from '../../replication/protocol/server.js';

/** What a server knows of a slot, with the short name of the command. */
export type SlotState =
  | { readonly kind: 'unknown' }
  | { readonly kind: 'accepted'; readonly value: string; readonly ballot: string }
  | {
      readonly kind: 'chosen' | 'executed';
      readonly value: string;
      readonly ballot?: string | undefined;
    };

/** From now on a server knows this of a slot. */
export interface Learned {
  readonly server: number;
  readonly slot: number;
  readonly state: SlotState;
}

/** A server that has learned what is chosen does not need its own vote any more. */
export function slotState({ chosen, votes, machine }: Server, slot: number): SlotState {
  const known = atSlot(chosen, slot);
  if (known !== undefined) {
    const kind = slot <= machine.executed ? 'executed' : 'chosen';
    return { kind, value: shortValue(known.value) };
  }
  const vote = atSlot(votes, slot);
  if (vote === undefined) return { kind: 'unknown' };
  return { kind: 'accepted', value: shortValue(vote.value), ballot: String(vote.ballot) };
}

/** What an event changes in the slots of its server, which is `after` afterwards. */
export function learnedIn(event: PaxosEvent, after: Server): readonly Learned[] {
  if (!('slot' in event) || event.kind === 'propose') return [];
  const { server, slot, value } = event;
  if (event.kind === 'accept') {
    const state = slotState(after, slot);
    return state.kind === 'accepted' ? [{ server, slot, state }] : [];
  }
  const kind = event.kind === 'chosen' ? 'chosen' : 'executed';
  return [{ server, slot, state: { kind, value: shortValue(value) } }];
}
