import type { Crash, Execution, Omission } from '../../kernel/model/execution.js';
import type { OmissionKind } from '../../kernel/model/model.js';
import { assertCall } from '../../support/input/wrong-call.js';
import type { Event, Message, Omitter, Run } from './run.js';

/**
 * Unfolds an execution into a run of the full-information protocol with `rounds` rounds. In each
 * round, every live process sends to all others, receives in sender order, and then computes. A
 * crashing process still sends in its last round, although some messages are lost, and then neither
 * receives nor computes. An omitted message is also lost, but the process continues. A forged
 * message is delivered.
 */
export function unfold(execution: Execution, rounds: number): Run {
  assertCall('unfold', execution?.inputs);
  return unfoldOnly(execution, rounds, () => true);
}

/** Like `unfold`, but the run has only the messages that are kept, and their events. */
export function unfoldOnly(execution: Execution, rounds: number, isKept: MessageFilter): Run {
  const unfolding = new Unfolding(execution, isKept);
  for (let round = 1; round <= rounds; round++) unfolding.addRound(round);
  return unfolding.run();
}

/** Is called once for each message, in the order in which they are sent. */
type MessageFilter = (message: Message & { readonly round: number }) => boolean;

/** An omission by a Byzantine process, in which the peers in `forged` get a forged message. */
interface Tampering extends Omission {
  readonly forged: Readonly<Record<number, string>>;
}

const isTampering = (it: Omission): it is Tampering => 'forged' in it;

class Unfolding {
  readonly #events: Event[][];
  readonly #messages: Message[] = [];
  readonly #crashes: ReadonlyMap<number, Crash>;
  readonly #omissions: readonly Omission[];
  readonly #tamperings: readonly Tampering[];

  constructor(
    { inputs, crashes, omissions = [] }: Execution,
    readonly isKept: MessageFilter,
  ) {
    this.#events = inputs.map((value) => [{ kind: 'init', value: String(value) }]);
    this.#crashes = new Map(crashes.map((crash) => [crash.process, crash]));
    this.#omissions = omissions.filter((it) => !isTampering(it));
    this.#tamperings = omissions.filter(isTampering);
  }

  run(): Run {
    return {
      events: this.#events,
      messages: this.#messages,
      ...(this.#omissions.length > 0 && { omitters: omittersOf(this.#omissions) }),
      ...(this.#tamperings.length > 0 && { byzantine: processesOf(this.#tamperings) }),
    };
  }

  addRound(round: number): void {
    const inboxes: number[][] = this.#events.map(() => []);
    const omitted = omittedIn(this.#omissions, round, inboxes.length);
    for (const sender of this.#events.keys())
      if (this.#crashRound(sender) >= round) this.#send(sender, round, omitted, inboxes);
    for (const [process, inbox] of inboxes.entries())
      if (this.#crashRound(process) > round) this.#receive(process, round, inbox);
  }

  #crashRound(process: number): number {
    return this.#crashes.get(process)?.round ?? Number.POSITIVE_INFINITY;
  }

  /** Sends to all others, and puts the messages that arrive into the receivers' inboxes. */
  #send(from: number, round: number, omitted: OmittedMessages, inboxes: number[][]): void {
    const log = this.#events[from]!;
    const crash = this.#crashRound(from) === round ? this.#crashes.get(from) : undefined;
    const reached = crash && new Set(crash.reaches);
    const tampered = tamperedBy(
      this.#tamperings.find((it) => it.process === from && it.round === round),
    );
    for (let to = 0; to < inboxes.length; to++) {
      if (to === from) continue;
      const isCut = reached !== undefined && !reached.has(to);
      const kind = omitted.get(from * inboxes.length + to);
      const fate = isCut ? { lost: true } : fateOf(kind, tampered.get(to));
      const sent = fate ? { from, to, round, ...fate } : { from, to, round, lost: false };
      if (!this.isKept(sent)) continue;
      const message = this.#messages.push(sent) - 1;
      log.push({ kind: 'send', message });
      if (!sent.lost) inboxes[to]!.push(message);
    }
    if (crash !== undefined) log.push({ kind: 'crash', round });
  }

  #receive(process: number, round: number, inbox: readonly number[]): void {
    const log = this.#events[process]!;
    for (const message of inbox) log.push({ kind: 'receive', message });
    log.push({ kind: 'compute', round });
  }
}

/** What a Byzantine process does to its message to each peer. */
function tamperedBy(it: Tampering | undefined): ReadonlyMap<number, Message['tampered']> {
  return new Map(it?.peers.map((to) => [to, it.forged[to] === undefined ? 'withheld' : 'forged']));
}

/** Undefined for a message that is delivered as usual. */
function fateOf(
  omitted: OmissionKind | undefined,
  tampered: Message['tampered'],
): Pick<Message, 'lost' | 'omitted' | 'tampered'> | undefined {
  if (tampered) return { lost: tampered === 'withheld', tampered };
  return omitted ? { lost: true, omitted } : undefined;
}

/** Which side omits each message. The message from `p` to `q` has the key p·n + q. */
type OmittedMessages = ReadonlyMap<number, OmissionKind>;

/** A receiver cannot omit a message that was not sent, so the sender's omission wins. */
function omittedIn(omissions: readonly Omission[], round: number, n: number): OmittedMessages {
  const omitted = new Map<number, OmissionKind>();
  for (const { process, kind, peers } of omissions.filter((it) => it.round === round))
    for (const peer of peers) {
      const key = kind === 'receive' ? peer * n + process : process * n + peer;
      if (omitted.get(key) !== 'send') omitted.set(key, kind);
    }
  return omitted;
}

function processesOf(omissions: readonly Omission[]): readonly number[] {
  return [...new Set(omissions.map(({ process }) => process))].sort((a, b) => a - b);
}

function omittersOf(omissions: readonly Omission[]): readonly Omitter[] {
  return processesOf(omissions).flatMap((process) =>
    (['send', 'receive'] as const)
      .filter((kind) => omissions.some((it) => it.process === process && it.kind === kind))
      .map((kind) => ({ process, kind })),
  );
}
