import type { Execution, Model } from '../../kernel/index.js';
import { formatExecution } from '../../model/notation/notation.js';
import { canonical } from '../../model/notation/same-execution.js';
import { stepsFrom } from '../../similarity/chain/chain.js';
import { changesBetween } from '../../similarity/chain/changes-between.js';
import { type Link, stepActionOf } from '../../similarity/chain/derivation.js';
import type { Work } from '../../support/work.js';
import { groupSteps } from '../levels/group-steps.js';
import { ProofLevel } from '../levels/level.js';
import { contradictionAt } from '../levels/level-words.js';
import { loopsIn, MethodCheck, type Turn } from './loops.js';
import { Irregular, type PlanSegment, wholeSegment } from './segments.js';

/*
 * The plan of a proof has one step for each kind of ≈, innermost first, with repetitions folded.
 * It is derived from the links alone. The one-page figure, the tour and the terminal explorer take
 * their steps and numbers from it.
 */

export interface Plan {
  /** The chain with its author's lemmas, which may be divided differently from the steps. */
  readonly whole: ProofLevel;
  /** The last one is the whole chain. */
  readonly steps: readonly PlanStep[];
  /** The ≈ that has exactly these links, and the step that it follows, if there are both. */
  readonly instanceAt: (span: Pick<ProofLevel, 'from' | 'to'>) => StepInstance | undefined;
}

interface StepInstance {
  readonly step: PlanStep;
  readonly segment: PlanSegment;
}

export interface PlanStep {
  /** Counts from 1. */
  readonly number: number;
  /** The first ≈ of this kind in the chain. */
  readonly segment: PlanSegment;
  /** The step with which that ≈ starts. The signs leave it out, and go on from its end. */
  readonly continues: PlanStep | undefined;
  readonly signs: readonly PlanSign[];
}

/** A link or a ≈ in the row of a step, from the start of `first` to the end of `last`. */
export interface PlanSign {
  readonly first: ProofLevel;
  readonly last: ProofLevel;
  /** Empty if the same messages arrive at both ends. */
  readonly segments: readonly PlanSegment[];
  /** The earlier step that its only segment has been checked to follow. */
  readonly cites?: PlanStep | undefined;
  /** The turn before it, if each of its turns has been checked to follow that one. */
  readonly repeats?: Turn | undefined;
}

/** Whether a model's executions fit the rows of a page. */
export function fitsPlan({ n, rounds }: Model): boolean {
  return n <= 10 && rounds <= 6;
}

/** A longer chain is divided as its lemmas are, because its links are too many to regroup. */
export const MAX_REGROUPED = 5000n;

interface Limits {
  readonly signsPerStep: number;
  readonly stepsPerRound: number;
  readonly keepsCompounds: boolean;
}

const SIMPLE: Limits = { signsPerStep: 8, stepsPerRound: 2, keepsCompounds: false };
const COMPOUND: Limits = { signsPerStep: 8, stepsPerRound: 3, keepsCompounds: true };
const WIDE: Limits = { ...COMPOUND, signsPerStep: 14 };

/** The plan of a valid chain. Undefined unless it proves the bound, and is regular enough. */
export function* planOf(whole: ProofLevel): Work<Plan | undefined> {
  if (!fitsPlan(whole.chain.model) || whole.isLink || !contradictionAt(whole, {})) return undefined;
  // Regrouping the generated textbook chain would only find the same lemmas again.
  const isGenerated = stepActionOf(whole.descend([0, 0]).derivation).kind === 'silence';
  const canRegroup = whole.links <= MAX_REGROUPED && !isGenerated;
  yield 0;
  const neutral = canRegroup ? regrouped(whole) : undefined;
  // Steps about one sender are the easiest to read. Failing those, the author's lemmas come first.
  const attempts = [
    [neutral, SIMPLE],
    [whole, SIMPLE],
    [whole, COMPOUND],
    [neutral, COMPOUND],
    [whole, WIDE],
  ] as const;

  for (const [divided, limits] of attempts) {
    const plan = divided && (yield* new Planner(whole, limits).plan(divided));
    if (plan) return plan;
  }
  return undefined;
}

/** The same links in levels that do not depend on how the chain was written. */
function regrouped({ chain }: ProofLevel): ProofLevel {
  const steps = [...stepsFrom({ ...chain, name: () => '' })];
  const { model } = chain;
  const plain = steps.map((it) => canonical(it.execution, model.rounds));
  const links = steps.slice(1).map(
    ({ witness }, i): Link => ({
      kind: 'link',
      changes: changesBetween(plain[i]!, plain[i + 1]!),
      witness: witness!,
    }),
  );
  const written = new Map(plain.map((it, i) => [formatExecution(it), steps[i]!.execution]));
  return new ProofLevel({
    model,
    start: plain[0]!,
    derivation: groupSteps(plain[0]!, links, hidingFailures),
    spelling: (execution) => written.get(formatExecution(execution)) ?? execution,
  });
}

/** Counts the failures that can hide a change in this round: crashes, and later omissions. */
function hidingFailures({ crashes, omissions = [] }: Execution, round: number): number {
  return crashes.length + omissions.filter((it) => it.round > round).length;
}

