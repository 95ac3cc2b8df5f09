import type { MessageSlot } from '../../model/failures/delivery.js';
import type { Comparison } from './comparison.js';
import { type LinkReason, linkReason } from './link-reason.js';

/**
 * The marks in the diagram of a link, which match the sentences about it. Messages are identified
 * by their `messageNumber`.
 */
export interface LinkMarks {
  /** What differs between the executions: inputs, messages, and how processes fail. */
  readonly inputs: ReadonlySet<number>;
  readonly messages: ReadonlySet<number>;
  readonly faults: ReadonlySet<number>;
  /** Processes that notice the change but fail, so that no process hears them afterwards. */
  readonly silent: ReadonlySet<number>;
  /** Messages that pass the change on to other processes. */
  readonly news: ReadonlySet<number>;
}

/** A unique number for each message among `n` processes. */
export function messageNumber({ from, to, round }: MessageSlot, n: number): number {
  return (round * n + from) * n + to;
}

/** The marks for two executions that are shown without a written explanation of the link. */
export function marksOf(comparison: Comparison): LinkMarks {
  return linkMarks(linkReason(comparison), comparison.model.n);
}

export function linkMarks({ changes, informed, news }: LinkReason, n: number): LinkMarks {
  const numbers = (messages: readonly MessageSlot[]): readonly number[] =>
    messages.map((message) => messageNumber(message, n));
  return {
    inputs: new Set(changes.flatMap((it) => (it.kind === 'input' ? [it.process] : []))),
    messages: new Set(changes.flatMap((it) => ('messages' in it ? numbers(it.messages) : []))),
    faults: new Set(
      changes.flatMap((it) => (it.kind === 'crash' || it.kind === 'fault' ? [it.process] : [])),
    ),
    silent: new Set(
      informed.flatMap(({ process, silence }) =>
        silence === 'crash' || silence === 'omission' ? [process] : [],
      ),
    ),
    news: new Set(numbers(news)),
  };
}
