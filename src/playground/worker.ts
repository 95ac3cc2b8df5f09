import { type Captured, capture, type QuietHost } from '../commands/framework/capture.js';
import { EXIT } from '../commands/framework/host.js';
import { MemoryFiles } from '../commands/framework/memory-files.js';
import { serveQuestion } from '../explorer/algorithm/serve-question.js';
import { serveAlgorithm } from '../isolation/browser/algorithm-worker.js';
import { place } from '../isolation/browser/place.js';
import type { FileRemark, ProgramInput, ProgramOutput, ProgramScripts } from './program.js';

/*
 * The script for every playground worker. It checks an algorithm, runs a pipeline, or answers an
 * algorithm's page. A separate script for that page would be a second copy of all the searches.
 */

self.onmessage = async ({ data }: MessageEvent) => {
  if ('task' in data) await serveAlgorithm(data);
  else if ('question' in data) serveQuestion(data);
  else self.postMessage(await serveProgram(data));
};

const nothing = async (): Promise<void> => undefined;

/** Runs a pipeline on in-memory files. The page stops it by terminating the worker. */
async function serveProgram(input: ProgramInput & ProgramScripts): Promise<ProgramOutput> {
  const files = new MemoryFiles(input.files, input.folder, true);
  Object.assign(place, { files: files.contents, script: input.script, python: input.python });
  const host: QuietHost = {
    files,
    signal: new AbortController().signal,
    progress: () => ({ at: nothing, end: nothing }),
    holdInterrupts: () => nothing,
    pageAssets: async () => ({ ...input.assets, algorithmWorker: input.script }),
  };
  try {
    const result = await capture(input.commands, () => host);
    const { exit, stdout, stderr } = result;
    const again = input.commands.at(-1)?.[0] === 'refute' && result.data?.['again'];
    return {
      exit,
      stdout,
      stderr,
      remarks: remarksOf(result),
      ...(typeof again === 'string' && { again }),
    };
  } catch (error) {
    return { exit: EXIT.bug, stdout: '', stderr: `${String(error)}\n` };
  }
}

function remarksOf({ findings, notes }: Captured): readonly FileRemark[] {
  const faults = findings.flatMap((it) => {
    if (!('diagnostic' in it)) return [];
    const { code, at, message, hint } = it.diagnostic;
    const words = `${code}: ${message}${hint === undefined ? '' : `\nhint: ${hint}`}`;
    return at === undefined ? [] : [{ source: it.source, at, message: words }];
  });
  return [...notes.map((it) => ({ ...it, message: `note: ${it.message}` })), ...faults].map(
    ({ source, at, message }) => ({ file: source.replace(/^\.\//, ''), ...at, message }),
  );
}
