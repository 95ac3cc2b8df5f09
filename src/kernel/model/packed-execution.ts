import type { Crash, Execution, ExecutionFault, Omission, Value } from './execution.js';
import {
  type AgreementProblem,
  CRASHES_AT_ONCE,
  isWithin,
  type Model,
  modelFault,
  OMISSIONS,
} from './model.js';
import { emptySet, has, insert, lowest, type ProcessSet, remove } from './process-set.js';

/** The round number of a crash or message loss that never happens. */
export const NEVER = 0x7fffffff;

const NONE: readonly Omission[] = [];

/**
 * A validated execution, packed into bit sets: the inputs, the faulty processes, and the processes
 * that each process reaches in each round.
 *
 * `load` replaces the execution. It skips any part that is the same object as last time, even if
 * the caller has mutated it, so only `copy` reliably tells what was packed.
 */
export class PackedExecution {
  readonly model: Model;
  readonly everybody: ProcessSet;
  readonly inputs: Value[] = [];
  /** The processes that crash or omit. */
  readonly faulty: ProcessSet;
  /** The senders that lose a message to an omission of any kind. */
  readonly omitted: ProcessSet;
  /** The number of words per set. A table keeps all its sets in one array, for speed. */
  readonly #words: number;
  /** For each bit of an input value, the set of processes whose input has that bit set. */
  readonly #digits: Int32Array;
  #loadedInputs: readonly number[] = [];
  readonly #crash: (Crash | undefined)[];
  readonly #crashRound: Int32Array;
  /** For each process, the set of processes that it reaches in the round of its crash. */
  readonly #reached: Int32Array;
  /** The receivers that miss a sender's message in a round, keyed by `#messagesOf`. */
  readonly #lost = new Map<number, ProcessSet>();
  #copiedOmissions: readonly Omission[] = NONE;
  /** For each sender, the first round in which an omission drops one of its messages. */
  readonly #firstLoss: Int32Array;
  /** The omissions seen so far, keyed by process, round and whether they are send omissions. */
  readonly #omissions = new Set<number>();
  /** Scratch set for detecting duplicates. */
  readonly #seen: ProcessSet;

  /** @throws RangeError if `model` is invalid; call `modelFault` first */
  constructor(model: Model) {
    const { n, values = 2 } = model;
    this.model = { ...model, ...(model.problem && { problem: copyOf(model.problem) }) };
    const fault = modelFault(this.model);
    if (fault) throw new RangeError(`not a model: ${fault.code} = ${fault.found}`);
    this.everybody = emptySet(n);
    for (let p = 0; p < n; p++) insert(this.everybody, p);
    this.faulty = emptySet(n);
    this.omitted = emptySet(n);
    this.#words = this.everybody.length;
    this.#digits = new Int32Array((32 - Math.clz32(values - 1)) * this.#words);
    this.#crashRound = new Int32Array(n).fill(NEVER);
    this.#reached = new Int32Array(n * this.#words);
    this.#crash = new Array(n).fill(undefined);
    this.#firstLoss = new Int32Array(n).fill(NEVER);
    this.#seen = emptySet(n);
  }

  /**
   * Replaces the execution, or returns why the new one is invalid in this model. After a fault,
   * this object must not be used again.
   */
  load({ inputs, crashes, omissions }: Execution): ExecutionFault | undefined {
    return (
      this.#loadInputs(inputs) ??
      this.#loadCrashes(crashes) ??
      this.#loadOmissions(omissions ?? NONE, crashes.length)
    );
  }

