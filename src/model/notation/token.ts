import type { TextSpan } from '../../support/input/edited-text.js';

/** A part of the notation as a parser has read it, with its offsets in its line. */
export interface NotationToken extends TextSpan {
  /**
   * A name has a `letter`, and `lower` and `upper` indices. An `input` may have a run `length`. A
   * failure has each `process`, its `round` and a `list` sign. A clause has each `bound` and
   * `relation`. A step starts with a `sign` and its `witness`.
   */
  readonly kind: IndexKind | 'letter' | 'input' | 'list' | 'relation' | 'sign';
  /** What it means, in plain notation. */
  readonly text: string;
}

/** The kinds of token that are a sum such as `n-1`. */
export type IndexKind = 'lower' | 'upper' | 'length' | 'process' | 'round' | 'bound' | 'witness';
