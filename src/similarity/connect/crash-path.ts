import type { Crash, Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { allowsAnyCrashes, failuresName } from '../../model/failures/adversary.js';
import { faultyIn, upToRound } from '../../model/failures/omissions.js';
import type { Chain } from '../chain/chain.js';
import { linkTo } from '../chain/changes-between.js';
import {
  type Change,
  crashChange,
  type Derivation,
  effect,
  type Lemma,
  type Link,
  lemmaOf,
  length,
  netChanges,
  reverse,
  stepActionOf,
  totalLength,
} from '../chain/derivation.js';
import { named, type StepAction } from '../chain/step-action.js';
import { titled } from '../chain/step-titles.js';
import { TextbookLemmas } from '../generate/crash-chain.js';
import { onePerRound } from '../generate/one-per-round.js';
import { criticalRound, normalForm, silent } from './critical-round.js';

/*
 * Builds the chain between two connected executions from the textbook's lemmas. As in the textbook,
 * an input or a message changes only while the process that notices is silent from the next round
 * on. The textbook starts and ends each such change without later crashes. Here, the first change
 * starts from the later crashes of one execution, and the last one ends at those of the other. So
 * nothing is undone only to be done again, and the path between two executions of the textbook
 * chain is no longer than that stretch of it.
 *
 * For example, with n=3 and f=1, the path from `000 p0@1` to `110 p1@1` has 6 links:
 *
 *   000 p0@1 ~ 100 p0@1        p0 is silent already, so its input changes at once
 *   ~ 100 p0@1-p2 ~ 100        p0 is restored
 *   ~ 100 p1@1-p2 ~ 100 p1@1   p1 is silenced
 *   ~ 110 p1@1                 its input changes, and it stays silent
 *
 * Going through the failure-free executions 000 and 110 would take 14 links.
 */

/** The crashes that are still to be matched, in the order of `normalForm`. */
type Crashes = readonly Crash[];

/** The crashes before and after a part of the path, among the processes that are `alive`. */
interface Ends {
  readonly before: Crashes;
  readonly after: Crashes;
  readonly alive: readonly number[];
}

/** Changes in one round, of which process `noticers[i]` notices the i-th. Inputs are round 0. */
interface Sweep {
  readonly action: StepAction;
  readonly round: number;
  readonly noticers: readonly number[];
  /** The net effect of the changes from `from` up to, but excluding, `to`. */
  readonly changes: (from: number, to: number) => readonly Change[];
}

/**
 * The paths with up to n−2 crashes and no other failures, if the model allows all of those, or
 * allows them in another `spelling`.
 */
export function crashPathsIn(model: Model): CrashPaths | undefined {
  const { n, f, rounds, values = 2 } = model;
  const crashModel = { n, f: Math.min(f, n - 2), rounds, values };
  if (n < 2) return undefined;
  if (failuresName(model) === 'one-per-round') return new CrashPaths(crashModel, onePerRound);
  return allowsAnyCrashes(model) ? new CrashPaths(crashModel) : undefined;
}

/** The paths of one model, which share the lengths of their lemmas. It needs n ≥ f+2. */
export class CrashPaths {
  readonly #textbook: TextbookLemmas;

  /** @param spelling what a chain needs as its `spelling` if it contains these paths */
  constructor(
    readonly model: Model,
    readonly spelling?: Chain['spelling'],
  ) {
    this.#textbook = new TextbookLemmas(model.n, model.rounds);
  }

  /** The parts of a chain between two executions that have no `separation`. */
  between(from: Execution, to: Execution): readonly Derivation[] {
    const [a, b] = [normalForm(this.model, from), normalForm(this.model, to)];
    const round = criticalRound(this.model, b);
    const later = ({ crashes }: Execution): Crashes => crashes.filter((it) => it.round > round);
    const settled = upToRound(b, round);
    // The survivors of the critical round know the same in both, so one link replaces its past.
    const start = round < 0 ? a : { inputs: b.inputs, crashes: [...settled.crashes, ...later(a)] };
    const ends = { before: later(a), after: later(b), alive: correctIn(settled) };
    return [
      ...unnoticed(from, start, correctIn(from)[0]!),
      ...this.#flipInputs(start, b, ends),
      ...unnoticed(b, to, correctIn(to)[0]!),
    ];
  }

  #flipInputs(from: Execution, to: Execution, ends: Ends): readonly Derivation[] {
    const differing = ends.alive.filter((p) => from.inputs[p] !== to.inputs[p]);
    if (differing.length === 0) return this.#replace(ends);
    const flip = (p: number): Change => ({
      kind: 'input',
      process: p,
      from: from.inputs[p]!,
      to: to.inputs[p]!,
    });
    return this.#shortest(differing, ends, (noticers) => ({
      action: named(() => 'change the inputs'),
      round: 0,
      noticers,
      changes: (i, j) => noticers.slice(i, j).map(flip),
    }));
  }

  /** Replaces the crashes `before` with the crashes `after`. */
  #replace({ before, after, alive }: Ends): readonly Derivation[] {
    if (before.length + after.length === 0) return [];
    const shared = earliest(before).find((p) => earliest(after).includes(p));
    if (shared === undefined && before.length > 0 && after.length > 0)
      return [
        ...this.#replace({ before, after: [], alive }),
        ...this.#replace({ before: [], after, alive }),
      ];
    const p = shared ?? (before[0] ?? after[0])!.process;
    const [from, to] = [before, after].map((crashes) => crashes.find((it) => it.process === p));
    if (to === undefined || (from !== undefined && from.round < to.round))
      return this.#replace({ before: after, after: before, alive }).map(reverse).reverse();
    const others = {
      before: before.filter((it) => it !== from),
      after: after.filter((it) => it !== to),
      alive: alive.filter((q) => q !== p),
    };
    if (from !== undefined) return this.#moveCrash(from, to, others);
    if (to.reaches.length === 0 && after.length === 1)
      return [this.#textbook.silence(p, to.round, alive)];
    const next = to.round + 1;
    const silencing = this.#replace({ before, after: this.#hiding(p, next), alive });
    return [...silencing, ...this.#moveCrash(silent(p, next), to, others)];
  }

  /** Moves a crash to the same or an earlier round, one message at a time. */
  #moveCrash(from: Crash, to: Crash, ends: Ends): readonly Derivation[] {
    const { process } = from;
    const { alive } = ends;
    if (from.round === to.round && String(from.reaches) === String(to.reaches))
      return this.#replace(ends);
    const isOver = from.reaches.length === 0 && from.round > to.round;
    const latest = isOver ? from.round - 1 : from.round;
    const rounds = Array.from({ length: latest - to.round + 1 }, (_, i) => latest - i);
    return rounds.flatMap((round) => {
      const [start, end] = [
        round === from.round ? from : { process, round, reaches: alive },
        round === to.round ? to : silent(process, round),
      ];
      const before = round === latest ? ends.before : [];
      return this.#messages(start, end, {
        before,
        after: round === to.round ? ends.after : [],
        alive,
      });
    });
  }

  /** Changes the messages in which two crashes of the same process and round differ. */
  #messages(from: Crash, to: Crash, ends: Ends): readonly Derivation[] {
    const { process, round } = from;
    const [reached, wanted] = [new Set(from.reaches), new Set(to.reaches)];
    const differing = ends.alive.filter((q) => reached.has(q) !== wanted.has(q)).reverse();
    const crashAfter = (receivers: readonly number[]): Crash | undefined => {
      const changed = new Set(receivers);
      const reaches = ends.alive.filter((q) => reached.has(q) !== changed.has(q));
      const reachesAll = reaches.length === ends.alive.length;
      return reachesAll ? this.#hiding(process, round + 1)[0] : { process, round, reaches };
    };
    return this.#shortest(differing, ends, (noticers) => ({
      action: { kind: 'changes', changes: [crashChange(process, from, to)] },
      round,
      noticers,
      changes: (i, j) => {
        const [before, after] = [i, j].map((count) => crashAfter(noticers.slice(0, count)));
        return [crashChange(process, before, after, j === i + 1 ? noticers[i] : undefined)];
      },
    }));
  }

  /** Makes some changes in the order that takes the fewest links. */
  #shortest(
    noticers: readonly number[],
    ends: Ends,
    sweepIn: (order: readonly number[]) => Sweep,
  ): readonly Derivation[] {
    const paths = goodOrders(noticers, ends).map((order) => this.#sweep(sweepIn(order), ends));
    return paths.reduce((best, path) => (totalLength(path) < totalLength(best) ? path : best));
  }

  /** Makes a sweep's changes. Crashes that do not help with them are handled before or after it. */
  #sweep(sweep: Sweep, { before, after, alive }: Ends): readonly Derivation[] {
    const helps = (crashes: Crashes, end: number): boolean =>
      sweep.round < this.model.rounds && earliest(crashes).includes(sweep.noticers.at(end)!);
    const inner = {
      before: helps(before, 0) ? before : [],
      after: helps(after, -1) ? after : [],
      alive,
    };
    return [
      ...(inner.before === before ? [] : this.#replace({ before, after: [], alive })),
      sweep.noticers.length === 1 ? this.#change(sweep, 0, inner) : this.#changes(sweep, inner),
      ...(inner.after === after ? [] : this.#replace({ before: [], after, alive })),
    ];
  }

  /** Two or more changes. Those in the middle are equally long, and are built on demand. */
  #changes(sweep: Sweep, ends: Ends): Lemma {
    const last = sweep.noticers.length - 1;
    const plain = (i: number): Derivation =>
      this.#change(sweep, i, { ...ends, before: [], after: [] });
    const opening = this.#change(sweep, 0, { ...ends, after: [] });
    const closing = this.#change(sweep, last, { ...ends, before: [] });
    const at = (i: number): Derivation => (i === 0 ? opening : i === last ? closing : plain(i));
    const middle = length(plain(0));
    const links = (i: number): bigint => (i === 0 || i === last ? length(at(i)) : middle);
    return {
      kind: 'lemma',
      ...titled(sweep.action),
      length: length(opening) + BigInt(last - 1) * middle + length(closing),
      effect: netChanges([...effect(opening), ...sweep.changes(1, last), ...effect(closing)]),
      parts: () => ({ length: last + 1, at, links }),
    };
  }

  /** Silences the process that would notice change `i`, makes the change, and moves on. */
  #change({ round, noticers, changes }: Sweep, i: number, ends: Ends): Derivation {
    const witness = ends.alive.find((q) => q !== noticers[i])!;
    const link: Link = { kind: 'link', changes: changes(i, i + 1), witness };
    const hiding = this.#hiding(noticers[i]!, round + 1);
    const parts = [
      ...this.#replace({ ...ends, after: hiding }),
      link,
      ...this.#replace({ ...ends, before: hiding }),
    ];
    return parts.length === 1 ? link : lemmaOf(stepActionOf(link), parts);
  }

  /** The crash that silences p from `round` on. None is needed after the last round. */
  #hiding(p: number, round: number): Crashes {
    return round > this.model.rounds ? [] : [silent(p, round)];
  }
}

