import type { Screen } from '../../../report/answer.js';
import { diagnosticOf } from '../../../support/input/diagnostic.js';
import type { Chunks } from '../../../support/input/input.js';
import { CommandError, usageError } from '../command-error.js';
import type { Declare } from '../declare/declaration.js';
import type { System } from './context.js';
import type { Sink } from './files.js';

/** What a command line runs in: a shell, a program that uses the library, or the playground. */
export interface CommandHost extends System {
  readonly stdin: Chunks;
  readonly stdinIsTerminal: boolean;
  readonly stdout: Stream;
  readonly stderr: Stream;
  /** The root of the repository in a GitHub workflow. */
  readonly workspace?: string | undefined;
  /** The free bytes on the disk, if standard output is redirected to a file. */
  readonly spaceForStdout?: (() => bigint | undefined) | undefined;
  /** Converts an SVG or a web page to PNG or PDF. Absent if no browser can be started. */
  readonly print?: (source: Printable, format: 'png' | 'pdf') => Promise<Uint8Array>;
  /** Points the user to a page that was written. Absent outside a shell. */
  readonly showPage?: (file: string, how: 'open' | 'mention') => Promise<void>;
  /** The commands that only this host has, keyed by their names in `COMMANDS`. */
  readonly commands?: Readonly<Record<string, () => Promise<{ readonly declare: Declare }>>>;
}

export type Printable = { readonly svg: string } | { readonly html: string };

/** Standard output or standard error. */
export interface Stream extends Sink {
  readonly isTerminal: boolean;
  readonly screen: Screen;
}

/** The error for a feature that this host lacks. `alternative` is advice that works here. */
export function needsShell(what: string, alternative?: string): CommandError {
  const advice = 'run sameview from a terminal instead';
  const hint = alternative === undefined ? advice : `${alternative}, or ${advice}`;
  return usageError(`${what} is not available here`, hint);
}

/** Rejects an option that would change a scenario's inputs, or never end. @throws CommandError */
export function assertNotInScenario({ isScenario }: System, option: string): void {
  if (isScenario) {
    const message = `a scenario cannot use ${option}`;
    throw new CommandError(diagnosticOf('scenario.forbidden', undefined, message));
  }
}

/** The exit codes, which are the same for every command. */
export const EXIT = {
  holds: 0,
  fails: 1,
  invalid: 2,
  incomplete: 3,
  bug: 70,
  interrupted: 130,
} as const;

export type Exit = (typeof EXIT)[keyof typeof EXIT];
