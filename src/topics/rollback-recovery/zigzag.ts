import { bisect } from '../../support/collections/bisect.js';
import type { Work } from '../../support/work.js';
import { type Checkpoint, type CheckpointPattern, intervals } from './pattern.js';

/** The messages of a zigzag path, in order. */
type ZigzagPath = readonly number[];

/** Zigzag paths from one checkpoint to another; `complete` if there are no others. */
export interface ZigzagPaths {
  readonly from: Checkpoint;
  readonly to: Checkpoint;
  readonly paths: readonly ZigzagPath[];
  readonly complete: boolean;
}

/**
 * Finds up to `limit` zigzag paths from one checkpoint to another, or to itself (a zigzag cycle),
 * shortest first and without repeating a message. Each message is sent in or after the interval in
 * which the previous one is received, possibly before the receipt (Netzer and Xu 1995). There may
 * be exponentially many. Yields the number of messages tried.
 */
export function* findZigzagPaths(
  pattern: CheckpointPattern,
  { from, to }: Pick<ZigzagPaths, 'from' | 'to'>,
  limit: number,
): Work<ZigzagPaths> {
  const paths: ZigzagPath[] = [];
  for (const found of new Search(pattern, from, to).paths()) {
    if (typeof found === 'number') yield found;
    else if (paths.length === limit) return { from, to, paths, complete: false };
    else paths.push(found);
  }
  return { from, to, paths, complete: true };
}

/** The number of messages to try between progress reports. */
const PROGRESS_INTERVAL = 1 << 12;

/**
 * Searches for paths in order of length (iterative deepening), to avoid getting lost in long
 * detours.
 */
class Search {
  readonly #graph: MessageGraph;
  #tried = 0;
  /** A lower bound on the length of the paths that were pruned for being too long. */
  #minPrunedLength = 0;

  constructor(
    pattern: CheckpointPattern,
    readonly from: Checkpoint,
    to: Checkpoint,
  ) {
    this.#graph = new MessageGraph(pattern, to.process, stateOf(pattern, to));
  }

  /** Yields the paths, interspersed with the number of messages tried. */
  *paths(): Generator<ZigzagPath | number> {
    while (this.#minPrunedLength < Infinity) {
      const length = this.#minPrunedLength;
      this.#minPrunedLength = Infinity;
      yield* this.#pathsOf(length);
    }
  }

  *#pathsOf(length: number): Generator<ZigzagPath | number> {
    const path: number[] = [];
    const used = new Set<number>();
    const start = stateOf(this.#graph.pattern, this.from);
    const choices = [this.#graph.sentFrom(this.from.process, start, length - 1)];
    while (choices.length > 0) {
      if (++this.#tried % PROGRESS_INTERVAL === 0) yield this.#tried;
      const next = choices.at(-1)!.next();
      if (next.done) {
        this.#minPrunedLength = Math.min(this.#minPrunedLength, choices.length + next.value);
        choices.pop();
        used.delete(path.pop()!);
      } else if (!used.has(next.value)) {
        used.add(next.value);
        path.push(next.value);
        if (path.length === length) yield [...path];
        choices.push(this.#graph.sentAfter(next.value, length - path.length - 1));
      }
    }
  }
}

/** The index of a checkpoint among its process's states. */
function stateOf({ states }: CheckpointPattern, { process, checkpoint }: Checkpoint): number {
  return states[process]!.findIndex((state) => state.checkpoint === checkpoint);
}

/** Which messages can follow which on a zigzag path to state number `state` of a process. */
class MessageGraph {
  readonly #sent: Int32Array;
  readonly #received: Int32Array;
  /** The messages that each process sends, and those that it receives, in order. */
  readonly #bySender: readonly (readonly number[])[];
  readonly #byReceiver: readonly (readonly number[])[];
  readonly #distances: Float64Array;
  /** For each message, the minimum distance over that message and its sender's later messages. */
  readonly #minDistances: Float64Array;

  constructor(
    readonly pattern: CheckpointPattern,
    readonly process: number,
    readonly state: number,
  ) {
    [this.#sent, this.#received] = intervals(pattern);
    this.#bySender = this.#messages('send');
    this.#byReceiver = this.#messages('receive');
    this.#distances = this.#computeDistances();
    this.#minDistances = this.#distances.slice();
    for (const sent of this.#bySender)
      for (let i = sent.length - 2; i >= 0; i--)
        this.#minDistances[sent[i]!] = Math.min(
          this.#minDistances[sent[i]!]!,
          this.#minDistances[sent[i + 1]!]!,
        );
  }

  /**
   * Yields, in order, the messages that a process sends in or after an interval and whose distance
   * is at most `maxDistance`. Returns the minimum distance among the skipped messages.
   */
  *sentFrom(process: number, interval: number, maxDistance: number): Generator<number, number> {
    const sent = this.#bySender[process]!;
    let minSkipped = Infinity;
    const first = bisect(0, sent.length, (i) => this.#sent[sent[i]!]! >= interval);
    for (let i = first; i < sent.length; i++) {
      if (this.#minDistances[sent[i]!]! > maxDistance)
        return Math.min(minSkipped, this.#minDistances[sent[i]!]!);
      const distance = this.#distances[sent[i]!]!;
      if (distance <= maxDistance) yield sent[i]!;
      else minSkipped = Math.min(minSkipped, distance);
    }
    return minSkipped;
  }

  sentAfter(message: number, maxDistance: number): Generator<number, number> {
    return this.sentFrom(
      this.pattern.run.messages[message]!.to,
      this.#received[message]!,
      maxDistance,
    );
  }

  /**
   * Computes each message's distance: the minimum number of messages that must follow it to reach
   * the target, or Infinity. Searches backwards. A message's predecessors are those that its sender
   * received in or before the send interval, so each message is visited once.
   */
  #computeDistances(): Float64Array {
    const distances = new Float64Array(this.#sent.length).fill(Infinity);
    const passed = this.#byReceiver.map(() => 0);
    const queue = this.#byReceiver[this.process]!.filter(
      (message) => this.#received[message]! < this.state,
    );
    for (const message of queue) distances[message] = 0;
    for (const message of queue) {
      const sender = this.pattern.run.messages[message]!.from;
      const received = this.#byReceiver[sender]!;
      for (; passed[sender]! < received.length; passed[sender]!++) {
        const before = received[passed[sender]!]!;
        if (this.#received[before]! > this.#sent[message]!) break;
        if (distances[before] !== Infinity) continue;
        distances[before] = distances[message]! + 1;
        queue.push(before);
      }
    }
    return distances;
  }

  /** Each process's application messages, in the order of its send or receive events. */
  #messages(kind: 'send' | 'receive'): readonly (readonly number[])[] {
    const { run } = this.pattern;
    return run.events.map((log) =>
      log.flatMap((event) =>
        event.kind === kind && !run.messages[event.message]!.control ? [event.message] : [],
      ),
    );
  }
}
