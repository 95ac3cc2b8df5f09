import { readFileSync } from 'node:fs';
import { beforeEach } from 'vitest';
import { diagnose } from '../../../../../src/topics/algorithms/algorithm/diagnose.js';
import type { Request } from '../../../../../src/topics/algorithms/analyses/plan/request.js';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';
import { loadAlgorithm } from '../../../../../src/topics/algorithms/isolation/load/load.js';
import { sharedFolder, writerIn } from '../../../../folder.js';
import { tool } from '../../../../tool.js';

/** Skips the tests of a file if Python is missing. */
export function needsPython(): void {
  beforeEach((context) => void tool('Python', context));
}

/** A folder for Python files, which can import FloodSet from `flooding.py`. */
export function pythonFolder() {
  const folder = sharedFolder();
  const write = writerIn(folder);
  write('flooding.py', readFileSync(new URL('flooding.py', import.meta.url), 'utf8'));
  let count = 0;
  /** Writes a file that starts by importing FloodSet, and returns its path. */
  const source = (code: string) =>
    write(`case${count++}.py`, `from flooding import FloodSet, rounds${code}\n`);
  /** The verdict on such a file, or the diagnostic. The search runs in this thread. */
  const verdict = async (code: string, request: Partial<Request> = {}): Promise<string> => {
    const loaded = await loadAlgorithm(source(code), folder);
    const found =
      loaded.kind === 'loaded' ? refute(loaded.algorithm, { n: 3, f: 1, ...request }) : loaded;
    if (found.kind !== 'faulty') return found.kind;
    const { message, hint } = diagnose(found.fault);
    return `${found.fault.code}: ${message}\n${hint}`;
  };
  return { folder, write, source, verdict };
}
