import type { Event } from '../../../../model/events/run.js';
import type { StoredSpan } from './stored-spans.js';

/** A run event, with its time on the local clock and the span that it comes from. */
export interface TimedEvent {
  readonly event: Event;
  readonly span: StoredSpan;
  readonly time: bigint;
  readonly side: Side;
  /** The name of a checkpoint. */
  readonly text?: string;
}

/** Whether an event is at the start of its span, during the span, or at its end. */
type Side = 'start' | 'within' | 'end';
