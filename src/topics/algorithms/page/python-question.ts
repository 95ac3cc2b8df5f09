import { AlgorithmFaultError } from '../algorithm/fault.js';
import type { PyodideSetup } from '../isolation/browser/pyodide.js';
import { withPython } from '../isolation/browser/with-python.js';
import { DEFAULT_OPTIONS } from '../isolation/external/options.js';
import { loadWith } from '../isolation/load/load.js';
import type { PythonRequest } from './python-runners.js';
import type { RunnerReply, RunnerRequest } from './runner.js';
import { errorReply, postReply, replyTo } from './serve-question.js';

const ALIVE_EVERY_MS = 100;

/**
 * Answers one request from an algorithm's page, such as running an execution or searching for a
 * counterexample.
 */
export async function servePythonQuestion(request: PythonRequest): Promise<void> {
  const setup = { ...request.setup, timeout: 1000 * request.subject.timeout };
  const observer = { print: () => undefined, pause: () => postReply({ kind: 'paused' }) };
  const job = () => answerTo(request, setup);
  postReply({ kind: 'answer', answer: await withPython(setup, observer, job).catch(errorReply) });
}

async function answerTo(
  request: RunnerRequest,
  { directory, timeout }: PyodideSetup,
): Promise<RunnerReply> {
  const { reference, model, hashSeed } = request.subject;
  let told = Number.NEGATIVE_INFINITY;
  const keepAlive = (): void => {
    if (performance.now() - told < ALIVE_EVERY_MS) return;
    told = performance.now();
    postReply({ kind: 'alive' });
  };
  const isSearch = request.question !== 'run';
  const options = { ...DEFAULT_OPTIONS, timeout, size: model, hashSeed, isSearch, keepAlive };
  const loaded = await loadWith(reference, directory, new Map(), options);
  return replyTo(request, () => {
    if (loaded.kind === 'faulty') throw new AlgorithmFaultError(loaded.fault);
    return loaded.algorithm;
  });
}
