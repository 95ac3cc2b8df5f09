import type { NamedRun } from '../../run/named-run.js';
import { RunRecorder } from '../protocol/run-recorder.js';
import type { TraceEvent, TraceHeader } from './event.js';

/** Keeps the events of a trace, and hands them to the recorder of runs. */
export class TraceRecorder {
  readonly #recorder: RunRecorder;
  readonly #events: TraceEvent[] = [];

  constructor(readonly header: TraceHeader) {
    this.#recorder = new RunRecorder(header.servers.length);
  }

  get run(): NamedRun {
    return { run: this.#recorder.run(), names: this.header.servers };
  }

  /** Each event, and how far each server has come in the run by then. */
  get steps(): readonly { readonly event: TraceEvent; readonly kept: readonly number[] }[] {
    return this.#recorder.lengths().map((kept, i) => ({ event: this.#events[i]!, kept }));
  }

  push(event: TraceEvent): void {
    const server = 'server' in event ? this.header.servers.indexOf(event.server) : -1;
    if (server >= 0) this.#recorder.infer(server, event);
    this.#recorder.endStep();
    this.#events.push(event);
  }
}
