import type { Excerpt } from '../../similarity/chain/excerpt.js';

/*
 * What a figure hides from students. Each option removes one thing from the diagrams, but many
 * other parts of a figure would give that thing away, so they must go too.
 */

/** The options that turn a figure into an exercise. */
export interface HidingOptions {
  /** Leaves every diagram empty. */
  readonly blank?: boolean | undefined;
  /** The executions to leave empty, as the user lists them, such as `2,4..6`. */
  readonly blankExecutions?: string | undefined;
  /** The indices of those executions, once the list has been resolved against a chain. */
  readonly blankIndices?: ReadonlySet<bigint> | undefined;
  /** Resolves the list for a figure of a proof, which selects the executions that it draws. */
  readonly chooseBlanks?: ((drawn: Excerpt) => ReadonlySet<bigint>) | undefined;
  readonly blankWitnesses?: boolean | undefined;
  /** Fills in the blanks that the other options leave. */
  readonly solution?: boolean | undefined;
  /** `false` removes the marks on what changes, so that students can look for a wrong link. */
  readonly marks?: boolean | undefined;
}

type FigurePart =
  /** Whatever says what to draw in a diagram, such as a textbook name, notation or a decision. */
  | 'contents'
  /** The proof by contradiction: its claim, its reasoning, the decisions and the conclusion. */
  | 'argument'
  /** Whatever says what the steps next to a blank execution do, or which process fails in it. */
  | 'steps'
  /** Headings, captions and summaries of what happens. An unusual one would point at a mistake. */
  | 'descriptions'
  /** The sentences that say why a link is valid or invalid, and the zoom on what they mention. */
  | 'reasons'
  /** Whatever shows if a link is valid, such as the arrows that carry the news of a change. */
  | 'validity'
  /** Any difference between a wrong step and a right one, including its sign and its error. */
  | 'mistakes';

/** Whether a figure must leave out this part, because it would give an answer away. */
export function hides(options: HidingOptions, part: FigurePart): boolean {
  const { blank = false, marks = true } = options;
  switch (part) {
    case 'contents':
      return blank;
    case 'argument':
      return hasBlanks(options) && !options.solution;
    case 'steps':
      return hasBlankExecutions(options);
    case 'descriptions':
      return blank || !marks;
    case 'reasons':
      return blank || hides(options, 'argument');
    case 'validity':
      return !marks || hasBlanks(options);
    case 'mistakes':
      return !marks;
  }
}

/** Whether some executions or the witnesses are left to fill in, while the rest is drawn. */
export function hasBlanks(options: HidingOptions): boolean {
  return hasBlankExecutions(options) || options.blankWitnesses === true;
}

/** Whether the execution with this index is drawn as an empty diagram. */
export function isBlank(index: bigint, { blank, blankIndices }: HidingOptions): boolean {
  return blank === true || blankIndices?.has(index) === true;
}

/** Whether the blanks ask if two executions are similar at all, and not only for a witness. */
export function asksSimilarity({ steps }: Excerpt, options: HidingOptions): boolean {
  return steps.length === 2 && options.blankWitnesses === true && !hasBlankExecutions(options);
}

/**
 * Returns the options that draw the solutions of the blanks, whose size a figure reserves. They
 * have no marks, because the size of a marked solution would reveal a wrong link.
 */
export function withBlanksSolved<Options extends HidingOptions>(options: Options): Options {
  return { ...withoutBlanks(options), marks: false };
}

/** Returns the options for the same figure with every execution and witness drawn. */
export function withoutBlanks<Options extends HidingOptions>(options: Options): Options {
  return {
    ...options,
    blankExecutions: undefined,
    blankIndices: undefined,
    chooseBlanks: undefined,
    blankWitnesses: false,
    solution: false,
  };
}

export function hasBlankExecutions(options: HidingOptions): boolean {
  return (options.blankExecutions ?? options.blankIndices ?? options.chooseBlanks) !== undefined;
}
