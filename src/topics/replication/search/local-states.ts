import { Interner } from '../../../support/collections/interner.js';
import { sortedDistinct } from '../../../support/collections/numbers.js';
import type { Instance } from '../protocol/instance.js';
import type { PaxosMessage } from '../protocol/message.js';
import { campaignBallot } from '../protocol/proposer.js';
import type { Server } from '../protocol/server.js';
import { type Action, react } from '../protocol/step.js';

/**
 * An action that a server can take, and the ID of the resulting local state. `restarts` means that
 * the server crashes and recovers. `sent` gives the ID of the message set sent to each receiver.
 */
export interface LocalTransition {
  readonly action: Action;
  readonly to: number;
  readonly restarts: boolean;
  readonly sent: readonly { readonly receiver: number; readonly messages: number }[];
  /** Whether the server learns a chosen value. */
  readonly learns: boolean;
}

/**
 * The IDs of a server state and of the set of all messages ever sent to that server. Messages are
 * never removed, because any message may arrive late, more than once, or never.
 */
interface LocalState {
  readonly server: number;
  readonly inbox: number;
}

/**
 * Interns the local states of an instance. A global state has one local state per server, and a
 * server's possible actions depend only on its local state. Transitions are therefore computed once
 * per local state and reused in every global state that contains it.
 */
export class LocalStates {
  readonly #servers = new Interner<Server>((server) => JSON.stringify(server));
  readonly #messages = new Interner<PaxosMessage>((message) => JSON.stringify(message));
  /** Message sets, each stored as a sorted list of message IDs. */
  readonly #sets = new Interner<readonly number[]>((set) => set.join());
  readonly #states = new Interner<LocalState>(({ server, inbox }) => `${server} ${inbox}`);
  readonly #transitions: (readonly LocalTransition[])[] = [];
  readonly #reactions = new Map<string, LocalReaction | undefined>();
  readonly #received: Map<number, number>[] = [];

  constructor(readonly instance: Instance) {}

  get size(): number {
    return this.#states.size;
  }

  /** The ID of the local state for a server that has been sent these messages. */
  numberOf(server: Server, messages: readonly PaxosMessage[] = []): number {
    const inbox = this.#setOf(messages);
    return this.#states.numberOf({ server: this.#servers.numberOf(server), inbox });
  }

  server(state: number): Server {
    return this.#servers.item(this.#states.item(state).server);
  }

  messages(state: number): readonly PaxosMessage[] {
    return this.#sets.item(this.#states.item(state).inbox).map((it) => this.#messages.item(it));
  }

  /** The local state that results from adding a message set to the inbox. */
  receiving(state: number, messages: number): number {
    this.#received[state] ??= new Map();
    const known = this.#received[state]?.get(messages);
    if (known !== undefined) return known;
    const { server, inbox } = this.#states.item(state);
    const union = sortedDistinct([...this.#sets.item(inbox), ...this.#sets.item(messages)]);
    const after = this.#states.numberOf({ server, inbox: this.#sets.numberOf(union) });
    this.#received[state]?.set(messages, after);
    return after;
  }

  /** Every action that a server can take in a state, except those with no effect. */
  transitions(state: number): readonly LocalTransition[] {
    this.#transitions[state] ??= this.#transitionsFrom(this.#states.item(state));
    return this.#transitions[state];
  }

  #transitionsFrom({ server, inbox }: LocalState): readonly LocalTransition[] {
    const triggers = [...this.#sets.item(inbox), ...this.#ownActions(this.#servers.item(server))];
    return triggers.flatMap((trigger) => {
      const key = `${server} ${trigger}`;
      if (!this.#reactions.has(key)) this.#reactions.set(key, this.#react(server, trigger));
      const reacted = this.#reactions.get(key);
      if (reacted === undefined) return [];
      return [{ ...reacted, to: this.#states.numberOf({ server: reacted.server, inbox }) }];
    });
  }

  *#ownActions(server: Server): Generator<Trigger> {
    const { cluster, ballots, crashes } = this.instance;
    if (server.id < cluster.leaders && campaignBallot(server, cluster) <= ballots) yield 'campaign';
    if (crashes > 0) yield 'crash';
    if (cluster.broken === 'unanswered-is-empty') yield 'stop-waiting';
  }

  /** Returns undefined if the trigger has no effect. */
  #react(number: number, trigger: Trigger): LocalReaction | undefined {
    const { cluster } = this.instance;
    const server = this.#servers.item(number);
    const action: Action =
      typeof trigger === 'number'
        ? { kind: 'deliver', message: this.#messages.item(trigger) }
        : { kind: trigger, server: server.id };
    const restarts = trigger === 'crash';
    const first = react(cluster, server, action);
    const last = restarts
      ? react(cluster, first.server, { kind: 'recover', server: server.id })
      : first;
    const after = last.server === server ? number : this.#servers.numberOf(last.server);
    if (after === number && first.sent.length === 0) return undefined;
    const learns = first.events.some(({ kind }) => kind === 'chosen');
    return { action, server: after, restarts, sent: this.#byReceiver(first.sent), learns };
  }

  #byReceiver(sent: readonly PaxosMessage[]): LocalTransition['sent'] {
    return sortedDistinct(sent.map(({ to }) => to)).map((receiver) => ({
      receiver,
      messages: this.#setOf(sent.filter(({ to }) => to === receiver)),
    }));
  }

  #setOf(messages: readonly PaxosMessage[]): number {
    return this.#sets.numberOf(sortedDistinct(messages.map((it) => this.#messages.numberOf(it))));
  }
}

/** What makes a server act: a message ID, or a spontaneous action. */
type Trigger = number | 'campaign' | 'crash' | 'stop-waiting';

type LocalReaction = Omit<LocalTransition, 'to'> & { readonly server: number };
