import { isByzantine } from '../../../model/failures/adversary.js';
import { formatExecution } from '../../../model/notation/notation.js';
import type { PyodideSetup } from '../isolation/browser/pyodide.js';
import { pythonWorker } from '../isolation/browser/python-assets.js';
import { WorkerSupervisor } from '../isolation/browser/supervisor.js';
import type { AlgorithmSubject, RunPlace } from './place.js';
import type { AlgorithmRunner, RunnerOffer, RunnerRequest } from './runner.js';
import type { ShownRun } from './shown-run.js';
import { WorkerRunner } from './worker-runner.js';

/** A question, with what a worker needs to run the algorithm in Python. */
export interface PythonRequest extends RunnerRequest {
  readonly setup: Omit<PyodideSetup, 'timeout'>;
}

/**
 * Answers the questions of a Python algorithm's page in the playground's frame. The page itself has
 * only a recording, so that a saved copy works without the site.
 */
export class PythonRunners implements RunnerOffer {
  readonly #supervisors: WorkerSupervisor[] = [];
  #isClosed = false;

  constructor(readonly setup: PythonRequest['setup']) {}

  newRunner(subject: AlgorithmSubject): AlgorithmRunner {
    const { setup } = this;
    const supervisor = new WorkerSupervisor(() => pythonWorker(setup.assets));
    const runner = new WorkerRunner(subject, supervisor, { setup });
    this.#supervisors.push(supervisor);
    let timer: number | undefined;
    const stop = (): void => {
      runner.stop();
      clearTimeout(timer);
    };
    const ask: AlgorithmRunner['ask'] = (question, place, onReply) => {
      stop();
      if (this.#isClosed) return;
      const answer = question === 'run' && recordedRun(subject, place);
      if (answer) timer = window.setTimeout(onReply, 0, { answer });
      else runner.ask(question, place, onReply);
      // The reader's next edit should not have to wait for an interpreter.
      if (question === 'run') supervisor.prepare({ prepare: { ...setup.assets, seeds: [0] } });
    };
    return { ask, stop };
  }

  close(): void {
    this.#isClosed = true;
    for (const supervisor of this.#supervisors) supervisor.close();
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
