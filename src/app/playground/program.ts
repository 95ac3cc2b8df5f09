import { EXIT } from '../../commands/framework/host/host.js';
import type { FileRemark } from '../../explorer/browser/editing/source-editor.js';
import { embeddedText } from '../../explorer/browser/frame/embedded.js';
import type { PageAssets } from '../../explorer/html.js';
import type { NextStep } from '../../proof/next/next-step.js';
import {
  type PythonAssets,
  type TracedRound,
  WorkerSupervisor,
} from '../../topics/algorithms/playground-page.js';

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

/** The explorer's assets in the playground. The editor script is not packed yet. */
export type EmbeddedAssets = Omit<PageAssets, 'algorithmWorker'>;

/** What a running pipeline reports: its progress in words, or the name of a file that it reads. */
export type ProgramReport = { readonly progress: string } | { readonly read: string };

/** The result for a whole command line, or for one of its files. */
export interface VerdictSummary {
  readonly exit: number;
  /** The verdict in a word or two, if the command gives one. */
  readonly verdict?: string | undefined;
  /** If the input is valid but unfinished, what it lacks. */
  readonly missing?: string | undefined;
  /** The open goals that `check` has found, and the file that has them. */
  readonly goals?: { readonly file: string; readonly next: NextStep } | undefined;
}

/** A pipeline's output, and the outcome of its last command. */
export interface ProgramOutput extends VerdictSummary {
  readonly stdout: string;
  readonly stderr: string;
  /** The end of what the user's algorithm printed. */
  readonly printed?: string;
  /** If several proofs were checked, the outcome for each file. */
  readonly fileResults?: ReadonlyMap<string, VerdictSummary> | undefined;
  /** The message of the first error. */
  readonly error?: string | undefined;
  /** Whether a command has rejected its arguments. */
  readonly hasUsageError?: boolean;
  readonly remarks?: readonly FileRemark[];
  readonly counterexample?: CounterexampleData | undefined;
  /** The files that the commands wrote, by their paths. */
  readonly written?: ReadonlyMap<string, Uint8Array>;
  /** The written tables that lack rows or edits of those that they replace. */
  readonly lossyTables?: readonly string[];
}

/** The fields of a refutation's JSON that the page shows. */
export interface CounterexampleData {
  /** The command line that reproduces it. */
  readonly again: string;
  readonly notes: readonly string[];
  readonly trace?: readonly TracedRound[] | undefined;
}

/** Runs a pipeline. If the job is stopped, the promise never settles. */
export type RunPipeline = (input: ProgramInput) => Promise<ProgramOutput>;

/**
 * Runs command lines in a worker, which can be terminated at any time. A spare worker waits for the
 * next job, because starting one takes longer than checking a chain.
 */
export class PlaygroundProgram {
  readonly #scripts: ProgramScripts = {
    script: embeddedText('program'),
    assets: {
      script: embeddedText('script'),
      steps: embeddedText('steps'),
      style: embeddedText('style'),
      editor: document.currentScript!.textContent,
      algorithm: embeddedText('algorithm'),
    },
  };
  readonly #scriptUrl = URL.createObjectURL(
    new Blob([this.#scripts.script], { type: 'text/javascript' }),
  );
  readonly #supervisor = new WorkerSupervisor(() => new Worker(this.#scriptUrl));

  /** Stops the current job, and begins one that runs its pipelines one at a time. */
  begin(onReport: (report: ProgramReport) => void): RunPipeline {
    this.#supervisor.begin();
    return async (input) => {
      const request = { ...input, ...this.#scripts };
      const end = await this.#supervisor.ask<ProgramReport, ProgramOutput>(request, { onReport });
      if (end.kind === 'answer') return end.answer;
      return { exit: EXIT.bug, stdout: '', stderr: 'message' in end ? end.message : '' };
    };
  }

  /** Stops the current job, and prepares for the next. `python` also starts an interpreter. */
  stop(python?: PythonAssets): void {
    this.#supervisor.stop();
    this.#supervisor.prepare(python && { prepare: python });
  }
}
