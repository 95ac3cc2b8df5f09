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
 * Runs the user's code off the main thread. Each request terminates the previous worker and starts
 * a new one, so an infinite loop cannot freeze the page and no module state carries over.
 */
export class WorkerRunner implements AlgorithmRunner {
  readonly #url: string;
  #worker: Worker | undefined;
  #timer: number | undefined;

  constructor(
    readonly subject: AlgorithmSubject,
    script: string,
  ) {
    const functions = subject.modules.map(
      ({ code }) => `function(module,exports,require){${code}\n}`,
    );
    const parts = [`const MODULES=[${functions.join(',\n')}];\n`, script];
    this.#url = URL.createObjectURL(new Blob(parts, { type: 'text/javascript' }));
  }

  /** A search goes on until it is stopped. Every other request has a time limit. */
  ask<Q extends PageQuestion>(
    question: Q,
    place: RunPlace,
    onReply: (reply: RunnerReply<AnswerTo<Q>>) => void,
  ): void {
    this.stop();
    const { subject } = this;
    const end: typeof onReply = (reply) => {
      this.stop();
      onReply(reply);
    };
    const worker = new Worker(this.#url);
    this.#worker = worker;
    worker.onmessage = ({ data }) => ('steps' in data ? onReply : end)(data);
    worker.onerror = ({ message }) => end({ error: message });
    worker.postMessage({ question, subject, place } satisfies RunnerRequest);
    const error = `it did not finish within ${subject.timeout} s`;
    if (!SEARCHES.includes(question))
      this.#timer = window.setTimeout(end, Math.min(1000 * subject.timeout, 2 ** 31 - 1), {
        error,
      });
  }

  stop(): void {
    this.#worker?.terminate();
    window.clearTimeout(this.#timer);
  }
}
