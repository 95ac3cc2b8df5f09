import type { Progress } from '../../commands/framework/host/context.js';
import { EXIT } from '../../commands/framework/host/host.js';
import type { FileRemark } from '../../explorer/browser/editing/source-editor.js';
import { packText } from '../../explorer/editor/packed-text.js';
import { hashesOf } from '../../explorer/html.js';
import { errorSentences } from '../../report/chain/error-sentences.js';
import { progressText } from '../../report/progress.js';
import type { TaskDescription } from '../../support/work.js';
import {
  postToSupervisor,
  preparePython,
  serveAlgorithm,
  serveQuestion,
  workerContext,
} from '../../topics/algorithms/playground-worker.js';
import { type Captured, capture, type HostWithoutStreams } from '../program/capture.js';
import { ObservedFiles } from './link/observed-files.js';
import type {
  CounterexampleData,
  ProgramInput,
  ProgramOutput,
  ProgramReport,
  ProgramScripts,
} from './program.js';
import { fileResultsOf, goalsIn } from './result/file-results.js';
import { missingIn, verdictOf } from './result/verdict.js';

/*
 * The script for every playground worker. It checks an algorithm, runs a pipeline, or answers an
 * algorithm's page. A separate script for that page would be a second copy of all the searches.
 */

self.onmessage = async ({ data }: MessageEvent) => {
  if ('task' in data) await serveAlgorithm(data);
  else if ('question' in data) serveQuestion(data);
  else if ('prepare' in data) preparePython(data.prepare);
  else say({ kind: 'answer', answer: await serveProgram(data) });
};

const say = postToSupervisor<ProgramReport, ProgramOutput>();

const nothing = async (): Promise<void> => undefined;

/** The number of characters that are kept of what an algorithm prints. */
const MAX_PRINTED = 50_000;

/** Runs a pipeline on in-memory files. The page stops it by terminating the worker. */
async function serveProgram(input: ProgramInput & ProgramScripts): Promise<ProgramOutput> {
  const files = new ObservedFiles(input.files, input.folder, (read) =>
    say({ kind: 'report', report: { read } }),
  );
  Object.assign(workerContext, {
    files: files.contents,
    script: input.script,
    python: input.python,
  });
  let printed = '';
  const lossyTables: string[] = [];
  const host: HostWithoutStreams = {
    files,
    signal: new AbortController().signal,
    progress: progressOf,
    printed(text) {
      printed += text;
      if (printed.length > 2 * MAX_PRINTED) printed = `…${printed.slice(-MAX_PRINTED)}`;
    },
    isPage: true,
    askBeforeReplacing: (path) => void lossyTables.push(path),
    holdInterrupts: () => nothing,
    pageAssets: async () => {
      const { assets, script } = input;
      const editor = `${hashesOf(assets.editor)} ${packText(assets.editor)}`;
      return { ...assets, editor, algorithmWorker: script };
    },
  };
  try {
    const result = await capture(input.commands, () => host);
    const { exit, stdout, stderr } = result;
    const errors = result.findings.flatMap((it) => ('diagnostic' in it ? [it.diagnostic] : []));
    const command = input.commands.at(-1)?.[0];
    return {
      exit,
      stdout,
      stderr,
      printed,
      verdict: verdictOf(result),
      missing: missingIn(result),
      goals: command === 'check' ? goalsIn(result.data) : undefined,
      fileResults: fileResultsOf(command, result),
      error: errors[0]?.message,
      hasUsageError: errors.some(({ code }) => code === 'usage'),
      remarks: remarksOf(result),
      counterexample: command === 'refute' ? counterexampleOf(result) : undefined,
      written: files.written,
      lossyTables,
    };
  } catch (error) {
    return { exit: EXIT.bug, stdout: '', stderr: `${String(error)}\n` };
  }
}

/** Milliseconds between two progress reports. */
const INTERVAL = 250;

function progressOf(task: TaskDescription): Progress {
  const start = Date.now();
  let last = start;
  return {
    async at(done) {
      if (Date.now() - last < INTERVAL) return;
      last = Date.now();
      const progress = progressText(task, done, (last - start) / 1000);
      say({ kind: 'report', report: { progress } });
    },
    end: nothing,
  };
}

function counterexampleOf({ data }: Captured): CounterexampleData | undefined {
  if (data?.['verdict'] !== 'refuted') return undefined;
  const { again, notes, trace } = data as unknown as CounterexampleData;
  return { again, notes, trace };
}

function remarksOf({ findings, notes }: Captured): readonly FileRemark[] {
  const faults = findings.flatMap((it) => {
    if (!('diagnostic' in it)) return [];
    const { code, at, message, hint, fix } = it.diagnostic;
    // The error of an algorithm's own language says more than sameview's code for it.
    const words = code.startsWith('algorithm.')
      ? { message }
      : { code, message: (it.sentences ?? errorSentences({ message })).join(' ') };
    return at === undefined ? [] : [{ source: it.source, at, ...words, hint, fix }];
  });
  const noted = notes.map((it) => ({ ...it, message: `note: ${it.message}`, isNote: true }));
  return [...noted, ...faults].map(({ source, at, ...words }) => ({
    file: source.replace(/^\.\//, ''),
    ...at,
    ...words,
  }));
}
