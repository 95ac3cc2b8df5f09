import { executionKey } from '../../../model/notation/same-execution.js';
import { addToGroup, groupBy } from '../../../support/collections/groups.js';
import { list } from '../../../support/text/list.js';
import type { Part } from './assignment.js';
import { type Grade, leaveOpen } from './grade.js';
import { fittingAnswers, type GradeAgainst, isForOtherSheet } from './other-sheet.js';

/** Whether an answer to a worksheet is about other executions than its exercise. */
export function missesExercise(grade: Grade): boolean {
  return isSheetAnswer(grade) && isForOtherSheet(grade);
}

function isSheetAnswer({ part, file }: Grade): boolean {
  return part?.isOnSheet === true && file !== undefined;
}

/** A student's grades, and the variant (from 1) that explains most of the answers, if any. */
interface ReviewedGrades {
  readonly grades: readonly Grade[];
  readonly fittingVariant?: number;
}

/** How many variants are graded in full for one student. Several may start alike. */
const MAX_CANDIDATES = 3;

/** How many variants are tried for single answers, which narrow the choice down much less. */
const MAX_SINGLE_CANDIDATES = 8;

/**
 * Finds the variant that a student has answered in place of their own. Grading against each variant
 * would take quadratic time in a class, so candidates are looked up by how their exercises start.
 */
export class VariantFinder {
  /** The indices of the variants, by a part's name and its first execution or its form's code. */
  readonly #byOpening = new Map<string, number[]>();

  constructor(readonly variants: readonly (readonly Part[])[]) {
    for (const [index, parts] of variants.entries())
      for (const part of parts.filter(({ isOnSheet }) => isOnSheet))
        for (const opening of new Set(openingsOf(part)))
          addToGroup(this.#byOpening, `${part.name} ${opening}`, index);
  }

  /** Leaves each answer to another worksheet open, and names the variant that it fits. */
  async review(grades: readonly Grade[], gradeAgainst: GradeAgainst): Promise<ReviewedGrades> {
    const misses = grades.filter(missesExercise).length;
    if (misses === 0) return { grades };

    // Two exercises can start alike, so one that seems to be the student's own may not be.
    const isDoubtful = misses > 1 ? isSheetAnswer : missesExercise;
    const reviewed = (grade: Grade): Grade =>
      isDoubtful(grade) ? withCreditProposed(grade) : grade;
    const half = grades.filter(isSheetAnswer).length / 2;
    const openings = grades.filter(({ opening }) => opening).length;
    for (const index of this.#candidates(grades, openings / 2).slice(0, MAX_CANDIDATES)) {
      const fitting = await fittingAnswers(grades, this.#exercisesOf(index), gradeAgainst);
      if (fitting.length <= half) continue;

      const fittingVariant = index + 1;
      const review = (grade: Grade): Grade =>
        fitting.includes(grade) ? answerToVariants(grade, [fittingVariant]) : reviewed(grade);
      return { grades: grades.map(review), fittingVariant };
    }

    const solved = await this.#solvedVariants(grades.filter(missesExercise), gradeAgainst);
    const reviewSingle = (grade: Grade): Grade => {
      const solvedVariants = solved.get(grade);
      return solvedVariants
        ? { ...answerToVariants(grade, solvedVariants), solvedVariants }
        : reviewed(grade);
    };
    return { grades: grades.map(reviewSingle) };
  }

  /**
   * Finds the variants (from 1) in which each answer is right. A single answer can start like
   * another variant's exercise by a slip, so it is not enough that it fits better.
   */
  async #solvedVariants(
    misses: readonly Grade[],
    gradeAgainst: GradeAgainst,
  ): Promise<ReadonlyMap<Grade, readonly number[]>> {
    const solved = new Map<Grade, number[]>();
    for (const index of this.#candidates(misses, 0).slice(0, MAX_SINGLE_CANDIDATES)) {
      const others = await gradeAgainst(this.#exercisesOf(index));
      for (const miss of misses) {
        const other = others.find(({ part }) => part?.name === miss.part?.name);
        if (other?.status === 'right') addToGroup(solved, miss, index + 1);
      }
    }
    return solved;
  }

  #exercisesOf(index: number): readonly Part[] {
    return this.variants[index]?.filter(({ isOnSheet }) => isOnSheet) ?? [];
  }

  /** The variants that start like more than `threshold` answers that miss, the best one first. */
  #candidates(grades: readonly Grade[], threshold: number): readonly number[] {
    const keys = grades.flatMap(({ part, opening }) => (opening ? `${part?.name} ${opening}` : []));
    const votes = keys.flatMap((key) => this.#byOpening.get(key) ?? []);
    return [...groupBy(votes, (index) => index)]
      .filter(([, { length }]) => length > threshold)
      .sort(([, a], [, b]) => b.length - a.length)
      .map(([index]) => index);
  }
}

function openingsOf(part: Part): readonly string[] {
  if (part.kind === 'form') return part.codes;
  const { from, model } = part.kind === 'chain' ? part.requirements : {};
  return from && model?.rounds !== undefined ? [executionKey(from, model.rounds)] : [];
}

/** Leaves a wrong answer open. Its partial credit becomes a proposal. */
export function withCreditProposed(grade: Grade): Grade {
  if (grade.status !== 'wrong') return grade;
  return {
    ...grade,
    status: 'open',
    proposedShare: (grade.part?.isPartial && grade.share) || undefined,
  };
}

/** Returns "variant 2", or "variants 2 and 5". */
export function variantNames(variants: readonly number[]): string {
  return `${variants.length > 1 ? 'variants' : 'variant'} ${list(variants.map(String))}`;
}

function answerToVariants(grade: Grade, variants: readonly number[]): Grade {
  // Students read this message, so it does not say who has that variant.
  const message = `the answer fits ${variantNames(variants)} of this worksheet`;
  return leaveOpen(grade, { code: 'submission.other-sheet', message });
}
