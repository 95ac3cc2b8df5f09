/*
 * Chooses what `local-steps.ts` replays to check a search. The search's tables have a row for each
 * step, which is a call of `receive` (`../search/tables/step-tables.ts`). A real process can only
 * reach a step through a history: an input, and an inbox for each round.
 */

import type { Value } from '../../../../kernel/model/execution.js';
import { IntList } from '../../../../support/collections/int-list.js';
import { Rows } from '../../../../support/collections/rows.js';
import { Random } from '../../../../support/random.js';
import type { LocalState, Outbox, RecordingTables } from '../search/tables/step-tables.js';

/** A path through the tables: one process with one input, and its steps from round 1 on. */
export interface TabledHistory {
  readonly process: number;
  readonly input: Value;
  /** For each round, what the process sends, and the row of its step. */
  readonly outboxes: readonly Outbox[];
  readonly rows: readonly number[];
}

/** Of more steps than this in the last round, an even sample is indexed, to save memory. */
const MAX_LAST_STEPS = 250_000;

/**
 * The columns of a node: a process that has sent `OUTBOX` and is about to receive. `GROUP` has the
 * steps that it may take next. One way to get there is step `VIA` of node `PARENT`.
 */
const [PROCESS, ROUND, OUTBOX, GROUP, PARENT, VIA, WIDTH] = [0, 1, 2, 3, 4, 5, 6];
const NONE = -1;

/** A stride of this size visits every index in a list whose length is not a multiple of it. */
const PRIME = 7919;

/**
 * Chooses histories that together take every step in the tables. Each history begins with `init`,
 * continues to the last round, and prefers steps that no earlier one has taken. The order is
 * seeded, so any first part of the list is a fair sample.
 */
export class CoveringHistories {
  /** The number of distinct steps, and the number that the histories so far have taken. */
  total = 0;
  covered = 0;
  /** The steps with the same round and source (the state before `receive`) form a group. */
  readonly #groups = new Rows(2);
  readonly #key = new Int32Array(2);
  /** Steps are numbered by group: group g has those from `#starts[g]` to `#starts[g + 1]` − 1. */
  #starts = new Int32Array(1);
  /** Each step's row in the tables. */
  #rows = new Int32Array(0);
  #isTaken = new Uint8Array(0);
  readonly #nodes = new IntList();
  /** Maps an outbox to the number of its node. */
  readonly #outboxes = new Rows(1);
  /** For each node, how many steps of its group it has looked at. */
  readonly #cursors = new IntList();
  readonly #random = new Random(1);

  constructor(readonly tables: RecordingTables) {
    this.#groupSteps();
    this.#findNodes();
  }

