import type { Model } from '../../kernel/model/model.js';
import type { PackedExecution } from '../../kernel/model/packed-execution.js';
import { has } from '../../kernel/model/process-set.js';
import type { Algorithm } from '../algorithm/algorithm.js';
import { isSameList } from '../algorithm/message.js';
import type { Outcome } from '../algorithm/outcome.js';
import type { Recorder } from '../algorithm/recorder.js';
import { Behaviour } from './behaviour.js';
import type { Outbox } from './step-tables.js';
import { unpackDecision } from './tally.js';

/** With fewer processes, calling the algorithm is about as fast as using tables. */
export const FEWEST_PROCESSES = 16;

/** A state or message with more parts takes longer to compare than to compute. */
const MOST_PARTS = 256;

/** Tables with more cells are discarded and rebuilt. */
const MOST_CELLS = 1 << 23;

/** Filling in a table entry costs about as much as this many calls to the algorithm. */
const COST_OF_ANSWER = 32;

/** Tables start empty, so they get this many executions to warm up before they must save time. */
const FREE_EXECUTIONS = 8;

/** The standing of a process that takes no more steps. */
const STOPPED = -1;

/** A round of the previous execution. Bisecting and shrinking change few rounds at a time. */
interface KnownRound {
  readonly before: readonly number[];
  /** See `lossesIn`. */
  readonly losses: readonly number[];
  readonly after: readonly number[];
}

/**
 * Runs single executions using the merged search's tables. Processes with equal states and equal
 * inboxes share one result, both within and across executions. `Values` determines which states are
 * equal, and `Behaviour` checks that no result depends on a process's number.
 */
export class TableRunner {
  #tables: Behaviour;
  /** The number of process steps served from the current tables. */
  #steps = 0;
  #rounds: KnownRound[] = [];
  readonly #inbox: Int32Array;

  constructor(
    readonly algorithm: Algorithm,
    readonly model: Model,
    readonly recorder: Recorder,
  ) {
    this.#tables = this.#newTables();
    this.#inbox = new Int32Array(model.n);
  }

  /** Returns undefined if tables are unsound for this algorithm or save no time. */
  run(pattern: PackedExecution): Outcome['decisions'] | undefined {
    const { n, rounds } = this.model;
    if (this.#tables.answers * n > MOST_CELLS) this.#tables = this.#newTables();
    const tables = this.#tables;
    try {
      let standings: readonly number[] = pattern.inputs.map((input, p) => tables.begin(p, input));
      const last = [...standings];
      const failing = failingByRound(pattern);
      for (let round = 1; round <= rounds; round++) {
        this.recorder.noteStep();
        const lossy = failing[round]!;
        for (const p of lossy) last[p] = standings[p]!;
        standings = this.#round(pattern, round, lossy, standings);
      }
      return standings.map((it, p) =>
        unpackDecision(tables.decisionOf(it === STOPPED ? last[p]! : it)),
      );
    } catch {
      // If the algorithm misbehaved, a rerun without tables locates the fault.
      return undefined;
    }
  }

  #newTables(): Behaviour {
    this.#steps = 0;
    this.#rounds = [];
    const options = { keepsOrder: true, mostParts: MOST_PARTS };
    return new Behaviour(this.algorithm, this.model, true, this.recorder, options);
  }

  /** The standings after the round. `lossy` lists the senders that crash or lose messages in it. */
  #round(
    pattern: PackedExecution,
    round: number,
    lossy: readonly number[],
    before: readonly number[],
  ) {
    const losses = lossesIn(pattern, round, lossy);
    const known = this.#rounds[round];
    const isKnown = known && isSameList(known.losses, losses) && isSameList(known.before, before);
    const after = isKnown ? known.after : this.#step(pattern, round, lossy, before);
    this.#rounds[round] = { before, losses, after };
    this.#steps += before.length;
    return after;
  }

  #step(
    pattern: PackedExecution,
    round: number,
    lossy: readonly number[],
    before: readonly number[],
  ) {
    const tables = this.#tables;
    const outboxes = this.#send(round, before);
    const after = before.slice();
    // Adjacent processes that send each other the same message see it at the same inbox position.
    let twin = -1;
    for (let p = 0, next = 0; p < before.length; p++) {
      if (before[p] === STOPPED) continue;
      const isLossy = next < lossy.length && lossy[next] === p;
      if (isLossy) next++;
      const isTwin = !isLossy && twin >= 0 && before[p] === before[twin];
      if (!pattern.computes(p, round)) after[p] = STOPPED;
      else if (isTwin && hearAlike(pattern, p, twin, lossy, round)) after[p] = after[twin]!;
      else {
        const inbox = this.#inboxOf(p, pattern, round, outboxes);
        after[p] = tables.receive(tables.standingAfter(outboxes[p]!), round, inbox, p);
      }
      twin = isLossy ? -1 : p;
    }
    return after;
  }

  #inboxOf(p: number, pattern: PackedExecution, round: number, outboxes: readonly Outbox[]) {
    const inbox = this.#inbox.fill(0);
    for (let q = 0, size = 0; q < outboxes.length; q++)
      if (outboxes[q] !== STOPPED && q !== p && pattern.reaches(q, p, round))
        inbox[size++] = this.#tables.messageIn(outboxes[q]!, p);
    return inbox;
  }

  #send(round: number, standings: readonly number[]): readonly Outbox[] {
    const { n, rounds } = this.model;
    const affordable = FREE_EXECUTIONS * n * rounds + this.#steps / COST_OF_ANSWER;
    const outboxes = standings.slice();
    for (let q = 0, standing = STOPPED, outbox = 0; q < n; q++) {
      if (standings[q] === STOPPED) continue;
      if (standings[q] !== standing) {
        if (this.#tables.answers > affordable) throw new RangeError('too few states are equal');
        standing = standings[q]!;
        outbox = this.#tables.send(standing, q, round);
      }
      outboxes[q] = outbox;
    }
    return outboxes;
  }
}

/** For each round, in increasing order, the processes that crash or lose messages in it. */
function failingByRound(pattern: PackedExecution): readonly (readonly number[])[] {
  const { n, rounds } = pattern.model;
  const failing: number[][] = [];
  for (let round = 0; round <= rounds + 1; round++) failing.push([]);
  for (let p = 0; p < n; p++) {
    const omits = has(pattern.omitted, p);
    let round = 1;
    for (; round <= rounds && pattern.computes(p, round); round++)
      if (omits && losesMessages(pattern, p, round)) failing[round]!.push(p);
    failing[round]!.push(p);
  }
  return failing;
}

function losesMessages(pattern: PackedExecution, sender: number, round: number): boolean {
  return pattern.everybody.some((all, w) => pattern.sent(sender, round, w) !== all);
}

/** The failures of a round: each lossy sender, whether it crashes, and its receivers. */
function lossesIn(pattern: PackedExecution, round: number, lossy: readonly number[]): number[] {
  const losses: number[] = [];
  for (const p of lossy) {
    losses.push(p, pattern.computes(p, round) ? 0 : 1);
    for (let w = 0; w < pattern.everybody.length; w++) losses.push(pattern.sent(p, round, w));
  }
  return losses;
}

function hearAlike(
  pattern: PackedExecution,
  p: number,
  q: number,
  senders: readonly number[],
  round: number,
): boolean {
  for (const from of senders)
    if (pattern.reaches(from, p, round) !== pattern.reaches(from, q, round)) return false;
  return true;
}
