import { quote } from '../../words/quote.js';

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
