import type { TraceValue } from '../value.js';

/** A term as a trace writes it: `7`, or `5.n1` where each term belongs to one server. */
export type TermName = string | number;

/** The servers that vote, or two such lists during joint consensus. */
export type RaftVoters = readonly string[] | readonly (readonly string[])[];

/**
 * What a server of Raft does. Indexes count from 1. `currentTerm` is the term that the server is
 * in; `lastIndex` and `lastTerm` are those of the request for a vote.
 */
export type RaftEvent = { readonly server: string } & (
  | {
      readonly event: 'vote';
      readonly term: TermName;
      readonly candidate: string;
      readonly lastIndex?: number;
      readonly lastTerm?: TermName;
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
  | { readonly event: 'remove'; readonly index: number; readonly currentTerm?: TermName }
  | { readonly event: 'commit'; readonly index: number }
  | { readonly event: 'execute'; readonly index: number; readonly value?: TraceValue }
  | { readonly event: 'crash' }
  | { readonly event: 'recover'; readonly executed?: number }
  | { readonly event: 'snapshot'; readonly index: number }
  | { readonly event: 'install'; readonly index: number; readonly term?: TermName }
  | { readonly event: 'reconfigure'; readonly voters: RaftVoters }
);

export type RaftEventOf<Kind> = Extract<RaftEvent, { readonly event: Kind }>;
