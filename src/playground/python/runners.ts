import type { AlgorithmSubject, RunPlace } from '../../explorer/algorithm/place.js';
import type {
  AlgorithmRunner,
  RunnerOffer,
  RunnerReply,
  RunnerRequest,
} from '../../explorer/algorithm/runner.js';
import type { ShownRun } from '../../explorer/algorithm/shown-run.js';
import type { PyodideSetup } from '../../isolation/browser/pyodide.js';
import { formatExecution } from '../../lower-bound/chain/notation.js';
import { isByzantine } from '../../lower-bound/failures/adversary.js';

/** A worker's first message, on which it starts Python. Its second is a `RunnerRequest`. */
export interface QuestionSetup {
  readonly setup: PyodideSetup;
}

/** `alive` restarts the time limit, and `paused` suspends it while interpreters start. */
export type QuestionMessage = RunnerReply | { readonly state: 'alive' | 'paused' };

/**
 * Answers the questions of a Python algorithm's page in the playground's frame. The page itself has
 * only a recording, so that a saved copy works without the site.
 *
 * Each question gets a new interpreter. One is always started in advance, because that takes longer
 * than most answers.
 */
export class PythonRunners implements RunnerOffer {
  readonly #runners: AlgorithmRunner[] = [];
  #spare: Worker | undefined;
  #isClosed = false;

  constructor(readonly setup: Omit<PyodideSetup, 'timeout'>) {}

  newRunner(subject: AlgorithmSubject): AlgorithmRunner {
    const timeout = 1000 * subject.timeout;
    let worker: Worker | undefined;
    let timer: number | undefined;
    const stop = (): void => {
      worker?.terminate();
      clearTimeout(timer);
    };
    const ask: AlgorithmRunner['ask'] = (question, place, hear) => {
      stop();
      if (this.#isClosed) return;
      const tell = (reply: RunnerReply): void => {
        if (!('steps' in reply)) stop();
        (hear as (it: RunnerReply) => void)(reply);
      };
      const answer = question === 'run' && recordedRun(subject, place);
      if (answer) {
        timer = window.setTimeout(tell, 0, { answer });
        return;
      }
      const error = `a call did not finish within ${subject.timeout} s`;
      worker = this.#takeWorker(timeout);
      worker.onerror = ({ message }) => tell({ error: message });
      // The driver enforces the time limit itself, except inside a C function.
      worker.onmessage = ({ data }: MessageEvent<QuestionMessage>) => {
        clearTimeout(timer);
        if (!('state' in data)) tell(data);
        else if (data.state === 'alive')
          timer = window.setTimeout(tell, Math.min(timeout, 2 ** 31 - 1), { error });
      };
      worker.postMessage({ question, subject, place } satisfies RunnerRequest);
    };
    this.#runners.push({ ask, stop });
    return { ask, stop };
  }

  close(): void {
    this.#isClosed = true;
    this.#spare?.terminate();
    for (const runner of this.#runners) runner.stop();
  }

  #takeWorker(timeout: number): Worker {
    const start = (): Worker => {
      const worker = new Worker(this.setup.assets.worker, { type: 'module' });
      worker.postMessage({ setup: { ...this.setup, timeout } } satisfies QuestionSetup);
      return worker;
    };
    const worker = this.#spare ?? start();
    this.#spare = start();
    return worker;
  }
}

/** Lets the page open without waiting for Python. Editing forgeries needs more than a recording. */
function recordedRun(
  subject: AlgorithmSubject,
  { execution, coin }: RunPlace,
): ShownRun | undefined {
  const isStart = formatExecution(execution) === subject.start && coin === subject.coin;
  return isStart && !isByzantine(subject.model) ? subject.recording : undefined;
}
