import { quote } from '../../text/json.js';

/** A ballot as a trace writes it: `7`, or `5.p1` for round 5 of server p1. */
export type BallotName = string | number;

/**
 * The slots of a promise: each of `slots`, and all from `from` on. Without both fields, all slots.
 */
export interface SlotRange {
  readonly slots?: readonly number[];
  readonly from?: number;
}

/** A proposal. For each slot, a promise reports the highest one that its server has accepted. */
export interface ReportedProposal {
  readonly slot: number;
  readonly ballot: BallotName;
  readonly value: TraceValue;
}

export interface PrepareEvent extends SlotRange {
  readonly event: 'prepare';
  readonly server: string;
  readonly ballot: BallotName;
}

export interface PromiseEvent extends SlotRange {
  readonly event: 'promise';
  readonly server: string;
  readonly ballot: BallotName;
  readonly accepted?: readonly ReportedProposal[];
}

/** `promises` names the quorum that has determined the value. */
export interface ProposeEvent extends ReportedProposal {
  readonly event: 'propose';
  readonly server: string;
  readonly promises?: readonly string[];
}

export interface AcceptEvent extends ReportedProposal {
  readonly event: 'accept';
  readonly server: string;
}

/** A server learns a chosen value. */
export interface ChosenEvent {
  readonly event: 'chosen';
  readonly server: string;
  readonly ballot?: BallotName;
  readonly slot: number;
  readonly value: TraceValue;
}

/** `skipped`: the server does not apply the request, because it has applied it before. */
export interface ExecuteEvent {
  readonly event: 'execute';
  readonly server: string;
  readonly slot: number;
  readonly value: TraceValue;
  readonly skipped?: boolean;
}

interface CrashEvent {
  readonly event: 'crash';
  readonly server: string;
}

/** `executed`: the state machine of the server is back at this slot. Left out: it is unchanged. */
export interface RecoverEvent {
  readonly event: 'recover';
  readonly server: string;
  readonly executed?: number;
}

/** A server installs a snapshot of the state after a slot. */
export interface InstallEvent {
  readonly event: 'install';
  readonly server: string;
  readonly slot: number;
}

/**
 * A server keeps the state after a slot, and no longer what it has accepted up to there: its
 * promises need not report that.
 */
export interface SnapshotEvent {
  readonly event: 'snapshot';
  readonly server: string;
  readonly slot: number;
}

/**
 * From a slot on, other servers vote, or with other quorums. `command` is the slot whose chosen
 * command says so.
 */
export interface ReconfigureEvent extends Pick<TraceVoting, 'weights' | 'quorum'> {
  readonly event: 'reconfigure';
  readonly slot: number;
  readonly command: number;
  readonly acceptors: readonly string[];
}

/** The rest of the trace has no events about the slots up to this one. */
export interface TruncateEvent {
  readonly event: 'truncate';
  readonly slot: number;
}

export type TraceEvent =
  | PrepareEvent
  | PromiseEvent
  | ProposeEvent
  | AcceptEvent
  | ChosenEvent
  | ExecuteEvent
  | CrashEvent
  | RecoverEvent
  | InstallEvent
  | SnapshotEvent
  | ReconfigureEvent
  | TruncateEvent;

/**
 * Who votes and what a quorum is: one size for promises and acceptances, or one for each. A server
 * without a weight has weight 1. Left out: all servers vote, and a quorum is a majority.
 */
export interface TraceVoting {
  readonly roles?: {
    readonly proposers?: readonly string[];
    readonly acceptors?: readonly string[];
  };
  readonly weights?: Readonly<Record<string, number>>;
  readonly quorum?: number | { readonly promises: number; readonly accepts: number };
}

/**
 * How a log that was not written for this tells its events. A place is a field, `a.b` for a field
 * in a field, or a text with places in it, as in `{round}.{node}`.
 */
export interface TraceMapping {
  /** For a log in text: regular expressions whose groups are the fields. The first match counts. */
  readonly parser?: string | readonly string[];
  /** Where the name of an event stands. */
  readonly event?: string;
  /** What the log calls the events. Lines with other names are passed over. */
  readonly events?: Readonly<Record<string, TraceEvent['event'] | RaftEvent['event']>>;
  /** The place of `field`, or of `event.field`. A field that is not listed has its own name. */
  readonly fields?: Readonly<Record<string, string>>;
}

