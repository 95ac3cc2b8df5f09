import { WorkerSupervisor } from '../isolation/browser/supervisor.js';
import type { AlgorithmSubject, RunPlace } from './place.js';
import type {
  AlgorithmRunner,
  AnswerTo,
  PageQuestion,
  RunnerReply,
  RunnerRequest,
} from './runner.js';

const SEARCHES: readonly PageQuestion[] = ['fromHere', 'anywhere'];

/**
 * Runs the user's code off the main thread. Each request terminates the previous worker and takes
 * a new one, so an infinite loop cannot freeze the page and no module state carries over.
 */
export class WorkerRunner implements AlgorithmRunner {
  /** @param extras what each request contains besides the question */
  constructor(
    readonly subject: AlgorithmSubject,
    readonly supervisor: WorkerSupervisor,
    readonly extras: object = {},
  ) {}

  /** A search goes on until it is stopped. Every other request has a time limit. */
  ask<Q extends PageQuestion>(
    question: Q,
    place: RunPlace,
    onReply: (reply: RunnerReply<AnswerTo<Q>>) => void,
  ): void {
    const { subject, supervisor } = this;
    const request: RunnerRequest = { ...this.extras, question, subject, place };
    // Python reports that it is alive during a search too, so each of its calls can have a limit.
    const isLimited = !SEARCHES.includes(question) || subject.recording !== undefined;
    const timeout = isLimited ? 1000 * subject.timeout : undefined;
    supervisor.begin();
    void supervisor
      .ask<number, RunnerReply<AnswerTo<Q>>>(request, {
        onReport: (steps) => onReply({ steps }),
        timeout,
      })
      .then((end) => {
        supervisor.stop();
        if (end.kind === 'answer') return onReply(end.answer);
        const late = `it did not finish within ${subject.timeout} s`;
        onReply({ error: end.kind === 'crash' ? end.message : late });
      });
  }

  stop(): void {
    this.supervisor.stop();
  }
}

/** A runner for the modules that the page contains. `script` is the worker's own code. */
export function moduleRunner(subject: AlgorithmSubject, script: string): AlgorithmRunner {
  const functions = subject.modules.map(
    ({ code }) => `function(module,exports,require){${code}\n}`,
  );
  const parts = [`const MODULES=[${functions.join(',\n')}];\n`, script];
  const url = URL.createObjectURL(new Blob(parts, { type: 'text/javascript' }));
  return new WorkerRunner(subject, new WorkerSupervisor(() => new Worker(url)));
}
