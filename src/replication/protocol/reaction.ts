import type { Ballot } from './cluster.js';
import type { SlotValue } from './command.js';
import type { PaxosMessage, Slots } from './message.js';
import type { Server } from './server.js';

/**
 * What an action does to its server: the server after it, its messages, and its events in order.
 */
export interface Reaction {
  readonly server: Server;
  readonly sent: readonly PaxosMessage[];
  readonly events: readonly PaxosEvent[];
}

/** A reaction without messages. */
export function reactionOf(server: Server, ...events: readonly PaxosEvent[]): Reaction {
  return { server, sent: [], events };
}

/** A reaction, and then another one of the same server. */
export function andThen(first: Reaction, go: (server: Server) => Reaction): Reaction {
  const second = go(first.server);
  return {
    server: second.server,
    sent: [...first.sent, ...second.sent],
    events: [...first.events, ...second.events],
  };
}

export function withMessages(reaction: Reaction, sent: readonly PaxosMessage[]): Reaction {
  return { ...reaction, sent: [...reaction.sent, ...sent] };
}

/** What a server did. A trace is a log of these events. */
export type PaxosEvent = { readonly server: number } & (
  | { readonly kind: 'campaign'; readonly ballot: Ballot; readonly slots: Slots }
  | { readonly kind: 'promise'; readonly ballot: Ballot; readonly slots: Slots }
  | {
      readonly kind: 'propose';
      readonly ballot: Ballot;
      readonly slot: number;
      readonly value: SlotValue;
      readonly why: ProposalReason;
    }
  | {
      readonly kind: 'accept';
      readonly ballot: Ballot;
      readonly slot: number;
      readonly value: SlotValue;
    }
  /**
   * The server learns the chosen value of a slot: from a quorum, as the leader of `ballot`, or from
   * a leader.
   */
  | {
      readonly kind: 'chosen';
      readonly ballot: Ballot | undefined;
      readonly slot: number;
      readonly value: SlotValue;
    }
  /** `result` is given when the command is executed for the first time. */
  | {
      readonly kind: 'execute';
      readonly slot: number;
      readonly value: SlotValue;
      readonly result: number | undefined;
    }
  | { readonly kind: 'crash' | 'recover' }
);

/**
 * Why a leader proposes a value: a promise reported it with this ballot, it fills a gap, or it is
 * the next command of a client.
 */
export type ProposalReason =
  | { readonly kind: 'reported'; readonly ballot: Ballot }
  | { readonly kind: 'gap' }
  | { readonly kind: 'command' };