/** The processes whose crash can be taken as the first. Silent ones of a round can be swapped. */
function earliest(crashes: Crashes): readonly number[] {
  return crashes
    .filter((it, i) => i === 0 || (it.round === crashes[0]!.round && it.reaches.length === 0))
    .map((it) => it.process);
}

/**
 * The orders that start with a process that has crashed already, and end with one that must crash
 * anyway. There are two if one process could do either. That happens at most once on a path,
 * because every later step has crashes at only one of its ends.
 */
function goodOrders(noticers: readonly number[], ends: Ends): readonly (readonly number[])[] {
  const candidates = (crashes: Crashes): readonly number[] =>
    earliest(crashes).filter((p) => noticers.includes(p));
  const [starters, finishers] = [candidates(ends.before), candidates(ends.after)];
  const order = (first: number | undefined, last: number | undefined): readonly number[] => {
    const rank = (p: number): number => Number(p === last) - Number(p === first);
    return noticers.toSorted((p, q) => rank(p) - rank(q));
  };
  const shared = starters.find((p) => finishers.includes(p));
  if (shared === undefined) return [order(starters[0], finishers[0])];
  const [first, last] = [starters, finishers].map((it) => it.find((p) => p !== shared));
  return [order(shared, last), order(first, shared)];
}

/** The link between two executions that no correct process can distinguish, if they differ. */
function unnoticed(from: Execution, execution: Execution, witness: number): readonly Link[] {
  const link = linkTo({ execution, witness }, from);
  return link.changes.length === 0 ? [] : [link];
}

function correctIn(execution: Execution): readonly number[] {
  const faulty = faultyIn(execution);
  return [...execution.inputs.keys()].filter((p) => !faulty.has(p));
}
