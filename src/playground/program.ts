import { EXIT } from '../commands/framework/host.js';
import type { ErrorMark } from '../editor/editor.js';
import { embeddedText } from '../explorer/browser/embedded.js';
import type { PageAssets } from '../explorer/html.js';
import type { PythonAssets } from '../isolation/browser/python-assets.js';
import type { TracedRound } from '../refute/runtime/simulator/trace.js';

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
  /** The end of what the user's algorithm printed. */
  readonly printed?: string;
  /** The verdict in a word or two, if the command gives one. */
  readonly verdict?: string | undefined;
  readonly remarks?: readonly FileRemark[];
  readonly counterexample?: CounterexampleData | undefined;
  /** The files that the commands wrote, as text. */
  readonly written?: Readonly<Record<string, string>>;
}

/** The fields of a refutation's JSON that the page shows. */
export interface CounterexampleData {
  /** The command line that reproduces it. */
  readonly again: string;
  readonly notes: readonly string[];
  readonly trace?: readonly TracedRound[] | undefined;
}

/** A diagnostic or note about a location in a file. */
export interface FileRemark extends ErrorMark {
  readonly file: string;
}

/** A worker reports its progress any number of times, and then its output. */
export type ProgramMessage = ProgramOutput | { readonly progress: string };

/** Runs a pipeline. If the job is stopped, the promise never settles. */
export type RunPipeline = (input: ProgramInput) => Promise<ProgramOutput>;

/**
 * Runs command lines in a worker, which can be terminated at any time. A spare worker is always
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
  readonly #scriptUrl = URL.createObjectURL(
    new Blob([this.#scripts.script], { type: 'text/javascript' }),
  );
  #spare = new Worker(this.#scriptUrl);
  #running: Worker | undefined;

  /** Stops the current job, and begins one that runs its pipelines one at a time. */
  begin(onProgress: (words: string) => void): RunPipeline {
    const worker = this.#spare;
    this.stop();
    this.#running = worker;
    this.#spare = new Worker(this.#scriptUrl);
    return (input) =>
      new Promise((resolve) => {
        const hear = (message: ProgramMessage): void => {
          if (worker !== this.#running) return;
          if ('progress' in message) onProgress(message.progress);
          else resolve(message);
        };
        worker.onerror = ({ message }) => hear({ exit: EXIT.bug, stdout: '', stderr: message });
        worker.onmessage = ({ data }: MessageEvent<ProgramMessage>) => hear(data);
        worker.postMessage({ ...input, ...this.#scripts });
      });
  }

  stop(): void {
    this.#running?.terminate();
    this.#running = undefined;
  }
}
