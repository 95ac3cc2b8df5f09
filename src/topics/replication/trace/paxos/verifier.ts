import { firstFound } from '../../../../support/collections/first-found.js';
import { addToGroup } from '../../../../support/collections/groups.js';
import type { BallotName, TraceEvent, TraceHeader, WrittenEvent } from '../event.js';
import {
  Backlog,
  ByServer,
  type CheckEvent,
  checkOrHalt,
  type EventOrder,
  type Halt,
  inWrittenOrder,
  type Logged,
} from '../order.js';
import { canonicalName, Rank } from '../rank.js';
import { fault, type TraceFault } from '../rule.js';
import { MERGED_HINT, type TraceVerifier, UNCHECKED_IF_MERGED } from '../verifier.js';
import { paxosAwaits } from './awaits.js';
import { TraceChecker } from './checker.js';
import { TRACE_RULES } from './rules.js';
import { UnknownReports } from './unknown-reports.js';

/**
 * Checks a Paxos trace. `kept` collects the events that follow the rules. By default, lines are
 * checked as written. The header's `order` may say that only each server's own lines are in order
 * (`servers`), or that messages were logged on arrival (`received`).
 */
export function paxosVerifier(
  header: TraceHeader,
  kept?: TraceEvent[],
): TraceVerifier<WrittenEvent> {
  const checker = new TraceChecker(header);
  // A log in the user's own format may never show what promises report. This wrapper allows that.
  const reports = header.mapping && new UnknownReports(checker);
  const check: CheckEvent<WrittenEvent> = (event, line) => {
    const broken = (reports ?? checker).push(event, line);
    if (!broken) kept?.push(checker.withValue(event));
    return broken;
  };
  const { order } = header;
  const ordered = order ? reordering(header, check, checker) : inWrittenOrder(check);
  return {
    checker: reports ?? checker,
    order: reports?.watching(ordered) ?? ordered,
    get unchecked() {
      const ofOrder = order === 'servers' ? UNCHECKED_IF_MERGED : UNCHECKED_IF_RECEIVED;
      return [...(order ? [ofOrder] : []), ...(reports?.unchecked ?? [])];
    },
    hint: (broken) =>
      (broken.hint ? `${broken.hint}; otherwise ` : '') +
      TRACE_RULES[broken.code as keyof typeof TRACE_RULES] +
      hintFor(header, broken),
  };
}

/** The rules that a correct system can appear to violate if messages are logged on arrival. */
const ORDER_RULES: readonly string[] = [
  'trace.ballot-not-higher',
  'trace.ballot-reused',
  'trace.promise-before-prepare',
  'trace.promise-not-higher',
  'trace.promise-forgotten',
  'trace.promise-reports-unaccepted',
  'trace.accept-before-propose',
  'trace.accept-below-promise',
  'trace.accept-below-accepted',
  'trace.crashed-acts',
] satisfies (keyof typeof TRACE_RULES)[];

const UNCHECKED_IF_RECEIVED =
  'Not checked with "order":"received": the order in which a server sends messages (' +
  `${ORDER_RULES.map((code) => code.slice('trace.'.length)).join(', ')}), ` +
  'and whether it acts too early.';

function hintFor({ order }: TraceHeader, { code, isEarly }: TraceFault): string {
  const mayBeDueToMerging = order === undefined && (isEarly || code.includes('-before-'));
  const mayBeDueToArrival = order !== 'received' && ORDER_RULES.includes(code);
  const ifReceived = '; if messages are logged on arrival, add "order":"received" to the header';
  return (mayBeDueToMerging ? MERGED_HINT : '') + (mayBeDueToArrival ? ifReceived : '');
}

/**
 * Creates the event order that the header asks for. Some events are rejected, because there is no
 * way to know which lines precede them.
 */
function reordering(
  { order, servers }: TraceHeader,
  check: CheckEvent<WrittenEvent>,
  checker: TraceChecker,
): EventOrder<WrittenEvent> {
  const isReceived = order === 'received';
  const inner = isReceived
    ? new ReceiptOrder(servers, check, checker)
    : new ByServer<Extract<WrittenEvent, { server: string }>>(servers, check, paxosAwaits);
  return {
    end: () => inner.end(),
    add({ event, record }) {
      if ('server' in event && !(isReceived && event.event === 'snapshot'))
        return inner.add({ event, record });
      const message = `a log with "order":"${order}" cannot contain "${event.event}" events`;
      return { event, record, fault: fault('trace.order', ['event'], message) };
    },
  };
}

