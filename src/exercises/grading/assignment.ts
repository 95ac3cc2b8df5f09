import type { ChainDemands } from '../../lower-bound/chain/demands.js';
import type { Question } from '../exercise.js';
import type { SheetTexts } from '../texts/en.js';

/** What students must submit: one answer per part. */
export interface Assignment {
  readonly title: string;
  readonly parts: readonly Part[];
  readonly hints: FeedbackHints;
  readonly texts: SheetTexts;
  /** For a worksheet: the parts of each variant. They have the names and points of `parts`. */
  readonly variants?: readonly (readonly Part[])[];
  /** True if the worksheet may be from edition 1, which had no forms for short answers. */
  readonly mayBeOnPaper?: boolean;
  readonly warnings?: readonly string[];
}

export type Part = ChainTask | FormTask;

interface AnyPart {
  /** The file name without its extension, such as `answer1`. */
  readonly name: string;
  readonly points: number;
  /** True if each correct link or line earns its share of the points. */
  readonly isPartial?: boolean | undefined;
}

export interface ChainTask extends AnyPart {
  readonly demands: ChainDemands;
  /** True if the worksheet may be from edition 1, which did not require `demands.links`. */
  readonly mayLackMinimum?: boolean;
}

/** Short answers, one per line. */
export interface FormTask extends AnyPart {
  /** The exercise number, which starts each line. */
  readonly number: number;
  /** Printed on the form to identify the worksheet it belongs to. */
  readonly code: string;
  /** The number of the first process. */
  readonly first: number;
  readonly questions: readonly Question[];
  readonly texts: SheetTexts;
}

/**
 * How much students learn about an invalid chain: the reason, only the location, or only the
 * verdict. Syntax errors are always explained.
 */
export type FeedbackHints = (typeof FEEDBACK_HINTS)[number];

export const FEEDBACK_HINTS = ['all', 'few', 'none'] as const;
