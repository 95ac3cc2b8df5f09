import type { Command } from '@commander-js/extra-typings';
import type { Answer } from '../../report/answer.js';
import type { PictureSize } from '../options/picture.js';
import type { Reporter } from '../reporters/report.js';
import type { Context } from './context.js';

/**
 * A command is a question: it declares its arguments and options, and wraps the function that finds
 * its answer in `answering`. That function prints nothing and knows no terminal.
 */
export type Declare = (command: Command, context: Context, answering: Answering) => void;

/** Makes an action for commander of a function that returns an answer. */
export type Answering = <A extends unknown[]>(
  answer: (...given: A) => Reply | Promise<Reply>,
) => (...given: A) => Promise<void>;

/** An answer, and how to write it where the options alone do not say that. */
export interface Reply extends Answer {
  readonly form?: Form;
  /** A second output, such as a table of grades beside the report. It is written first. */
  readonly attachment?: Reply;
}

/** The options of a command that choose a form of its answer, and a place for it. */
export interface Form extends PictureSize {
  readonly reporter?: Reporter | undefined;
  /** Left out: the ending of the output file says it. */
  readonly format?: string | undefined;
  readonly json?: true | undefined;
  readonly output?: string | undefined;
  /** What a shell does once the page is in a file. */
  readonly afterWriting?: 'open' | 'mention';
}

/** An answer, with the command that gave it and the form in which it is wanted. */
export interface Answered {
  /** As in "recover line". */
  readonly command: string;
  readonly answer: Answer;
  readonly form: Form;
}
