import type { RunnerReply, RunnerRequest } from '../../explorer/algorithm/runner.js';
import { errorReply, replyTo } from '../../explorer/algorithm/serve-question.js';
import type { PyodideSetup } from '../../isolation/browser/pyodide.js';
import { withPython } from '../../isolation/browser/with-python.js';
import { DEFAULT_OPTIONS } from '../../isolation/external/options.js';
import { loadWith } from '../../isolation/load/load.js';
import { AlgorithmFaultError } from '../../refute/algorithm/fault.js';
import type { QuestionMessage } from './runners.js';

const ALIVE_EVERY_MS = 100;

const say: (message: QuestionMessage) => void = self.postMessage.bind(self);

/**
 * Starts Python in this worker, and answers one request from an algorithm's page, such as running
 * an execution or searching for a counterexample. The request may arrive after Python has started.
 */
export async function servePythonQuestion(
  setup: PyodideSetup,
  request: Promise<RunnerRequest>,
): Promise<void> {
  const observer = { print: () => undefined, pause: () => say({ state: 'paused' }) };
  const job = async () => answerTo(await request, setup);
  const reply = await withPython(setup, observer, job).catch(errorReply);
  // The page listens only once it has asked.
  await request;
  say(reply);
}

async function answerTo(
  request: RunnerRequest,
  { directory, timeout }: PyodideSetup,
): Promise<RunnerReply> {
  const { reference, model } = request.subject;
  let told = Number.NEGATIVE_INFINITY;
  const keepAlive = (): void => {
    if (performance.now() - told < ALIVE_EVERY_MS) return;
    told = performance.now();
    say({ state: 'alive' });
  };
  const isSearch = request.question !== 'run';
  const options = { ...DEFAULT_OPTIONS, timeout, size: model, isSearch, keepAlive };
  const loaded = await loadWith(reference, directory, new Map(), options);
  return replyTo(request, () => {
    if (loaded.kind === 'faulty') throw new AlgorithmFaultError(loaded.fault);
    return loaded.algorithm;
  });
}
