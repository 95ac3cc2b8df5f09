import type { Command } from '@commander-js/extra-typings';
import type { Answer } from '../../../report/answer.js';
import type { PictureSize } from '../../options/picture.js';
import type { Reporter } from '../../options/specs/reporter.js';
import type { CommandError } from '../command-error.js';
import type { Context } from '../host/context.js';
import type { ResultOf } from './result.js';

/**
 * Declares a command's arguments and options, and wraps its handler in `toAction`. The handler
 * returns an answer; it never prints, and has no access to the terminal.
 */
export type Declare = (command: Command, context: Context, toAction: ToAction) => void;

/** Turns a function that returns an answer into a commander action, and declares its result. */
export type ToAction = <A extends unknown[]>(
  result: ResultOf,
  answer: (...given: A) => Reply | Promise<Reply>,
) => (...given: A) => Promise<void>;

/** An answer, plus its output form if the options alone do not determine it. */
export interface Reply extends Answer {
  readonly form?: OutputForm;
  /** A second output, such as a grade table next to the report. It is written first. */
  readonly attachment?: Reply;
  /** What to write if an output exceeds a limit. By default, that is only the error. */
  readonly ifTooLarge?: (error: CommandError) => Reply;
  /** Runs once every output is written, and not at all if one of them fails. */
  readonly onWritten?: () => Promise<void>;
}

/** The options that select an answer's format and destination. */
export interface OutputForm extends PictureSize {
  readonly reporter?: Reporter | undefined;
  /** Defaults to the format that the output file's extension selects. */
  readonly format?: string | undefined;
  readonly json?: true | undefined;
  readonly output?: string | undefined;
  /** What to do after writing a page to a file, when running in a shell. */
  readonly afterWriting?: 'open' | 'mention';
}

/** An answer, with the command that produced it and the requested output form. */
export interface CommandAnswer {
  /** For example, "recover line". */
  readonly command: string;
  readonly answer: Answer;
  readonly form: OutputForm;
  /** For scenarios: what the main answer's result is. */
  readonly result?: ResultOf;
}
