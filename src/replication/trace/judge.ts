import type { EventOrder } from './order.js';
import type { TraceFault } from './rule.js';
import type { TraceSummary } from './summary.js';

/** The rules of a protocol, applied to one log. Its events have been checked for their shape. */
export interface TraceJudge<Event = never> {
  readonly order: EventOrder<Event>;
  readonly checker: { readonly summary: TraceSummary };
  /** What cannot be checked in such a log, in sentences. */
  readonly unchecked: readonly string[];
  /** Why a rule matters, and how a right system may seem to break it. */
  hint(fault: TraceFault): string;
}

export const IF_MERGED =
  '; if the log is merged from several files, write "order":"servers" in the header';

export const UNCHECKED_IF_MERGED =
  'Not checked with "order":"servers": whether a server acts before the lines of others allow it.';
