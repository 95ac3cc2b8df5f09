import { Random } from '../../../../src/support/random.js';
import type { TraceEvent, TraceHeader } from '../../../../src/topics/replication/trace/event.js';

/** The bugs that can be planted. Each of them lets some runs choose two values for a slot. */
export const BUGS = [
  'own-value',
  'lowest-ballot',
  'skip-phase-1',
  'small-quorum',
  'promise-any-ballot',
  'accept-any-ballot',
  'forget-promise',
  'forget-accepted',
  'forget-proposal',
  'one-vote-for-all-slots',
] as const;

export type Bug = (typeof BUGS)[number];

/**
 * A run of Paxos with a separate instance for each slot, as in MIT's lab. Messages are lost,
 * duplicated and reordered, and servers restart. The seed also picks how ballots are numbered.
 */
export function runInstances(
  seed: number,
  bug?: Bug,
): { readonly header: TraceHeader; readonly events: readonly TraceEvent[] } {
  const lab = new Lab(new Random(seed), bug);
  for (let i = 0; i < ACTIONS; i++) lab.act();
  return { header: { servers: lab.names }, events: lab.events };
}

const ACTIONS = 400;
const SLOTS = 3;

interface Proposal {
  readonly ballot: number;
  readonly value: string;
}

type Message = { readonly from: number; readonly to: number; readonly slot: number } & (
  | { readonly kind: 'prepare'; readonly ballot: number }
  | { readonly kind: 'promise'; readonly ballot: number; readonly vote: Proposal | undefined }
  | ({ readonly kind: 'propose' } & Proposal)
  | ({ readonly kind: 'accepted' } & Proposal)
);

/** One server's state in one slot. Only `attempt` is lost in a crash. */
interface Instance {
  begun: number;
  promised: number;
  vote?: Proposal | undefined;
  attempt?: Attempt | undefined;
}

interface Attempt {
  readonly ballot: number;
  readonly promises: Map<number, Proposal | undefined>;
  readonly accepts: Set<number>;
  value?: string | undefined;
}

class Lab {
  readonly names: readonly string[];
  readonly events: TraceEvent[] = [];
  readonly #instances: readonly Instance[][];
  readonly #messages: Message[] = [];
  readonly #quorum: number;
  /** With `rotating`, the same number belongs to different servers in different slots. */
  readonly #numbering: 'fixed' | 'rotating' | 'pairs';

