import type { Diagnostic } from '../input/diagnostic.js';
import type { TaskDescription } from '../work.js';
import type { Drawable } from './pictures/render.js';
import type { PictureWidth } from './pictures/width.js';
import type { Style } from './style.js';

/**
 * What a command found out or made. It knows nothing of options and terminals: whatever shows it
 * chooses a form. A form is computed when it is asked for.
 */
export interface Answer {
  /** The exit code of a command follows from it. */
  readonly outcome: 'holds' | 'fails' | 'invalid' | 'incomplete';
  /** For a person. */
  readonly text?: (screen: Screen) => Content;
  /** For a program. */
  readonly data?: object;
  /** For tools that collect results: one for each file, algorithm or case that was judged. */
  readonly findings?: readonly Finding[];
  readonly picture?: () => Drawable;
  /** What the command has made, already in the format that was asked for. */
  readonly document?: Content;
  /** The same for a web page, which can be printed as PDF. */
  readonly page?: string;
  /** Why something is missing from the output. It is kept apart, on standard error. */
  readonly error?: (screen: Screen) => Content;
  /** What it can also be written as, by the names of formats. */
  readonly documents?: Readonly<Record<string, () => Content>>;
}

/** A text, or one that is written while it is made, because it can be longer than memory. */
export type Content = string | Pieces;

/**
 * The pieces of a long text. Bytes are written before the next piece but one is made. `done` counts
 * in the unit of the task; by default it is the number of pieces.
 */
export interface Pieces {
  readonly task: TaskDescription;
  readonly pieces: Iterable<string | Uint8Array>;
  readonly done?: () => number;
}

/** What a person reads an answer on; `width` is left out where lines can have any length. */
export interface Screen {
  readonly style: Style;
  readonly width?: PictureWidth;
}

/**
 * `source` is the file or argument that was judged: either it holds, or this is wrong with it.
 * `verdict` is the conclusion in a word or two; left out: accepted.
 */
export type Finding =
  | { readonly source: string; readonly conclusion: string; readonly verdict?: string }
  | { readonly source: string; readonly diagnostic: Diagnostic };

/** What tools that collect results are told of an answer. */
export interface Report {
  /** As in "recover line". */
  readonly command: string;
  readonly data: object;
  readonly findings: readonly Finding[];
}

/** The answers about several files, as one. The worst outcome counts. */
export function answerToAll(answers: readonly [Answer, ...Answer[]]): Answer {
  const [first, ...others] = answers;
  if (others.length === 0) return first;
  const outcomes = answers.map((it) => it.outcome);
  return {
    outcome: WORST_FIRST.find((it) => outcomes.includes(it)) ?? 'holds',
    text: (screen) => answers.map((it) => it.text?.(screen) ?? '').join(''),
    data: { files: answers.map((it) => it.data) },
    findings: answers.flatMap((it) => it.findings ?? []),
  };
}

const WORST_FIRST = ['invalid', 'fails', 'incomplete'] as const;