class Planner {
  readonly #steps: PlanStep[] = [];
  readonly #check = new MethodCheck();

  constructor(
    readonly whole: ProofLevel,
    readonly limits: Limits,
  ) {}

  *plan(divided: ProofLevel): Work<Plan | undefined> {
    try {
      const last = yield* this.#addStep(wholeSegment(divided, this.limits.keepsCompounds));
      return {
        whole: this.whole,
        steps: this.#steps,
        instanceAt: (span) => unlessIrregular(() => this.#instanceIn(last.segment, span)),
      };
    } catch (error) {
      if (error instanceof Irregular) return undefined;
      throw error;
    }
  }

  #instanceIn(
    parent: PlanSegment,
    span: Pick<ProofLevel, 'from' | 'to'>,
  ): StepInstance | undefined {
    const segment = parent
      .parts()
      .find(({ level }) => level.from <= span.from && span.to <= level.to);
    if (segment === undefined) return undefined;
    if (segment.level.links > span.to - span.from) return this.#instanceIn(segment, span);
    const step = this.#stepFor(segment);
    return step && { step, segment };
  }

  #stepFor(segment: PlanSegment): PlanStep | undefined {
    return this.#steps.find((step) => this.#check.follows(step.segment, segment));
  }

  /** Adds the step for a ≈, after those that it cites. */
  *#addStep(segment: PlanSegment): Work<PlanStep> {
    const all = withIdleLinks(yield* this.#folded(segment.parts(), segment), segment.level);
    const { cites, segments } = all[0]!;
    const isSameSubject = !segment.level.parent || segments[0]?.process === segment.process;
    const continues =
      all.length > 1 && isSameSubject && cites?.segment === segments[0] ? cites : undefined;
    const signs = all.slice(continues ? 1 : 0);
    const step = { number: this.#steps.length + 1, segment, continues, signs };
    const { signsPerStep, stepsPerRound } = this.limits;
    if (
      signs.length > signsPerStep ||
      step.number > stepsPerRound * this.whole.chain.model.rounds + 1
    )
      throw new Irregular();
    this.#steps.push(step);
    return step;
  }

  /** Keeps the first turn of each loop, and joins the other turns into one sign. */
  *#folded(segments: readonly PlanSegment[], parent: PlanSegment): Work<readonly PlanSign[]> {
    const [input, another] = segments.filter((it) => it.kind === 'input');
    const subject = input && !another ? input : parent;
    const signs: PlanSign[] = [];
    for (const loop of loopsIn(segments, subject.process)) {
      const [first] = loop;
      const shown = first.length > 1 ? 1 : this.#shownTurns(loop.length, parent);
      if (first.length > 1) {
        signs.push(...(yield* this.#folded(first, parent)));
      } else {
        for (const segment of loop.slice(0, shown).flat()) signs.push(yield* this.#cited(segment));
      }

      const rest = loop.slice(shown);
      if (rest.length > 0) signs.push(yield* this.#joined(first, rest));
    }
    return signs;
  }

  /** One sign for the later turns of a loop, which says whether they repeat the first turn. */
  *#joined(first: Turn, rest: readonly Turn[]): Work<PlanSign> {
    const sign = signOf(rest.flat());
    for (const turn of rest) {
      yield 0;
      if (!this.#check.repeats(first, turn)) return { ...sign, repeats: undefined };
    }
    this.#check.fold(first, rest);
    return { ...sign, repeats: first };
  }

  /**
   * Returns the number of turns to draw. A loop of single segments fills its row if it has one to
   * itself.
   */
  #shownTurns(turns: number, parent: PlanSegment): number {
    const fullRow = this.whole.chain.model.rounds === 1 ? 5 : 4;
    const signs = turns === parent.parts().length ? fullRow : 2;
    return turns <= signs ? turns : signs - 1;
  }

  *#cited(segment: PlanSegment): Work<PlanSign> {
    yield 0;
    const cites = segment.level.isLink
      ? undefined
      : (this.#stepFor(segment) ?? (yield* this.#addStep(segment)));
    if (cites) this.#check.cite(segment, cites.segment);
    return { ...signOf([segment]), cites };
  }
}

function unlessIrregular<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof Irregular) return undefined;
    throw error;
  }
}

function signOf(segments: readonly PlanSegment[]): PlanSign {
  return { first: segments[0]!.level, last: segments.at(-1)!.level, segments };
}

/** Adds signs for the links that change no message, so that the row covers its whole level. */
function withIdleLinks(signs: readonly PlanSign[], level: ProofLevel): readonly PlanSign[] {
  const between = (from: bigint, to: bigint): readonly PlanSign[] =>
    from < to ? [{ first: level.link(from + 1n), last: level.link(to), segments: [] }] : [];
  return [
    ...signs.flatMap((sign, i) => [
      ...between(signs[i - 1]?.last.to ?? level.from, sign.first.from),
      sign,
    ]),
    ...between(signs.at(-1)?.last.to ?? level.from, level.to),
  ];
}
