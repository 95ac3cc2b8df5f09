import type { Model } from '../../kernel/model/model.js';
import type { PackedExecution } from '../../kernel/model/packed-execution.js';
import { has } from '../../kernel/model/process-set.js';
import type { Algorithm } from './algorithm.js';
import { Behaviour, type Sent } from './exhaustive/behaviour.js';
import { unpackDecision } from './exhaustive/tally.js';
import type { Outcome } from './outcome.js';
import type { Recorder } from './recorder.js';

/** Among fewer processes the algorithm answers about as fast as its tables. */
export const FEWEST_PROCESSES = 16;

/** A state or message with more parts takes longer to compare than to compute. */
const MOST_PARTS = 256;

/** Tables with more cells are begun anew. */
const MOST_CELLS = 1 << 23;

/** Filling in an answer costs about as much as this many calls of the algorithm. */
const COST_OF_ANSWER = 32;

/** Tables begin empty: they may fill in the steps of this many executions before they must pay. */
const FREE_EXECUTIONS = 8;

/**
 * Runs single executions in the tables of the merged search. Processes with equal states and equal
 * inboxes share one answer of the algorithm, within an execution and across executions. `Values`
 * says which states are equal, and `Behaviour` checks that no answer depends on a process's number.
 */
export class TableRunner {
  #tables: Behaviour;
  /** Steps of processes that these tables have answered. */
  #steps = 0;
  readonly #inbox: Int32Array;

  constructor(
    readonly algorithm: Algorithm,
    readonly model: Model,
    readonly recorder: Recorder,
  ) {
    this.#tables = this.#newTables();
    this.#inbox = new Int32Array(model.n);
  }

  /** Undefined if tables are not sound for this algorithm, or save no time. */
  run(pattern: PackedExecution): Outcome['decisions'] | undefined {
    const { n, rounds } = this.model;
    if (this.#tables.answers * n > MOST_CELLS) this.#tables = this.#newTables();
    const tables = this.#tables;
    try {
      const standings = pattern.inputs.map((input, p) => tables.begin(p, input));
      let running = [...standings.keys()];
      for (let round = 1; round <= rounds; round++) {
        this.recorder.noteStep();
        this.#step(pattern, round, running, standings);
        running = running.filter((p) => pattern.computes(p, round));
      }
      if (!tables.values.isModuleUnchanged) return undefined;
      return standings.map((it) => unpackDecision(tables.decisionOf(it)));
    } catch {
      // If the algorithm is at fault, a run without tables says where.
      return undefined;
    }
  }

  #newTables(): Behaviour {
    this.#steps = 0;
    const options = { keepsOrder: true, mostParts: MOST_PARTS };
    return new Behaviour(this.algorithm, this.model, true, this.recorder, options);
  }

  /** Changes `standings` to those after the round. */
  #step(pattern: PackedExecution, round: number, senders: readonly number[], standings: number[]) {
    const sent = this.#send(round, senders, standings);
    const isLossy = senders.map((q) => losesMessages(pattern, q, round));
    const lossy = senders.filter((_, i) => isLossy[i]);
    for (let i = 0; i < senders.length; i++) {
      const p = senders[i]!;
      if (!pattern.computes(p, round)) continue;
      // Neighbours that send each other the same message find it at the same place.
      const isTwin = i > 0 && sent[i] === sent[i - 1] && !isLossy[i] && !isLossy[i - 1];
      if (isTwin && hearAlike(pattern, p, senders[i - 1]!, lossy, round)) {
        standings[p] = standings[senders[i - 1]!]!;
        continue;
      }
      const inbox = this.#inbox.fill(0);
      for (let k = 0, size = 0; k < senders.length; k++)
        if (k !== i && (!isLossy[k] || pattern.reaches(senders[k]!, p, round)))
          inbox[size++] = sent[k]!.messages[p]!;
      standings[p] = this.#tables.receive(sent[i]!.standing, round, inbox, p);
    }
    this.#steps += senders.length;
  }

  #send(round: number, senders: readonly number[], standings: readonly number[]): readonly Sent[] {
    const { n, rounds } = this.model;
    const affordable = FREE_EXECUTIONS * n * rounds + this.#steps / COST_OF_ANSWER;
    let last: Sent;
    return senders.map((q, i) => {
      if (i > 0 && standings[q] === standings[senders[i - 1]!]) return last;
      if (this.#tables.answers > affordable) throw new RangeError('too few states are equal');
      last = this.#tables.send(standings[q]!, q, round);
      return last;
    });
  }
}

function losesMessages(pattern: PackedExecution, sender: number, round: number): boolean {
  const { everybody, omitted } = pattern;
  if (!has(omitted, sender)) return !pattern.computes(sender, round);
  for (let w = 0; w < everybody.length; w++)
    if (pattern.sent(sender, round, w) !== everybody[w]) return true;
  return false;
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
