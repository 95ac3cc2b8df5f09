import type { Chunks } from '../../input/input.js';
import type { Screen } from '../../report/answer.js';
import type { System } from './context.js';
import type { Sink } from './files.js';
import type { Declare } from './question.js';
import { type Refusal, usageError } from './refusal.js';

/** What a command line runs in: a shell, a program that uses the library, or the playground. */
export interface CommandHost extends System {
  readonly stdin: Chunks;
  readonly stdinIsTerminal: boolean;
  readonly stdout: Stream;
  readonly stderr: Stream;
  /** Prints a picture in SVG or a web page. Left out where no browser can be started. */
  readonly print?: (source: Printable, format: 'png' | 'pdf') => Promise<Uint8Array>;
  /** Leads a person to a page that was written. Left out where there is no shell. */
  readonly showPage?: (file: string, how: 'open' | 'mention') => Promise<void>;
  /** The commands that only this host has, by their names in the list of commands. */
  readonly commands?: Readonly<Record<string, () => Promise<{ readonly declare: Declare }>>>;
}

export type Printable = { readonly svg: string } | { readonly html: string };

/** Standard output or standard error. */
export interface Stream extends Sink {
  readonly isTerminal: boolean;
  readonly screen: Screen;
}

/** Refuses what a host cannot do. */
export function needsShell(what: string): Refusal {
  return usageError(`${what} is not available here`, 'use sameview in a shell for this');
}

/** What the exit code of every command means. */
export const EXIT = {
  holds: 0,
  fails: 1,
  invalid: 2,
  incomplete: 3,
  bug: 70,
  interrupted: 130,
} as const;

export type Exit = (typeof EXIT)[keyof typeof EXIT];