/** What must be known of a system before its first event. */
export interface TraceHeader extends TraceVoting {
  readonly servers: readonly string[];
  /** Multi-Paxos where left out. */
  readonly protocol?: 'multi-paxos' | 'raft';
  /**
   * Left out, causes stand before their effects. `servers`: only the lines of one server stand in
   * order. `received`, for Multi-Paxos: messages are logged where they arrive.
   */
  readonly order?: 'servers' | 'received';
  /** Raft: who votes at first; all servers where left out. */
  readonly voters?: RaftVoters;
  /** Raft: the last entry that all servers have, committed, before the first line. */
  readonly start?: { readonly index: number; readonly term: TermName };
  /** Raft: the events that this log never has. */
  readonly without?: readonly RaftEvent['event'][];
  /**
   * Raft: the opt-in events that this log has, besides those that `mapping.events` names. With
   * `persist`, an `append` is not yet durable. With `restore`, an `install` does not yet change
   * the state machine.
   */
  readonly with?: readonly ('persist' | 'restore')[];
  /**
   * Whose state survives a crash: that of acceptors (the default), or also that of proposers, which
   * then go on in their old ballots.
   */
  readonly stable?: 'acceptors' | 'all';
  /** The ballot of a first leader that was agreed beforehand: it needs no phase 1. */
  readonly firstBallot?: BallotName;
  /** 1 where left out. */
  readonly firstSlot?: number;
  readonly mapping?: TraceMapping;
}

/** A term as a trace writes it: `7`, or `5.n1` where each term belongs to one server. */
export type TermName = string | number;

/** The servers that vote, or two such lists during joint consensus. */
export type RaftVoters = readonly string[] | readonly (readonly string[])[];

/**
 * What a server of Raft does. Indexes count from 1. `currentTerm` is the term that the server is
 * in. `lastIndex` and `lastTerm` name the candidate's last entry in a `vote`, and the last entry
 * that survived the crash in a `recover`.
 */
export type RaftEvent = { readonly server: string } & (
  | {
      readonly event: 'vote';
      readonly term: TermName;
      readonly candidate: string;
      readonly lastIndex?: number;
      readonly lastTerm?: TermName;
      readonly voterLastIndex?: number;
      readonly voterLastTerm?: TermName;
    }
  | { readonly event: 'lead'; readonly term: TermName }
  | {
      readonly event: 'append';
      readonly index: number;
      readonly term: TermName;
      readonly value?: TraceValue;
      readonly voters?: RaftVoters;
      readonly currentTerm?: TermName;
    }
  | { readonly event: 'persist'; readonly index: number; readonly term?: TermName }
  | { readonly event: 'remove'; readonly index: number; readonly currentTerm?: TermName }
  | { readonly event: 'commit'; readonly index: number }
  | { readonly event: 'execute'; readonly index: number; readonly value?: TraceValue }
  | { readonly event: 'crash' }
  | {
      readonly event: 'recover';
      readonly executed?: number;
      readonly lastIndex?: number;
      readonly lastTerm?: TermName;
    }
  | { readonly event: 'snapshot'; readonly index: number }
  | { readonly event: 'install'; readonly index: number; readonly term?: TermName }
  | { readonly event: 'restore'; readonly index: number }
  | { readonly event: 'reconfigure'; readonly voters: RaftVoters }
);

export type RaftEventOf<Kind> = Extract<RaftEvent, { readonly event: Kind }>;

/** A request of a client. Client and sequence number identify it. */
export interface ClientRequest {
  readonly client: string;
  readonly sequence: number;
  readonly command: string;
}

/** The value of a slot: a command, a request of a client, or a no-op (null). */
export type TraceValue = string | null | ClientRequest;

export function sameTraceValue(a: TraceValue, b: TraceValue): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  return a.client === b.client && a.sequence === b.sequence && a.command === b.command;
}

export function showValue(value: TraceValue): string {
  if (value === null) return 'a no-op';
  if (typeof value === 'string') return quote(value);
  return `${quote(value.command)} (request ${value.sequence} of ${quote(value.client)})`;
}
