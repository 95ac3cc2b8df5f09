import { endOf, type StoredSpan } from './stored-spans.js';
import type { MessagingOperation } from './traced-span.js';

/** The operations that may report one arrival, in the order in which they happen. */
const CONSUMING: readonly (MessagingOperation | undefined)[] = ['receive', 'process', 'settle'];

/**
 * Applies OpenTelemetry's conventions for messaging spans. A consumer links to the context in which
 * a message was created, which can be long before it is published. It may wait for the message in
 * one span, and process and settle it in others, which all have that link.
 */
export class Messaging {
  /** The first span that publishes what was created in another one. */
  readonly #publishers = new Map<StoredSpan, StoredSpan>();
  /** The first span that processes what another one has received. */
  readonly #processors = new Map<StoredSpan, StoredSpan>();
  /** The first of the `CONSUMING` operations that a process reports for a creation context. */
  readonly #firstStages = new Map<string, number>();

  constructor(spans: readonly StoredSpan[], causesOf: (span: StoredSpan) => readonly StoredSpan[]) {
    for (const span of spans) {
      if (span.operation === undefined) continue;
      for (const cause of causesOf(span)) this.#add(cause, span);
    }
  }

  #add(cause: StoredSpan, span: StoredSpan): void {
    if (cause.process === span.process) {
      if (span.start < cause.start) return;
      if (span.operation === 'publish') keepFirst(this.#publishers, cause, span);
      if (span.operation === 'process') keepFirst(this.#processors, cause, span);
    } else if (CONSUMING.includes(span.operation)) {
      const key = arrivalKey(cause, span);
      const stage = CONSUMING.indexOf(span.operation);
      this.#firstStages.set(key, Math.min(stage, this.#firstStages.get(key) ?? stage));
    }
  }

  /** Whether `span` handles a message from `cause` whose arrival an earlier operation reports. */
  hasArrivedBefore(cause: StoredSpan, span: StoredSpan): boolean {
    const stage = CONSUMING.indexOf(span.operation);
    return stage > 0 && stage > (this.#firstStages.get(arrivalKey(cause, span)) ?? stage);
  }

  /** The span that has sent the message which `receiver` has from `cause`. */
  senderOf(cause: StoredSpan, receiver: StoredSpan): StoredSpan {
    const isConsumer = receiver.kind === 'consumer' || CONSUMING.includes(receiver.operation);
    const mayBePublishedLater = isConsumer && cause.operation !== 'publish';
    return (mayBePublishedLater ? this.#publishers.get(cause) : undefined) ?? cause;
  }

  /** When a span has its messages. A poll has them when it returns, or when one is processed. */
  arrivalAt(span: StoredSpan): bigint {
    if (span.operation !== 'receive') return span.start;
    const processed = this.#processors.get(span)?.start;
    return processed !== undefined && processed < endOf(span) ? processed : endOf(span);
  }
}

function arrivalKey(cause: StoredSpan, receiver: StoredSpan): string {
  return `${cause.id} ${receiver.process}`;
}

function keepFirst(firsts: Map<StoredSpan, StoredSpan>, key: StoredSpan, span: StoredSpan): void {
  const first = firsts.get(key);
  if (first === undefined || span.start < first.start) firsts.set(key, span);
}
