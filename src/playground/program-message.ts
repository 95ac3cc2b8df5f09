import type { Remark } from '../editor/editor.js';

/** A pipeline of the command line: the words of each command, and the files that it finds. */
export interface ProgramInput {
  readonly commands: readonly (readonly string[])[];
  readonly files: readonly (readonly [path: string, content: string | Uint8Array])[];
  readonly folder: string;
  /** The script of the worker itself, which starts others with it. */
  readonly script: string;
}

/** What it wrote, and the exit code of its last command. */
export interface ProgramOutput {
  readonly exit: number;
  readonly stdout: string;
  readonly stderr: string;
  readonly remarks?: readonly FileRemark[];
  /** The command line that runs a counterexample again. */
  readonly again?: string;
}

/** A diagnostic or a note about a place in a file. */
export interface FileRemark extends Remark {
  readonly file: string;
}
