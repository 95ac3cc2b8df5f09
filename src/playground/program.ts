import type { Remark } from '../editor/editor.js';
import { embeddedText } from '../explorer/browser/embedded.js';
import type { PageAssets } from '../explorer/html.js';
import type { PythonAssets } from '../isolation/browser/python-assets.js';

/** A command pipeline: each command's arguments, and the files available to the commands. */
export interface ProgramInput {
  readonly commands: readonly (readonly string[])[];
  readonly files: readonly (readonly [path: string, content: string | Uint8Array])[];
  readonly folder: string;
  /** Set if the commands can run Python. */
  readonly python?: PythonAssets | undefined;
}

/** The scripts that a worker gets from the page. */
export interface ProgramScripts {
  /** The worker's own script, which also runs in the workers of its searches and its pages. */
  readonly script: string;
  /** The assets for the pages that the worker writes. */
  readonly assets: EmbeddedAssets;
}

/** The explorer's assets that the playground stores in elements, whose IDs are these keys. */
export type EmbeddedAssets = Omit<PageAssets, 'algorithmWorker'>;

/** A pipeline's output, and the exit code of its last command. */
export interface ProgramOutput {
  readonly exit: number;
  readonly stdout: string;
  readonly stderr: string;
  readonly remarks?: readonly FileRemark[];
  /** The command line that reproduces a counterexample. */
  readonly again?: string;
}

/** A diagnostic or note about a location in a file. */
export interface FileRemark extends Remark {
  readonly file: string;
}

/** The time limit for a pipeline, in seconds. Python's includes starting its interpreters. */
export function timeLimitOf({ python }: ProgramInput): number {
  return python ? 120 : 30;
}

/**
 * Runs command lines in workers, which can be terminated at any time. A spare worker is always
 * ready, because starting one takes longer than checking a chain.
 */
export class PlaygroundProgram {
  readonly #scripts: ProgramScripts = {
    script: embeddedText('program'),
    assets: {
      script: embeddedText('script'),
      steps: embeddedText('steps'),
      style: embeddedText('style'),
      editor: embeddedText('editor'),
      algorithm: embeddedText('algorithm'),
    },
  };
  readonly #address = URL.createObjectURL(
    new Blob([this.#scripts.script], { type: 'text/javascript' }),
  );
  #ready = new Worker(this.#address);
  #running: Worker | undefined;

  /**
   * Terminates the current worker. The returned function runs command lines one at a time in a new
   * worker.
   */
  begin(): (input: ProgramInput) => Promise<ProgramOutput | undefined> {
    const worker = this.#ready;
    this.#running?.terminate();
    this.#running = worker;
    this.#ready = new Worker(this.#address);
    return (input) => this.#perform(worker, input);
  }

  /** Runs a command line without interrupting the current one. */
  aside(input: ProgramInput): Promise<ProgramOutput | undefined> {
    const worker = new Worker(this.#address);
    return this.#perform(worker, input).finally(() => worker.terminate());
  }

  /** Resolves to a command line's output, or to undefined if it times out. */
  #perform(worker: Worker, input: ProgramInput): Promise<ProgramOutput | undefined> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        worker.terminate();
        resolve(undefined);
      }, timeLimitOf(input) * 1000);
      worker.onerror = ({ message }) => reject(new Error(message));
      worker.onmessage = ({ data }: MessageEvent<ProgramOutput>) => {
        clearTimeout(timer);
        resolve(data);
      };
      worker.postMessage({ ...input, ...this.#scripts });
    });
  }
}
