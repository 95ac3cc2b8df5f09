import type { Progress } from '../../commands/framework/host/context.js';
import { progressText } from '../../report/progress.js';
import type { TaskDescription } from '../../support/work.js';
import { yieldToEventLoop } from './interrupts.js';
import type { Io, Output } from './io.js';

/** Milliseconds until the first line, and between two lines. */
const [FIRST_DELAY_MS, INTERVAL_MS] = [500, 200];

const ERASE_LINE = '\r\u001b[K';

/** The outputs whose last line shows progress. Nested tasks share that line. */
const showingProgress = new WeakSet<Output>();

/** Wraps an output so that a note replaces the progress line instead of continuing it. */
export function erasingProgress(output: Output): Output {
  return {
    isTerminal: output.isTerminal,
    columns: output.columns,
    async write(text) {
      await Promise.all([text.length > 0 && eraseProgress(output), output.write(text)]);
    },
  };
}

async function eraseProgress(output: Output): Promise<void> {
  if (showingProgress.delete(output)) await output.write(ERASE_LINE);
}

/**
 * Shows a task's progress on one self-updating line of standard error, if that is a terminal.
 */
export class ProgressLine implements Progress {
  readonly #start = Date.now();
  #shown = 0;

  constructor(
    readonly io: Io,
    readonly task: TaskDescription,
  ) {}

  async at(done: number | string): Promise<void> {
    await this.#draw(done);
    await yieldToEventLoop();
  }

  async keep(line: string): Promise<void> {
    if (this.io.stderr.isTerminal) await this.io.stderr.write(`${ERASE_LINE}${line}\n`);
  }

  async #draw(done: number | string): Promise<void> {
    const now = Date.now();
    const isDue = now - this.#start >= FIRST_DELAY_MS && now - this.#shown >= INTERVAL_MS;
    if (!this.io.stderr.isTerminal || !isDue) return;
    this.#shown = now;
    const seconds = (now - this.#start) / 1000;
    showingProgress.add(this.io.stderr);
    await this.io.stderr.write(`${ERASE_LINE}${progressText(this.task, done, seconds)}`);
  }

  /** Clears the line. */
  async end(): Promise<void> {
    if (this.#shown > 0) await eraseProgress(this.io.stderr);
  }
}
