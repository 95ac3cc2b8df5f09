import type { Model } from '../../../../../kernel/model/model.js';
import type { PackedExecution } from '../../../../../kernel/model/packed-execution.js';
import { has } from '../../../../../kernel/model/process-set.js';
import { LimitReached } from '../../../../../support/work.js';
import type { Algorithm } from '../../../algorithm/algorithm.js';
import { isSameList } from '../../../algorithm/message.js';
import { Misbehaviour } from '../../../algorithm/misbehaviour.js';
import type { Outcome } from '../../../algorithm/outcome.js';
import { adversaryOf } from '../../adversary/adversaries.js';
import { languageOf } from '../../runtime/language.js';
import type { Recorder } from '../../runtime/recorder.js';
import { isDeterministic, whyUnmerged } from '../../runtime/side-effects.js';
import type { DecisionRunner, Simulator } from '../../runtime/simulator/simulator.js';
import { WorkMeter } from '../../runtime/work-meter.js';
import { Opaque } from '../values/kind.js';
import { Values } from '../values/values.js';
import { NotAnonymous } from './inbox-entries.js';
import { unpackDecision } from './packed-decision.js';
import { StateTables } from './state-tables.js';
import type { Outbox } from './step-tables.js';

/** With fewer processes, calling the algorithm is about as fast as using tables. */
const MIN_PROCESSES = 16;

/** A state or message with more parts takes longer to compare than to compute. */
const MAX_PARTS = 256;

/** Tables with more cells are discarded and rebuilt. */
const MAX_CELLS = 1 << 23;

/** Filling in a table entry (an answer) costs about as much as this many calls to the algorithm. */
const COST_OF_ANSWER = 32;

/** Tables start empty, so they get this many executions to warm up before they must save time. */
const WARM_UP_EXECUTIONS = 8;

/** The local state of a process that takes no more steps. */
const STOPPED = -1;

/** The reasons to give up on tables. */
const EXPECTED_ERRORS = [Misbehaviour, NotAnonymous, Opaque, LimitReached];

/** A new simulator that looks up steps in tables, if that is sound and saves time. */
export function withTables(simulator: Simulator): Simulator {
  const { algorithm, model, recorder, effects } = simulator;
  const isWorthwhile = model.n >= MIN_PROCESSES && languageOf(algorithm).states !== 'histories';
  const isSound = !adversaryOf(model).forging && isDeterministic(effects) && !whyUnmerged(effects);
  return isWorthwhile && isSound
    ? simulator.withRunner(new TableRunner(algorithm, model, recorder))
    : simulator.of(algorithm);
}

/** A round of the previous execution. Bisecting and shrinking change few rounds at a time. */
interface CachedRound {
  readonly before: readonly number[];
  /** See `lossesIn`. */
  readonly losses: readonly number[];
  readonly after: readonly number[];
}

/**
 * Runs single executions on step tables, which cache the algorithm's steps (`step-tables.ts`).
 * Processes with equal states and equal inboxes share one result, both within and across
 * executions. `Values` determines which states are equal, and `StateTables` checks that no result
 * depends on a process's number.
 */
export class TableRunner implements DecisionRunner {
  #tables: StateTables;
  /** The number of process steps served from the current tables. */
  #steps = 0;
  #rounds: CachedRound[] = [];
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
    if (this.#tables.answers * n > MAX_CELLS) this.#tables = this.#newTables();
    const tables = this.#tables;
    try {
      let locals: readonly number[] = pattern.inputs.map((input, p) => tables.begin(p, input));
      // A crashed process becomes `STOPPED`, so its decision is read from the state saved here.
      const beforeCrash = [...locals];
      const failing = failingByRound(pattern);
      for (let round = 1; round <= rounds; round++) {
        this.recorder.noteStep();
        const lossy = failing[round]!;
        for (const p of lossy) beforeCrash[p] = locals[p]!;
        locals = this.#round(pattern, round, lossy, locals);
      }
      return locals.map((it, p) =>
        unpackDecision(tables.decisionOf(it === STOPPED ? beforeCrash[p]! : it)),
      );
    } catch (error) {
      // If the algorithm misbehaved, a rerun without tables locates the fault.
      if (EXPECTED_ERRORS.some((it) => error instanceof it)) return undefined;
      throw error;
    }
  }

  #newTables(): StateTables {
    this.#steps = 0;
    this.#rounds = [];
    const { algorithm, model, recorder } = this;
    const context = {
      algorithm,
      model,
      recorder,
      values: new Values(MAX_PARTS),
      meter: new WorkMeter(),
      isDeterministic: true,
    };
    return new StateTables(context, { anonymous: 'given-order' });
  }

  /** The local states after the round. `lossy` lists the senders that crash or lose messages. */
  #round(
    pattern: PackedExecution,
    round: number,
    lossy: readonly number[],
    before: readonly number[],
  ) {
    const losses = lossesIn(pattern, round, lossy);
    const cached = this.#rounds[round];
    const isCached =
      cached && isSameList(cached.losses, losses) && isSameList(cached.before, before);
    const after = isCached ? cached.after : this.#step(pattern, round, lossy, before);
    this.#rounds[round] = { before, losses, after };
    this.#steps += before.length;
    return after;
  }

  /**
   * Computes a round that is not cached. A process reuses the result of the previous running one if
   * they are twins: they have equal states, neither is lossy, and they hear the same senders.
   */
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
    let previous = -1;
    for (let p = 0, nextLossy = 0; p < before.length; p++) {
      if (before[p] === STOPPED) continue;
      const isLossy = nextLossy < lossy.length && lossy[nextLossy] === p;
      if (isLossy) nextLossy++;
      const isTwin = !isLossy && previous >= 0 && before[p] === before[previous];
      if (!pattern.computes(p, round)) after[p] = STOPPED;
      else if (isTwin && haveSameSenders(pattern, p, previous, lossy, round))
        after[p] = after[previous]!;
      else {
        const inbox = this.#inboxOf(p, pattern, round, outboxes);
        after[p] = tables.receive(tables.afterSending(outboxes[p]!), round, inbox, p);
      }
      previous = isLossy ? -1 : p;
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

  /**
   * Each process's outbox, or `STOPPED`. Neighbours with equal states share one lookup.
   * @throws LimitReached if filling the tables has cost more than they save
   */
  #send(round: number, locals: readonly number[]): readonly Outbox[] {
    const { n, rounds } = this.model;
    const affordable = WARM_UP_EXECUTIONS * n * rounds + this.#steps / COST_OF_ANSWER;
    const outboxes = locals.slice();
    for (let q = 0, local = STOPPED, outbox = 0; q < n; q++) {
      if (locals[q] === STOPPED) continue;
      if (locals[q] !== local) {
        if (this.#tables.answers > affordable) throw new LimitReached('too few states are equal');
        local = locals[q]!;
        outbox = this.#tables.send(local, q, round);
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
    // The loop ends at p's crash round, or at the unused entry `rounds + 1` if p never crashes.
    let round = 1;
    for (; round <= rounds && pattern.computes(p, round); round++)
      if (omits && losesMessages(pattern, p, round)) failing[round]!.push(p);
    failing[round]!.push(p);
  }
  return failing;
}

function losesMessages(pattern: PackedExecution, sender: number, round: number): boolean {
  // Sets of processes are bit sets, and `w` is the index of a word.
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

function haveSameSenders(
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
