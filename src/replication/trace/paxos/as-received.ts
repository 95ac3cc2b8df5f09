import type { BallotName, ReportedProposal, TraceEvent } from '../event.js';
import {
  Backlog,
  type CheckEvent,
  type EventOrder,
  type Halt,
  halting,
  type Logged,
} from '../order.js';

/** `report`: no line tells this acceptance, but a promise reports it at this position. */
interface Message extends Logged<TraceEvent> {
  readonly report?: number;
}

const PHASES = ['prepare', 'promise', 'propose', 'accept'];

/**
 * For a log of messages that is written where they arrive. Messages overtake each other, so their
 * lines do not tell in which order a server sent them. But the ballot of a right acceptor never
 * decreases, so a right run is still right when it is sorted by ballots. What servers do on their
 * own follows in the order of the log.
 */
export class AsReceived implements EventOrder<TraceEvent> {
  readonly #ballots = new Map<BallotName, Message[]>();
  readonly #chosen: Message[] = [];
  readonly #local: Message[] = [];
  readonly #backlog = new Backlog();

  constructor(
    readonly servers: readonly string[],
    readonly check: CheckEvent<TraceEvent>,
    /** True if a server may report this proposal, as far as the checked events show. */
    readonly mayReport: (server: string, report: ReportedProposal) => boolean,
  ) {}

  add(logged: Logged<TraceEvent>): Halt | undefined {
    const { event, record } = logged;
    if (event.event === 'chosen') this.#chosen.push(logged);
    else if ('ballot' in event) this.#of(event.ballot).push(logged);
    else this.#local.push(logged);
    // The message that told of an acceptance may have been lost.
    if (event.event === 'promise')
      for (const [report, it] of (event.accepted ?? []).entries())
        this.#of(it.ballot).push({
          event: { event: 'accept', server: event.server, ...it },
          record,
          report,
        });
    return this.#backlog.add(logged);
  }

  end(): Halt | undefined {
    const ballots = [...this.#ballots]
      .map(([name, messages]) => ({ ...this.#rank(String(name)), messages }))
      .sort((a, b) => a.round - b.round || a.place - b.place);
    for (const { messages } of ballots) {
      const halt = this.#checkBallot(messages.sort((a, b) => phaseOf(a) - phaseOf(b)));
      if (halt) return halt;
    }
    for (const message of [...this.#chosen, ...this.#local]) {
      const halt = halting(this.check, message);
      if (halt) return halt;
    }
    return undefined;
  }

  #of(ballot: BallotName): Message[] {
    if (!this.#ballots.has(ballot)) this.#ballots.set(ballot, []);
    return this.#ballots.get(ballot)!;
  }

  #rank(ballot: string) {
    const owner = ballot.slice(ballot.indexOf('.') + 1);
    return { round: Number.parseInt(ballot, 10), place: this.servers.indexOf(owner) };
  }

  /** A late promise may report a proposal of its own ballot, so one pass is not always enough. */
  #checkBallot(messages: readonly Message[], passes = MOST_PASSES): Halt | undefined {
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
    const message = `more than ${MOST_PASSES} promises of this ballot rest on each other`;
    return { ...first, fault: { code: 'trace.order', path: [], message } };
  }

  #checkMessage(message: Message): Halt | undefined {
    const { event, report } = message;
    if (report === undefined || event.event !== 'accept') return halting(this.check, message);
    const halt = this.mayReport(event.server, event) ? undefined : halting(this.check, message);
    return halt && { ...halt, fault: { ...halt.fault, path: ['accepted', report] } };
  }
}

const MOST_PASSES = 100;

function phaseOf({ event, report }: Message): number {
  return report === undefined ? PHASES.indexOf(event.event) : PHASES.length;
}
