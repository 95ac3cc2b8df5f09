import type { Progress } from '../commands/framework/context.js';
import { grouped } from '../text/count.js';
import type { TaskDescription } from '../work.js';
import { yieldToEventLoop } from './interrupts.js';
import type { Io } from './io.js';

/** Milliseconds until the first line, and between two lines. */
const [FIRST, INTERVAL] = [500, 200];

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

  async at(done: number, unit = this.task.unit): Promise<void> {
    await this.#draw(done, unit);
    await yieldToEventLoop();
  }

  async #draw(done: number, unit: string | undefined): Promise<void> {
    const now = Date.now();
    const isDue = now - this.#start >= FIRST && now - this.#shown >= INTERVAL;
    if (!this.io.stderr.isTerminal || !isDue) return;
    this.#shown = now;
    const seconds = (now - this.#start) / 1000;
    await this.io.stderr.write(`\r\u001b[K${progressWords({ ...this.task, unit }, done, seconds)}`);
  }

  /** Clears the line. */
  async end(): Promise<void> {
    if (this.#shown > 0) await this.io.stderr.write('\r\u001b[K');
  }
}

/** For example, "checked 1,200 links, 600 a second, 50 %, 2 s left". */
function progressWords(
  { doing, unit, total }: Omit<TaskDescription, 'unit'> & { readonly unit: string | undefined },
  done: number,
  seconds: number,
): string {
  const [count, rate] = [done, done / seconds].map((it) => grouped(Math.round(it)));
  const counted = unit === undefined ? doing : `${doing} ${count} ${unit}, ${rate} a second`;
  const whole = unit === undefined ? 1 : total;
  if (whole === undefined) return counted;
  const share = (100 * done) / whole;
  const left = (seconds * (whole - done)) / done;
  return `${counted}, ${share.toFixed(share < 10 ? 1 : 0)} %, ${duration(left)} left`;
}

function duration(seconds: number): string {
  const units: readonly (readonly [number, string])[] = [
    [31_557_600, 'years'],
    [86_400, 'days'],
    [3600, 'h'],
    [60, 'min'],
  ];
  const [size, unit] = units.find(([length]) => seconds >= 2 * length) ?? [1, 's'];
  const count = seconds / size;
  return `${count >= 1e6 ? count.toExponential(1) : Math.round(count)} ${unit}`;
}