  *[Symbol.iterator](): Generator<TabledHistory, void> {
    const byRound = Array.from({ length: this.tables.model.rounds + 1 }, (): number[] => []);
    for (let node = 0; node < this.#cursors.size; node++)
      byRound[this.#cell(node, ROUND)]!.push(node);
    for (const nodes of byRound) {
      // Each node gets one history per pass, until all its steps have been taken.
      for (let open = this.#random.shuffled(nodes); open.length > 0; ) {
        for (const node of open)
          if (this.#untakenStep(node) !== NONE) yield this.#historyThrough(node);
        open = open.filter((node) => this.#untakenStep(node) !== NONE);
      }
    }
  }

  #groupSteps(): void {
    const { tables } = this;
    const stride = Math.ceil(tables.rows / MAX_LAST_STEPS);
    const [rows, groups] = [new IntList(), new IntList()];
    for (let row = 0; row < tables.rows; row++) {
      if (row % 4096 === 0) tables.recorder.noteStep();
      const step = tables.stepIn(row);
      if (!step) continue;
      this.total++;
      const groupsBefore = this.#groups.size;
      const group = this.#groups.intern(this.#keyOf(step.source, step.round));
      // The sample of the last round has the first step of each group, and every `stride`-th row.
      if (step.round === tables.model.rounds && group < groupsBefore && row % stride !== 0)
        continue;
      rows.push(row);
      groups.push(group);
    }
    // A counting sort by group. Each entry moves from the end of its group to the start.
    const starts = new Int32Array(this.#groups.size + 1);
    for (let i = 0; i < rows.size; i++) starts[groups.at(i)]!++;
    for (let group = 1; group < starts.length; group++) starts[group]! += starts[group - 1]!;
    this.#rows = new Int32Array(rows.size);
    for (let i = 0; i < rows.size; i++) this.#rows[--starts[groups.at(i)]!] = rows.at(i);
    this.#starts = starts;
    this.#isTaken = new Uint8Array(rows.size);
  }

  #keyOf(source: LocalState, round: number): Int32Array {
    this.#key[0] = source;
    this.#key[1] = round;
    return this.#key;
  }

  /** A breadth-first search from the initial states. A first node's `VIA` is its input. */
  #findNodes(): void {
    const { tables } = this;
    const { n, rounds, values = 2 } = tables.model;
    for (let p = 0; p < n && rounds > 0; p++)
      for (let input = 0; input < values; input++)
        this.#addNode(tables.begin(p, input), [p, 1], [NONE, input]);
    for (let node = 0; node < this.#cursors.size; node++) {
      const [p, round, group] = [
        this.#cell(node, PROCESS),
        this.#cell(node, ROUND),
        this.#cell(node, GROUP),
      ];
      if (round === rounds) continue;
      tables.recorder.noteStep();
      for (let step = this.#starts[group]!; step < this.#starts[group + 1]!; step++)
        if (this.#fitsInbox(step, p))
          this.#addNode(tables.stepIn(this.#rows[step]!)!.result, [p, round + 1], [node, step]);
    }
  }

  /** Adds a node, unless it exists already or the search never continued from this state. */
  #addNode(
    local: LocalState,
    [process, round]: readonly [number, number],
    [parent, via]: readonly [number, number],
  ): void {
    const outbox = this.tables.knownOutbox(local, process, round);
    if (outbox === undefined) return;
    const group = this.#groups.find(this.#keyOf(this.tables.afterSending(outbox), round));
    this.#key[0] = outbox;
    if (group === undefined || this.#outboxes.intern(this.#key) < this.#cursors.size) return;
    for (const cell of [process, round, outbox, group, parent, via]) this.#nodes.push(cell);
    this.#cursors.push(0);
  }

  #cell(node: number, column: number): number {
    return this.#nodes.at(node * WIDTH + column);
  }

  /** Processes with equal states share their steps, but none gets a message from itself. */
  #fitsInbox(step: number, process: number): boolean {
    return this.tables.isAnonymous || this.tables.messageInRow(this.#rows[step]!, process) === 0;
  }

  /** The node that a step leads to. Undefined after the last round, or if it never sent. */
  #nodeAfter(node: number, step: number): number | undefined {
    const round = this.#cell(node, ROUND);
    if (round === this.tables.model.rounds) return undefined;
    const { result } = this.tables.stepIn(this.#rows[step]!)!;
    const outbox = this.tables.knownOutbox(result, this.#cell(node, PROCESS), round + 1);
    if (outbox === undefined) return undefined;
    this.#key[0] = outbox;
    return this.#outboxes.find(this.#key);
  }

  /** Whether a node can take a step, and then go on to the next round if there is one. */
  #canTake(node: number, step: number): boolean {
    const isLast = this.#cell(node, ROUND) === this.tables.model.rounds;
    const fits = this.#fitsInbox(step, this.#cell(node, PROCESS));
    return fits && (isLast || this.#nodeAfter(node, step) !== undefined);
  }

  /** A node's steps in a scattered order, because neighbours have similar inboxes. */
  #stepAt(node: number, index: number): number {
    const group = this.#cell(node, GROUP);
    const size = this.#starts[group + 1]! - this.#starts[group]!;
    const stride = size % PRIME === 0 ? 1 : PRIME;
    return this.#starts[group]! + (((index + node) * stride) % size);
  }

  #sizeOf(node: number): number {
    const group = this.#cell(node, GROUP);
    return this.#starts[group + 1]! - this.#starts[group]!;
  }

  /** A step of the node that no history has taken, or `NONE`. */
  #untakenStep(node: number): number {
    for (
      let index = this.#cursors.at(node);
      index < this.#sizeOf(node);
      this.#cursors.set(node, ++index)
    ) {
      const step = this.#stepAt(node, index);
      if (this.#isTaken[step] === 0 && this.#canTake(node, step)) return step;
    }
    return NONE;
  }

  #randomStep(node: number): number {
    const size = this.#sizeOf(node);
    for (let index = this.#random.below(size), left = size; left > 0; index++, left--)
      if (this.#canTake(node, this.#stepAt(node, index))) return this.#stepAt(node, index);
    return NONE;
  }

  /** Follows the parents back to round 1, extends the path forwards, and marks its steps taken. */
  #historyThrough(middle: number): TabledHistory {
    const path: (readonly [node: number, step: number])[] = [];
    let first = middle;
    for (; this.#cell(first, PARENT) !== NONE; first = this.#cell(first, PARENT))
      path.unshift([this.#cell(first, PARENT), this.#cell(first, VIA)]);
    for (let node: number | undefined = middle; node !== undefined; ) {
      const fresh = this.#untakenStep(node);
      const step = fresh === NONE ? this.#randomStep(node) : fresh;
      if (step === NONE) break;
      path.push([node, step]);
      node = this.#nodeAfter(node, step);
    }
    for (const [, step] of path) {
      this.covered += 1 - this.#isTaken[step]!;
      this.#isTaken[step] = 1;
    }
    return {
      process: this.#cell(first, PROCESS),
      input: this.#cell(first, VIA),
      outboxes: path.map(([node]) => this.#cell(node, OUTBOX)),
      rows: path.map(([, step]) => this.#rows[step]!),
    };
  }
}
