import { quote } from '../../../support/text/json.js';

/**
 * A ballot: an integer such as `7`, or `5.p1` for server p1's ballot in round 5. Give an integer
 * above 2^53 as a string of digits, because a number would be rounded.
 */
export type BallotName = string | number;

/** The slots that a promise covers: `slots`, plus `from` and above. Default: all slots. */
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

/** `promises` names the quorum that determined the value. */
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

/** `skipped` means that the server has already applied this request and does not apply it again. */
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

/** `executed` is the last slot that the recovered state machine reflects. Default: unchanged. */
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
 * A server replaces its accepted values through `slot` with a snapshot, so its promises no longer
 * need to report them.
 */
export interface SnapshotEvent {
  readonly event: 'snapshot';
  readonly server: string;
  readonly slot: number;
}

/** The acceptors or quorums change at `slot`, as decided in the earlier slot `command`. */
export interface ReconfigureEvent extends Pick<TraceVoting, 'weights' | 'quorum'> {
  readonly event: 'reconfigure';
  readonly slot: number;
  readonly command: number;
  readonly acceptors: readonly string[];
}

/** The rest of the trace has no events for this slot or earlier ones. */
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

/** An `accept` whose value is the one proposed for its ballot and slot. */
export interface BareAcceptEvent extends Omit<AcceptEvent, 'value'> {
  readonly value?: undefined;
}

/** A Multi-Paxos event as a log may write it. */
export type WrittenEvent = TraceEvent | BareAcceptEvent;

/**
 * The acceptors and the quorum size, either overall or per phase. By default, every server votes
 * with weight 1 and a quorum is a majority.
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
 * Translates an existing log format into events. A source is a field name, a path such as `a.b`, or
 * a template such as `{round}.{node}`.
 */
export interface TraceMapping {
  /** For text logs: regular expressions with a named group per field. The first match wins. */
  readonly parser?: string | readonly string[];
  /** The source of the event name. */
  readonly event?: string;
  /** Maps the log's event names to protocol events. Lines with other names are skipped. */
  readonly events?: Readonly<Record<string, TraceEvent['event'] | RaftEvent['event']>>;
  /** The source of each field, keyed by `field` or `event.field`. Default: the field's own name. */
  readonly fields?: Readonly<Record<string, string>>;
}

/** Describes the system that wrote a trace. */
export interface TraceHeader extends TraceVoting {
  readonly servers: readonly string[];
  /** Default: `multi-paxos`. */
  readonly protocol?: 'multi-paxos' | 'raft';
  /**
   * By default, causes precede their effects. With `servers`, only each server's own lines are in
   * order. With `received` (Multi-Paxos only), messages are logged on arrival.
   */
  readonly order?: 'servers' | 'received';
  /** Raft: the initial voters. Default: all servers. */
  readonly voters?: RaftVoters;
  /**
   * Raft: the last committed entry that all servers have when the log starts. With `leader`, the
   * log is an excerpt in which that server already leads `term`.
   */
  readonly start?: { readonly index: number; readonly term: TermName; readonly leader?: string };
  /** Raft: the log begins in mid-run, so what the servers held before is unknown. */
  readonly excerpt?: boolean;
  /** Raft: the events that this log never contains. */
  readonly without?: readonly RaftEvent['event'][];
  /**
   * Raft: the opt-in events that this log has, besides those that `mapping.events` names. With
   * `persist`, an `append` is not yet durable. With `restore`, an `install` does not yet change
   * the state machine.
   */
  readonly with?: readonly ('persist' | 'restore')[];
  /**
   * Whose state survives a crash: only the acceptors' (the default), or also the proposers', who
   * may then continue in their old ballots.
   */
  readonly stable?: 'acceptors' | 'all';
  /** The ballot of a pre-agreed first leader, which needs no phase 1. */
  readonly firstBallot?: BallotName;
  /** The number of the first slot. Default: 1. */
  readonly firstSlot?: number;
  readonly mapping?: TraceMapping;
}

/** A term: a number such as `7`, or `5.n1` if each term belongs to one server. */
export type TermName = string | number;

/** The servers that vote, or two such lists during joint consensus. */
export type RaftVoters = readonly string[] | readonly (readonly string[])[];

/**
 * An event in a Raft log. Indexes start at 1. `currentTerm` is the server's term. `lastIndex` and
 * `lastTerm` identify the candidate's last entry in a `vote`, and the last entry that survived the
 * crash in a `recover`.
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

/** A client request, identified by its client and sequence number. */
export interface ClientRequest {
  readonly client: string;
  readonly sequence: number;
  readonly command: string;
}

/** The value of a slot: a command, a client request, or null for a no-op. */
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
