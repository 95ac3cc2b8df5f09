import { accept, promise } from './acceptor.js';
import type { Ballot, Cluster } from './cluster.js';
import type { Command, SlotValue } from './command.js';
import { learn } from './learner.js';
import type { PaxosMessage } from './message.js';
import {
  campaign,
  proposeCommands,
  receiveAccepted,
  receivePromise,
  resend,
  stopWaiting,
} from './proposer.js';
import { andThen, type Reaction, reactionOf } from './reaction.js';
import { atSlot, type Server } from './server.js';

/** What a schedule can choose as the next action. Without `ballot`, it begins the next one. */
export type Action =
  | { readonly kind: 'deliver'; readonly message: PaxosMessage }
  | {
      readonly kind: 'crash' | 'recover' | 'resend' | 'stop-waiting';
      readonly server: number;
    }
  | { readonly kind: 'campaign'; readonly server: number; readonly ballot?: Ballot }
  | { readonly kind: 'request'; readonly server: number; readonly command: Command };

/** The servers after an action, with the messages and events of the action. */
export interface Transition extends Omit<Reaction, 'server'> {
  readonly servers: readonly Server[];
}

/** The server that takes an action. */
export function serverOf(action: Action): number {
  return action.kind === 'deliver' ? action.message.to : action.server;
}

/**
 * One step of the protocol. The schedule decides whether and when the messages that are sent
 * arrive.
 */
export function step(cluster: Cluster, servers: readonly Server[], action: Action): Transition {
  const id = serverOf(action);
  const server = servers[id];
  if (server === undefined) throw new Error(`there is no p${id}`);
  const { server: after, sent, events } = react(cluster, server, action);
  return { servers: after === server ? servers : servers.with(id, after), sent, events };
}

/**
 * How a server reacts to an action. If nothing changes, the result is the same server. A server
 * that is down can only recover.
 */
export function react(cluster: Cluster, server: Server, action: Action): Reaction {
  if (action.kind === 'recover') return server.isUp ? reactionOf(server) : recover(server, cluster);
  if (!server.isUp) return reactionOf(server);
  switch (action.kind) {
    case 'deliver':
      return receive(cluster, server, action.message);
    case 'campaign':
      return campaign(server, cluster, action.ballot);
    case 'request':
      return request(cluster, server, action.command);
    case 'resend':
      return resend(server, cluster);
    case 'stop-waiting':
      return stopWaiting(server, cluster);
    case 'crash':
      return reactionOf(
        { ...server, isUp: false, leading: undefined },
        { server: server.id, kind: 'crash' },
      );
  }
}

/** After a crash, a server has what is in its stable storage. */
function recover(server: Server, { broken }: Cluster): Reaction {
  const promised = broken === 'forget-promise' ? 0 : server.promised;
  return reactionOf({ ...server, isUp: true, promised }, { server: server.id, kind: 'recover' });
}

function receive(cluster: Cluster, server: Server, message: PaxosMessage): Reaction {
  switch (message.kind) {
    case 'prepare':
      return promise(server, message);
    case 'promise':
      return receivePromise(server, message.from, message.ballot, message.votes, cluster);
    case 'accept':
      return accept(server, message, cluster);
    case 'accepted':
      return andThen(
        receiveAccepted(server, message.from, message.ballot, message.slot, cluster),
        (it) => proposeCommands(it, cluster),
      );
    case 'chosen':
      return andThen(
        learn(server, message.slot, told(server, message, cluster), undefined, cluster),
        (it) => proposeCommands(it, cluster),
      );
  }
}

/** The value that a server takes from the notice that it is chosen. */
function told(
  { votes }: Server,
  { slot, value }: Extract<PaxosMessage, { readonly kind: 'chosen' }>,
  { broken }: Cluster,
): SlotValue {
  const own = broken === 'notice-without-ballot' ? atSlot(votes, slot) : undefined;
  return own?.value ?? value;
}

function request(cluster: Cluster, server: Server, command: Command): Reaction {
  return proposeCommands({ ...server, waiting: [...server.waiting, command] }, cluster);
}
