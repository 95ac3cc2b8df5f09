import type { AgreementProblem, Failures } from '../../kernel/model/model.js';
import type { ProblemSetting } from '../../model/problem/question.js';

/**
 * The options that all six functions share. A `Model` is a valid value. A likely misspelling, such
 * as `round` for `rounds`, is an error unless the correct spelling would change nothing. `check`,
 * `verify` and `draw` also reject any other key that none of the six functions has.
 */
export interface ModelSettings {
  /** The number of processes. A name such as α_1^0 needs it, unless a proof states it. */
  readonly n?: number | undefined;
  /** The maximum number of faulty processes. */
  readonly f?: number | undefined;
  /** The default is f. */
  readonly rounds?: number | undefined;
  /** The default is `crash`. Only `check`, `verify` and `draw` take `byzantine`. */
  readonly failures?: Failures | 'clean-crash' | 'byzantine' | undefined;
  /** The number of possible inputs. The default is 2. */
  readonly values?: number | undefined;
  /** The number of the first process in the arguments. Results always count from 0. */
  readonly first?: 0 | 1 | undefined;
  /** The default is the textbook's consensus. */
  readonly problem?: ProblemSetting | undefined;
  readonly validity?: AgreementProblem['validity'] | undefined;
  /** Whether faulty processes must agree too. */
  readonly uniform?: boolean | undefined;
  /** The round by which to decide if 0, 1, … processes fail. */
  readonly deadline?: readonly number[] | undefined;
}

/**
 * The settings `S` as a function takes them. A process may be written as `'p1'`, and `values` may
 * be `false` for `draw`, so that one object can be passed to all six functions.
 */
export type SharedSettings<S> = Omit<S, 'values' | 'process' | 'highlight'> & {
  readonly values?: number | boolean | undefined;
} & { readonly [Key in keyof S & ('process' | 'highlight')]?: number | string | undefined };
