import type { Drawable } from '../../draw/output/drawable.js';
import type { Plan } from '../../proof/plan/plan.js';
import type { Facts } from '../../report/answer.js';
import type { Arrangement } from '../../report/figure-content/compose-excerpt.js';
import type { DrawnStatements } from '../../report/figure-content/table/statements-picture.js';
import type { Chain } from '../../similarity/chain/chain.js';
import type { Excerpt } from '../../similarity/chain/excerpt.js';
import { type CommandError, usageError } from '../framework/command-error.js';
import type {
  Annotations,
  ComputedSubject,
  ExcerptSubject,
  FaultySubject,
  FileSubject,
  GeneralSubject,
  ListSubject,
} from './subjects/subject.js';

/** The figure that `chooseFigure` has chosen, with everything needed to compose it. */
export type ChosenFigure = (
  | ChosenTable
  | ChosenSummary
  | ChosenOutline
  | { readonly kind: 'ends' | 'animation'; readonly subject: ExcerptSubject }
  | { readonly kind: 'levels'; readonly subject: ComputedSubject }
  | { readonly kind: 'detour'; readonly subject: ListSubject }
  | { readonly kind: 'general' | 'induction'; readonly subject: GeneralSubject }
  | { readonly kind: 'false-step'; readonly subject: FaultySubject }
) & {
  /** Explains a choice that the user did not ask for, and says how to see more. */
  readonly note?: string;
};

/** Consecutive executions: a single one, a pair to compare, or a row. */
export interface ChosenTable {
  readonly kind: 'table';
  readonly subject: ExcerptSubject;
  readonly arrangement: Arrangement;
  /** The only executions to draw. The facts still describe the whole subject. */
  readonly part?: Excerpt;
}

/** A long proof with its repetitions left out. */
export interface ChosenSummary {
  readonly kind: 'summary';
  readonly subject: ComputedSubject | FileSubject;
  readonly chain: Chain;
  readonly annotations: Annotations;
  /** Each kind of step once, or one instance of each statement in the file. */
  readonly content: { readonly plan: Plan } | { readonly statements: DrawnStatements };
}

/** The parts of a chain with their numbers of links. */
export interface ChosenOutline {
  readonly kind: 'outline';
  readonly subject: ComputedSubject | FileSubject;
  /** The links of a file are grouped into levels only when they are drawn. */
  readonly chain: Chain;
  readonly annotations: Annotations;
}

/** The content of a figure, with its notes. Only an animation is already rendered. */
export type Composition = ({ readonly drawable: Drawable } | { readonly svg: string }) & {
  /** What a scenario records. */
  readonly facts: () => Facts;
  /** Printed before the figure, such as a note on an invalid link. */
  readonly notesBefore?: readonly string[];
  /** Printed after the figure, such as a note on what it leaves out. */
  readonly notesAfter?: readonly string[];
  /** The error in the file, if the figure shows it. */
  readonly failure?: CommandError;
};

/** The error for blanks in a figure that cannot have them. */
export function blanksError(): CommandError {
  return usageError(
    '--blank-executions and --blank-witnesses require a row of executions',
    'select part of a chain with --strip, or give at least three executions',
  );
}
