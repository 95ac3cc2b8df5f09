import type { WrittenEvent } from '../event.js';
import type { EventOrder, Halt, Logged } from '../order.js';
import type { TraceFault } from '../rule.js';
import type { TraceSummary } from '../verifier.js';
import type { TraceChecker } from './checker.js';

/**
 * Handles promises without `accepted` in a log that is read through a field mapping. The missing
 * field can mean that the log never records it, or that the server reported no votes. It means the
 * latter as soon as any promise has the field, which may be much later. So if a promise leaves out
 * a vote, that violation is saved, and is reported only when a promise with the field appears.
 *
 * Safety does not depend on the reports, because proposals are checked against the logged votes.
 */
export class UnknownReports {
  #logShowsAccepted = false;
  #hasPromises = false;
  /** The records of the promises that may still be waiting to be checked. */
  readonly #records = new WeakMap<WrittenEvent, Logged<WrittenEvent>['record']>();
  #savedViolation: { readonly halt: Halt; readonly summary: TraceSummary } | undefined;

  constructor(readonly checker: TraceChecker) {}

  /** Watches the events on their way to `order`, which must check them with `push`. */
  watching(order: EventOrder<WrittenEvent>): EventOrder<WrittenEvent> {
    return { add: (logged) => this.#observe(logged) ?? order.add(logged), end: () => order.end() };
  }

  push(event: WrittenEvent, line: number): TraceFault | undefined {
    const { checker } = this;
    const record = this.#logShowsAccepted ? undefined : this.#records.get(event);
    if (record === undefined) return checker.push(event, line);
    if (this.#savedViolation === undefined) {
      const fault = checker.push(event, line);
      if (fault === undefined || !REPORT_RULES.includes(fault.code)) return fault;
      this.#savedViolation = { halt: { event, record, fault }, summary: checker.summary };
    }
    // Accept the promise for now, without the rules about the votes that it leaves out.
    return checker.push(event, line, { ignoreOmissions: true });
  }

  /** Covers the events before the first violation, even if later ones have been checked. */
  get summary(): TraceSummary {
    return (
      (this.#logShowsAccepted ? this.#savedViolation : undefined)?.summary ?? this.checker.summary
    );
  }

  get unchecked(): readonly string[] {
    return this.#hasPromises && !this.#logShowsAccepted ? [UNCHECKED] : [];
  }

  #observe({ event, record }: Logged<WrittenEvent>): Halt | undefined {
    if (event.event !== 'promise' || this.#logShowsAccepted) return undefined;
    this.#hasPromises = true;
    this.#logShowsAccepted = event.accepted !== undefined;
    this.#records.set(event, record);
    return this.#logShowsAccepted ? this.#savedViolation?.halt : undefined;
  }
}

const REPORT_RULES: readonly TraceFault['code'][] = [
  'trace.promise-hides-accepted',
  'trace.accepted-forgotten',
];

const UNCHECKED =
  'Not checked without "accepted": whether promises report the values that their servers have ' +
  'accepted.';
