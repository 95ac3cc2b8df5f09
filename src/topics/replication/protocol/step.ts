import { accept, promise } from './acceptor.js';
import type { Ballot, Cluster } from './cluster.js';
import type { Command } from './command.js';
import { receiveChosen } from './learner.js';
import type { PaxosMessage } from './message.js';
import {
  campaign,
  proposeCommands,
  receivePromise,
  receiveVote,
  resend,
  stopWaiting,
} from './proposer.js';
import { type PaxosEvent, Reaction } from './reaction.js';
import type { Server } from './server.js';

/** An action that a schedule can take. A campaign without `ballot` uses the next one. */
export type Action =
  | { readonly kind: 'deliver'; readonly message: PaxosMessage }
  | { readonly kind: 'crash' | 'recover' | 'resend' | 'stop-waiting'; readonly server: number }
  | { readonly kind: 'campaign'; readonly server: number; readonly ballot?: Ballot }
  | { readonly kind: 'request'; readonly server: number; readonly command: Command };

/** The servers after an action, and the messages and events that the action produced. */
export interface Transition {
  readonly servers: readonly Server[];
  readonly sent: readonly PaxosMessage[];
  readonly events: readonly PaxosEvent[];
}

/** The server that takes an action. */
export function serverOf(action: Action): number {
  return action.kind === 'deliver' ? action.message.to : action.server;
}

/** Takes one step of the protocol. The caller decides whether and when sent messages arrive. */
export function step(cluster: Cluster, servers: readonly Server[], action: Action): Transition {
  const id = serverOf(action);
  const server = servers[id];
  if (server === undefined) throw new Error(`there is no p${id}`);
  const { server: after, sent, events } = react(cluster, server, action);
  return { servers: after === server ? servers : servers.with(id, after), sent, events };
}

/**
 * Computes a server's reaction to an action. If nothing changes, the result holds the same server
 * object. A server that is down can only recover.
 */
export function react(cluster: Cluster, server: Server, action: Action): Reaction {
  const reaction = new Reaction(cluster, server);
  if (server.isUp) act(reaction, action);
  else if (action.kind === 'recover') recover(reaction);
  return reaction;
}

function act(reaction: Reaction, action: Action): void {
  if (action.kind === 'deliver') receive(reaction, action.message);
  else if (action.kind === 'campaign') campaign(reaction, action.ballot);
  else if (action.kind === 'request') request(reaction, action.command);
  else if (action.kind === 'resend') resend(reaction);
  else if (action.kind === 'stop-waiting') stopWaiting(reaction);
  else if (action.kind === 'crash') crash(reaction);
}

function receive(reaction: Reaction, message: PaxosMessage): void {
  if (message.kind === 'prepare') promise(reaction, message);
  else if (message.kind === 'promise') receivePromise(reaction, message);
  else if (message.kind === 'accept') accept(reaction, message);
  else {
    if (message.kind === 'accepted') receiveVote(reaction, message);
    else receiveChosen(reaction, message);
    proposeCommands(reaction);
  }
}

function request(reaction: Reaction, command: Command): void {
  reaction.change({ waiting: [...reaction.server.waiting, command] });
  proposeCommands(reaction);
}

function crash(reaction: Reaction): void {
  reaction.change({ isUp: false, leading: undefined });
  reaction.log({ kind: 'crash' });
}

/** A recovering server keeps only what is in its stable storage. */
function recover(reaction: Reaction): void {
  reaction.change({ isUp: true });
  if (reaction.cluster.broken === 'forget-promise') reaction.change({ promised: 0 });
  reaction.log({ kind: 'recover' });
}
