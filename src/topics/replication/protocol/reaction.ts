import type { Ballot, Cluster } from './cluster.js';
import type { SlotValue } from './command.js';
import type { PaxosMessage, Slots, Vote } from './message.js';
import type { Server } from './server.js';

/**
 * Collects the effects of an action on one server. The protocol roles use it to update the server,
 * send messages and log events. The server that was passed in is not modified.
 */
export class Reaction {
  readonly sent: PaxosMessage[] = [];
  readonly events: PaxosEvent[] = [];

  constructor(
    readonly cluster: Cluster,
    public server: Server,
  ) {}

  change(part: Partial<Server>): void {
    this.server = { ...this.server, ...part };
  }

  log(event: Without<PaxosEvent, 'server'>): void {
    this.events.push({ server: this.server.id, ...event });
  }

  send(to: number, content: Content): void {
    this.sent.push({ from: this.server.id, to, ...content });
  }

  /** Sends to all other servers, except those that have answered. */
  broadcast(content: Content, answered: readonly number[] = []): void {
    for (let to = 0; to < this.cluster.servers; to++)
      if (to !== this.server.id && !answered.includes(to)) this.send(to, content);
  }
}

type Without<Union, Key extends string> = Union extends unknown ? Omit<Union, Key> : never;
type Content = Without<PaxosMessage, 'from' | 'to'>;

/** What a server did. A trace is a log of these events. */
export type PaxosEvent = { readonly server: number } & (
  | { readonly kind: 'campaign'; readonly ballot: Ballot; readonly slots: Slots }
  | { readonly kind: 'promise'; readonly ballot: Ballot; readonly slots: Slots }
  | (Vote & { readonly kind: 'propose'; readonly why: ProposalReason })
  | (Vote & { readonly kind: 'accept' })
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
 * the next client command.
 */
export type ProposalReason =
  | { readonly kind: 'reported'; readonly ballot: Ballot }
  | { readonly kind: 'gap' }
  | { readonly kind: 'command' };