  /** A deep copy of the execution that was packed. */
  copy(): Execution {
    const all = this.inputs.map((_, p) => p);
    const crashes = all.flatMap((process) => {
      const [round, start] = [this.#crashRound[process]!, process * this.#words];
      const reached = this.#reached.subarray(start, start + this.#words);
      const reaches = all.filter((q) => has(reached, q));
      return round === NEVER ? [] : [{ process, round, reaches }];
    });
    const omissions = this.#copiedOmissions;
    return { inputs: [...this.inputs], crashes, ...(omissions.length > 0 && { omissions }) };
  }

  isFaulty(p: number): boolean {
    return has(this.faulty, p);
  }

  /** Whether `p` takes its computation step in `round`. */
  computes(p: number, round: number): boolean {
    return round < this.#crashRound[p]!;
  }

  /**
   * Word `w` of the set of processes that `p` reaches in `round`. Until `p` crashes, the set
   * includes `p` itself.
   */
  sent(p: number, round: number, w: number): number {
    const crash = this.#crashRound[p]!;
    const sent =
      round < crash
        ? this.everybody[w]!
        : round === crash
          ? this.#reached[p * this.#words + w]!
          : 0;
    if (this.#lost.size === 0) return sent;
    const lost = this.#lost.get(this.#messagesOf(p, round));
    return lost === undefined ? sent : sent & ~lost[w]!;
  }

  /** Whether `p` sends a message to `q` in `round` that is not lost. */
  reaches(p: number, q: number, round: number): boolean {
    return (this.sent(p, round, q >>> 5) & (1 << q)) !== 0;
  }

  /** Whether `p` receives a message from `q` in `round`. */
  hears(p: number, q: number, round: number): boolean {
    return p !== q && this.computes(p, round) && this.reaches(q, p, round);
  }

  /** Word `w` of the set of processes whose inputs differ between the two executions. */
  differingInputs(other: PackedExecution, w: number): number {
    let set = 0;
    for (let i = w; i < this.#digits.length; i += this.#words)
      set |= this.#digits[i]! ^ other.#digits[i]!;
    return set;
  }

  /**
   * A round before which `p` reaches the same processes in both executions, or NEVER if it does so
   * in every round.
   */
  firstChange(other: PackedExecution, p: number): number {
    const loss = Math.min(this.#firstLoss[p]!, other.#firstLoss[p]!);
    const mine = this.#crashRound[p]!;
    const theirs = other.#crashRound[p]!;
    return mine === theirs && this.#sameCrash(other, p) ? loss : Math.min(mine, theirs, loss);
  }

  #sameCrash(other: PackedExecution, p: number): boolean {
    for (let i = p * this.#words; i < (p + 1) * this.#words; i++)
      if (this.#reached[i] !== other.#reached[i]) return false;
    return true;
  }

  #loadInputs(inputs: readonly number[]): ExecutionFault | undefined {
    if (inputs === this.#loadedInputs) return undefined;
    const { n, values = 2 } = this.model;
    if (inputs.length !== n)
      return { code: 'execution.inputs-length', path: ['inputs'], found: inputs.length };
    this.#digits.fill(0);
    for (let p = 0; p < n; p++) {
      const value = inputs[p]!;
      if (!isWithin(value, 0, values - 1))
        return { code: 'execution.input-value', path: ['inputs', p], process: p };
      for (let i = 0; value >>> i !== 0; i++)
        if ((value >>> i) & 1) insert(this.#digits, p, i * this.#words);
      this.inputs[p] = value;
    }
    this.#loadedInputs = inputs;
    return undefined;
  }

  #loadCrashes(crashes: readonly Crash[]): ExecutionFault | undefined {
    const { failures } = this.model;
    const f = failures === 'message-loss' ? 0 : this.model.f;
    const seen = this.#seen;
    for (let w = 0; w < seen.length; w++) seen[w] = 0;
    for (let i = 0; i < crashes.length; i++) {
      const crash = crashes[i]!;
      const { process } = crash;
      const fault = this.#crash[process] === crash ? undefined : this.#loadCrash(crash);
      if (fault) return within('crashes', i, fault);
      if (!insert(seen, process))
        return { code: 'execution.crashed-twice', path: ['crashes', i, 'process'], process };
    }
    if (crashes.length > f)
      return { code: 'execution.too-many-crashes', path: ['crashes', f], found: crashes.length };
    for (let w = 0; w < seen.length; w++) {
      for (let rest = this.faulty[w]! & ~seen[w]!; rest !== 0; rest &= rest - 1)
        this.#clear(lowest(rest, w));
    }
    const limit = failures && CRASHES_AT_ONCE[failures];
    return limit === undefined ? undefined : this.#roundTaken(crashes, limit);
  }

  #roundTaken(crashes: readonly Crash[], limit: number): ExecutionFault | undefined {
    const counts = new Map<number, number>();
    for (const [i, { process }] of crashes.entries()) {
      const round = this.#crashRound[process]!;
      const before = counts.get(round) ?? 0;
      const path = ['crashes', i, 'round'];
      if (before === limit) return { code: 'execution.crash-round-taken', path, process, round };
      counts.set(round, before + 1);
    }
    return undefined;
  }

  #loadCrash(crash: Crash): ExecutionFault | undefined {
    const { process, round, reaches } = crash;
    const fault = this.#faultOf(process, round);
    if (fault) return fault;
    this.#clear(process);
    const start = process * this.#words;
    for (let w = 0; w < this.#words; w++) this.#reached[start + w] = 0;
    this.#crashRound[process] = round;
    this.#crash[process] = crash;
    insert(this.faulty, process);
    return this.#loadPeers(reaches, process, 'reaches', this.#reached, start);
  }

  #faultOf(process: number, round: number): ExecutionFault | undefined {
    const { n, rounds } = this.model;
    if (!isWithin(process, 0, n - 1))
      return { code: 'execution.process-range', path: ['process'], found: process };
    if (!isWithin(round, 1, rounds))
      return { code: 'execution.round-range', path: ['round'], process, found: round };
    return undefined;
  }

  /** Adds the peers of `process` to `set`, rejecting duplicates and `process` itself. */
  #loadPeers(
    peers: readonly number[],
    process: number,
    list: string,
    set: ProcessSet,
    start: number,
  ): ExecutionFault | undefined {
    if (!Array.isArray(peers)) throw new TypeError('a set of processes must be an array');
    for (let i = 0; i < peers.length; i++) {
      const q = peers[i]!;
      if (!isWithin(q, 0, this.model.n - 1))
        return { code: 'execution.process-range', path: [list, i], found: q };
      if (q === process) return { code: 'execution.reaches-itself', path: [list, i], process };
      if (!insert(set, q, start))
        return { code: 'execution.reached-twice', path: [list, i], process, reached: q };
    }
    return undefined;
  }

  #clear(p: number): void {
    this.#crash[p] = undefined;
    this.#crashRound[p] = NEVER;
    remove(this.faulty, p);
  }

  #loadOmissions(omissions: readonly Omission[], crashes: number): ExecutionFault | undefined {
    if (omissions.length === 0 && this.#copiedOmissions.length === 0) return undefined;
    this.#copiedOmissions = omissions.map((it) => ({ ...it, peers: [...it.peers] }));
    this.#lost.clear();
    this.#omissions.clear();
    this.omitted.fill(0);
    this.#firstLoss.fill(NEVER);
    let found = crashes;
    const lostIn = new Map<number, number>();
    for (const [i, omission] of omissions.entries()) {
      const fault = this.#loadOmission(omission);
      if (fault) return within('omissions', i, fault);
      const { process, round, kind, peers } = omission;
      if (kind === 'network') {
        const lost = (lostIn.get(round) ?? 0) + peers.length;
        if (lost > this.model.f)
          return { code: 'execution.too-many-lost', path: ['omissions', i], round, found: lost };
        lostIn.set(round, lost);
      } else if (insert(this.faulty, process) && ++found > this.model.f)
        return { code: 'execution.too-many-faulty', path: ['omissions', i], found };
    }
    return undefined;
  }

  #loadOmission({ process, round, kind, peers }: Omission): ExecutionFault | undefined {
    const fault = this.#faultOf(process, round);
    if (fault) return fault;
    if (!OMISSIONS[this.model.failures ?? 'crash'].includes(kind))
      return { code: 'execution.omission-kind', path: ['kind'], process, kind };
    const key = 2 * this.#messagesOf(process, round) + (kind === 'send' ? 1 : 0);
    if (this.#omissions.has(key))
      return { code: 'execution.omits-twice', path: [], process, round };
    this.#omissions.add(key);
    const wrong = this.#loadPeers(peers, process, 'peers', this.#seen.fill(0), 0);
    if (wrong) return wrong;
    for (const q of peers)
      kind === 'receive' ? this.#lose(q, process, round) : this.#lose(process, q, round);
    return undefined;
  }

  #lose(sender: number, receiver: number, round: number): void {
    const messages = this.#messagesOf(sender, round);
    const lost = this.#lost.get(messages) ?? emptySet(this.model.n);
    insert(lost, receiver);
    this.#lost.set(messages, lost);
    insert(this.omitted, sender);
    this.#firstLoss[sender] = Math.min(this.#firstLoss[sender]!, round);
  }

  /** A unique key for one sender's messages in one round. */
  #messagesOf(sender: number, round: number): number {
    return this.model.n * round + sender;
  }
}

/** Prefixes a fault's path with the list and index where it occurred. */
function within(list: string, index: number, fault: ExecutionFault): ExecutionFault {
  return { ...fault, path: [list, index, ...fault.path] };
}

/** The caller may change its own object after the model has been validated. */
function copyOf({ deadline, ...problem }: AgreementProblem): AgreementProblem {
  return { ...problem, ...(deadline && { deadline: [...deadline] }) };
}
