import type { TraceEvent } from '../event.js';
import type { EventOrder, Halt, Logged } from '../order.js';
import type { TraceFault } from '../rule.js';
import type { TraceSummary } from '../verifier.js';
import type { TraceChecker } from './checker.js';

/**
 * Handles promises without `accepted` in a mapped log. If no promise has that field, the log does
 * not show what promises report. If one has it, the others report nothing, and that may be found
 * out only later. The first promise that omits a vote is therefore held back until then.
 *
 * Safety does not depend on the reports, because proposals are checked against the logged votes.
 */
export class UnknownReports {
  #isKnown = false;
  #hasPromises = false;
  /** The records of the promises that may still be waiting to be checked. */
  readonly #records = new WeakMap<TraceEvent, Logged<TraceEvent>['record']>();
  #held: { readonly halt: Halt; readonly summary: TraceSummary } | undefined;

  constructor(readonly checker: TraceChecker) {}

  /** Watches the events on their way to `order`, which must check them with `push`. */
  watching(order: EventOrder<TraceEvent>): EventOrder<TraceEvent> {
    return { add: (logged) => this.#observe(logged) ?? order.add(logged), end: () => order.end() };
  }

  push(event: TraceEvent, line: number): TraceFault | undefined {
    const { checker } = this;
    const record = this.#isKnown ? undefined : this.#records.get(event);
    if (record === undefined) return checker.push(event, line);
    if (this.#held === undefined) {
      const fault = checker.push(event, line);
      if (fault === undefined || !REPORT_RULES.includes(fault.code)) return fault;
      this.#held = { halt: { event, record, fault }, summary: checker.summary };
    }
    return checker.push(event, line, { ignoreOmissions: true });
  }

  /** Covers the events before the first violation, even if later ones have been checked. */
  get summary(): TraceSummary {
    return (this.#isKnown ? this.#held : undefined)?.summary ?? this.checker.summary;
  }

  get unchecked(): readonly string[] {
    return this.#hasPromises && !this.#isKnown ? [UNCHECKED] : [];
  }

  #observe({ event, record }: Logged<TraceEvent>): Halt | undefined {
    if (event.event !== 'promise' || this.#isKnown) return undefined;
    this.#hasPromises = true;
    this.#isKnown = event.accepted !== undefined;
    this.#records.set(event, record);
    return this.#isKnown ? this.#held?.halt : undefined;
  }
}

const REPORT_RULES: readonly TraceFault['code'][] = [
  'trace.promise-hides-accepted',
  'trace.accepted-forgotten',
];

const UNCHECKED =
  'Not checked without "accepted": whether promises report the values that their servers have ' +
  'accepted.';