/** `report` is set for an acceptance inferred from a promise, and is its index in that promise. */
interface Message extends Logged<WrittenEvent> {
  readonly report?: number;
}

const PHASES = ['prepare', 'promise', 'propose', 'accept'];

/**
 * Orders messages that were logged on arrival. Messages can overtake each other, so the log does
 * not show the order in which they were sent. A correct acceptor's ballot never decreases, so a
 * correct run stays correct when sorted by ballot. Local events follow in log order. `add` only
 * collects the events, and `end` checks them.
 */
class ReceiptOrder implements EventOrder<WrittenEvent> {
  readonly #ballots = new Map<BallotName, Message[]>();
  readonly #chosen: Message[] = [];
  readonly #local: Message[] = [];
  readonly #backlog = new Backlog();

  constructor(
    readonly servers: readonly string[],
    readonly check: CheckEvent<WrittenEvent>,
    readonly checker: TraceChecker,
  ) {}

  add(logged: Logged<WrittenEvent>): Halt | undefined {
    const { event, record } = logged;
    if (event.event === 'chosen') this.#chosen.push(logged);
    else if ('ballot' in event) addToGroup(this.#ballots, canonicalName(event.ballot), logged);
    else this.#local.push(logged);
    // The message that announced an acceptance may have been lost.
    if (event.event === 'promise')
      for (const [report, it] of (event.accepted ?? []).entries())
        addToGroup(this.#ballots, canonicalName(it.ballot), {
          event: { event: 'accept', server: event.server, ...it },
          record,
          report,
        });
    return this.#backlog.add(logged);
  }

  end(): Halt | undefined {
    const ballots = [...this.#ballots]
      .map(([name, messages]) => ({ rank: new Rank(name, this.servers), messages }))
      .sort(({ rank: a }, { rank: b }) => Number(b.isBelow(a)) - Number(a.isBelow(b)));
    const halt = firstFound(ballots, ({ messages }) =>
      this.#checkBallot(messages.sort((a, b) => phaseOf(a) - phaseOf(b))),
    );
    return (
      halt ?? firstFound([...this.#chosen, ...this.#local], (it) => checkOrHalt(this.check, it))
    );
  }

  /**
   * A late promise may report a proposal of its own ballot, so one pass is not always enough.
   * Messages whose cause may still follow (`isEarly`) are retried for as long as a pass makes
   * progress.
   */
  #checkBallot(messages: readonly Message[], passes = MAX_PASSES): Halt | undefined {
    const waiting: Message[] = [];
    let first: Halt | undefined;
    for (const message of messages) {
      const halt = this.#checkMessage(message);
      if (halt === undefined) continue;
      if (!halt.fault.isEarly) return halt;
      first ??= halt;
      waiting.push(message);
    }
    if (first === undefined || waiting.length === messages.length) return first;
    if (passes > 1) return this.#checkBallot(waiting, passes - 1);
    const message = `more than ${MAX_PASSES} promises for this ballot depend on each other`;
    return { ...first, fault: { code: 'trace.order', path: [], message } };
  }

  /**
   * Skips an inferred acceptance if the server has already accepted that proposal, or it is chosen.
   * A fault in an inferred acceptance points at the report that it came from.
   */
  #checkMessage(message: Message): Halt | undefined {
    const { event, report } = message;
    if (report === undefined || event.event !== 'accept') return checkOrHalt(this.check, message);
    if (this.checker.mayReport(event.server, event)) return undefined;
    const halt = checkOrHalt(this.check, message);
    return halt && { ...halt, fault: { ...halt.fault, path: ['accepted', report] } };
  }
}

const MAX_PASSES = 100;

/** The sort key within a ballot. Inferred acceptances come last. */
function phaseOf({ event, report }: Message): number {
  return report === undefined ? PHASES.indexOf(event.event) : PHASES.length;
}
