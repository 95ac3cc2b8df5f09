/*
 * The one protocol between a page, or a worker, and the workers that it starts. The supervisor
 * posts a request, and the worker posts any number of `WorkerMessage`s, of which the last is the
 * answer. A worker is never asked to stop. It is terminated, which also works in an endless loop.
 */

import { timeLimit } from '../stopwatch.js';

/**
 * `paused` suspends the time limit, as it is at first. `output` is a report that shows no progress,
 * so it leaves the limit alone. Every other message restarts it.
 */
export type WorkerMessage<Report, Answer> =
  | { readonly kind: 'alive' | 'paused' }
  | { readonly kind: 'report' | 'output'; readonly report: Report }
  | { readonly kind: 'answer'; readonly answer: Answer };

/** How a request has ended. */
export type WorkerEnd<Answer> =
  | { readonly kind: 'answer'; readonly answer: Answer }
  | { readonly kind: 'timeout' }
  | { readonly kind: 'crash'; readonly message: string };

interface AskOptions<Report> {
  readonly onReport: (report: Report) => void;
  /** The longest silence, in milliseconds. Default: no limit. */
  readonly timeout?: number | undefined;
}

const POLL_INTERVAL_MS = 50;

/** Runs one job at a time, each in a worker that has not run anything before. */
export class WorkerSupervisor {
  #spare: Worker | undefined;
  #running: Worker | undefined;
  #timer: ReturnType<typeof setInterval> | undefined;

  constructor(readonly start: () => Worker) {}

  /** Starts the next job's worker in advance. `preparation` tells it what to load meanwhile. */
  prepare(preparation?: object): void {
    this.#spare ??= this.start();
    const spare = this.#spare;
    // A worker whose script has failed to load would never answer.
    spare.onerror = () => {
      if (spare === this.#spare) this.#dropSpare();
    };
    if (preparation) spare.postMessage(preparation);
  }

  /** Stops the current job, and begins another. */
  begin(): void {
    this.stop();
    this.#running = this.#spare ?? this.start();
    this.#spare = undefined;
  }

  /** Sends the job's next request. If the job is stopped, the promise never settles. */
  ask<Report, Answer>(request: object, options: AskOptions<Report>): Promise<WorkerEnd<Answer>> {
    const { onReport, timeout } = options;
    const worker = this.#running!;
    let hasTimedOut: (() => boolean) | undefined;
    return new Promise((resolve) => {
      const end = (how: WorkerEnd<Answer>): void => {
        if (worker !== this.#running) return;
        clearInterval(this.#timer);
        resolve(how);
      };
      if (timeout !== undefined)
        this.#timer = setInterval(
          () => hasTimedOut?.() && end({ kind: 'timeout' }),
          POLL_INTERVAL_MS,
        );
      worker.onerror = ({ message }) => end({ kind: 'crash', message });
      worker.onmessage = ({ data }: MessageEvent<WorkerMessage<Report, Answer>>) => {
        if (worker !== this.#running) return;
        if (data.kind !== 'output') hasTimedOut = limitAfter(data.kind, timeout);
        if ('report' in data) onReport(data.report);
        else if (data.kind === 'answer') end(data);
      };
      worker.postMessage(request);
    });
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#running?.terminate();
    this.#running = undefined;
  }

  /** Stops the job and the spare worker. */
  close(): void {
    this.stop();
    this.#dropSpare();
  }

  #dropSpare(): void {
    this.#spare?.terminate();
    this.#spare = undefined;
  }
}

function limitAfter(kind: string, timeout: number | undefined): (() => boolean) | undefined {
  return kind === 'paused' || timeout === undefined ? undefined : timeLimit(timeout);
}

/** The worker's side of the protocol. Call this before any user code can replace `postMessage`. */
export function postToSupervisor<Report, Answer>(): (
  message: WorkerMessage<Report, Answer>,
) => void {
  return self.postMessage.bind(self);
}