  constructor(
    readonly random: Random,
    readonly bug: Bug | undefined,
  ) {
    const servers = random.pick([3, 3, 4, 5])!;
    this.names = Array.from({ length: servers }, (_, i) => `p${i}`);
    this.#instances = this.names.map(() =>
      Array.from({ length: SLOTS + 1 }, () => ({ begun: 0, promised: 0 })),
    );
    this.#quorum = Math.floor(servers / 2) + (bug === 'small-quorum' ? 0 : 1);
    this.#numbering = random.pick(['fixed', 'rotating', 'pairs'] as const)!;
  }

  act(): void {
    const what = this.random.below(40);
    const server = this.random.below(this.names.length);
    if (what < 2) this.#restart(server);
    else if (what < 4 || this.#messages.length === 0)
      this.#begin(server, 1 + this.random.below(SLOTS));
    else this.#deliver();
  }

  #ballotName(ballot: number): number | string {
    const { length } = this.names;
    return this.#numbering === 'pairs'
      ? `${Math.floor(ballot / length)}.p${ballot % length}`
      : ballot;
  }

  #log(server: number, event: TraceEvent['event'], fields: object = {}, ballot?: number): void {
    const named = ballot !== undefined && { ballot: this.#ballotName(ballot) };
    this.events.push({ event, server: this.names[server], ...named, ...fields } as TraceEvent);
  }

  #restart(server: number): void {
    this.#log(server, 'crash');
    for (const it of this.#instances[server]!) {
      if (this.bug !== 'forget-proposal') it.attempt = undefined;
      else if (it.attempt) it.attempt.value = undefined;
      if (this.bug === 'forget-promise') it.promised = it.vote?.ballot ?? 0;
      if (this.bug === 'forget-accepted') it.vote = undefined;
    }
    this.#log(server, 'recover');
  }

  /** A ballot is `round * servers + turn`, and no two servers have the same turn in a slot. */
  #begin(from: number, slot: number): void {
    const it = this.#instances[from]![slot]!;
    const { length } = this.names;
    const turn = (from + (this.#numbering === 'rotating' ? slot : 0)) % length;
    const ballot = (Math.floor(Math.max(it.begun, it.promised) / length) + 1) * length + turn;
    it.begun = ballot;
    it.attempt = { ballot, promises: new Map(), accepts: new Set() };
    this.#log(from, 'prepare', { slots: [slot] }, ballot);
    if (this.bug === 'skip-phase-1') this.#propose(from, slot, it.attempt);
    else
      for (const to of this.names.keys())
        this.#messages.push({ kind: 'prepare', from, to, slot, ballot });
  }

  /** A message may arrive and stay underway, be lost, or arrive once. */
  #deliver(): void {
    const at = this.random.below(this.#messages.length);
    const message = this.#messages[at]!;
    const fate = this.random.below(8);
    if (fate > 0) this.#messages.splice(at, 1);
    if (fate === 1 || fate === 2) return;
    const it = this.#instances[message.to]![message.slot]!;
    if (message.kind === 'prepare') this.#promise(it, message);
    else if (message.kind === 'propose') this.#accept(it, message);
    else if (it.attempt?.ballot === message.ballot) this.#count(it.attempt, message);
  }

  #promise(it: Instance, { from, to, slot, ballot }: Message): void {
    if (ballot < it.promised && this.bug !== 'promise-any-ballot') return;
    it.promised = ballot;
    const { vote } = it;
    const accepted = vote ? [{ slot, ...vote, ballot: this.#ballotName(vote.ballot) }] : [];
    this.#log(to, 'promise', { slots: [slot], accepted }, ballot);
    this.#messages.push({ kind: 'promise', from: to, to: from, slot, ballot, vote });
  }

  #accept(it: Instance, { from, to, slot, ballot, value }: Message & Proposal): void {
    if (ballot < it.promised && this.bug !== 'accept-any-ballot') return;
    if (this.bug === 'one-vote-for-all-slots')
      for (const other of this.#instances[to]!) other.vote = undefined;
    it.promised = Math.max(it.promised, ballot);
    it.vote = { ballot, value };
    this.#log(to, 'accept', { slot, value }, ballot);
    this.#messages.push({ kind: 'accepted', from: to, to: from, slot, ballot, value });
  }

  #count(attempt: Attempt, message: Extract<Message, { kind: 'promise' | 'accepted' }>): void {
    const { from, to, slot } = message;
    const { ballot, promises, accepts, value } = attempt;
    if (message.kind === 'promise') {
      promises.set(from, message.vote);
      if (value === undefined && promises.size >= this.#quorum) this.#propose(to, slot, attempt);
    } else if (message.value === value && !accepts.has(from)) {
      if (accepts.add(from).size === this.#quorum) this.#log(to, 'chosen', { slot, value }, ballot);
    }
  }

  #propose(from: number, slot: number, attempt: Attempt): void {
    const votes = [...attempt.promises.values()]
      .filter((it) => it !== undefined)
      .sort((a, b) => a.ballot - b.ballot);
    const vote = this.bug === 'lowest-ballot' ? votes[0] : votes.at(-1);
    const value = vote && this.bug !== 'own-value' ? vote.value : `v${this.events.length}`;
    const { ballot } = attempt;
    attempt.value = value;
    this.#log(from, 'propose', { slot, value }, ballot);
    for (const to of this.names.keys())
      this.#messages.push({ kind: 'propose', from, to, slot, ballot, value });
  }
}
