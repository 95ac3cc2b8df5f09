import type { Remark } from '../editor/editor.js';
import { embeddedText } from '../explorer/browser/embedded.js';

/** A pipeline of the command line: the words of each command, and the files that it finds. */
export interface ProgramInput {
  readonly commands: readonly (readonly string[])[];
  readonly files: readonly (readonly [path: string, content: string | Uint8Array])[];
  readonly folder: string;
}

/** The scripts that a worker gets from the page. */
export interface ProgramScripts {
  /** Its own, with which it starts others. */
  readonly script: string;
  /** That of the editor, for the pages that it writes. */
  readonly editor: string;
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

/** Seconds after which a command is ended. */
export const LONGEST = 30;

/**
 * Runs command lines in workers, which can be ended at any time. The next worker is always ready:
 * it takes longer to start one than to check a chain.
 */
export class Program {
  readonly #scripts: ProgramScripts = {
    script: embeddedText('program'),
    editor: embeddedText('editor'),
  };
  readonly #address = URL.createObjectURL(
    new Blob([this.#scripts.script], { type: 'text/javascript' }),
  );
  #ready = new Worker(this.#address);
  #running: Worker | undefined;

  /** Ends what still runs. The result runs command lines in a new worker, one after the other. */
  begin(): (input: ProgramInput) => Promise<ProgramOutput | undefined> {
    const worker = this.#ready;
    this.#running?.terminate();
    this.#running = worker;
    this.#ready = new Worker(this.#address);
    return (input) => this.#perform(worker, input);
  }

  /** Runs a command line without ending the one that runs. */
  aside(input: ProgramInput): Promise<ProgramOutput | undefined> {
    const worker = new Worker(this.#address);
    return this.#perform(worker, input).finally(() => worker.terminate());
  }

  /** What a command line prints; undefined if its time is over. */
  #perform(worker: Worker, input: ProgramInput): Promise<ProgramOutput | undefined> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        worker.terminate();
        resolve(undefined);
      }, LONGEST * 1000);
      worker.onerror = ({ message }) => reject(new Error(message));
      worker.onmessage = ({ data }: MessageEvent<ProgramOutput>) => {
        clearTimeout(timer);
        resolve(data);
      };
      worker.postMessage({ ...input, ...this.#scripts });
    });
  }
}
