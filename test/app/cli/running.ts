import { spawn } from 'node:child_process';
import { setImmediate } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

const PROGRAM = fileURLToPath(new URL('../../../bin/sameview.js', import.meta.url));
const TELL_TIME = new URL('tell-processor-time.mjs', import.meta.url).href;

/** The program in a process of its own, with a standard input that gives nothing. */
export class Running {
  /** The milliseconds of processor time that it has told so far. */
  time = 0;
  /** How often it has told that: 50 times a second. */
  told = 0;
  /** What else it wrote to standard error. */
  messages = '';
  /** Its exit code, or the signal that ended it. */
  readonly status: Promise<number | NodeJS.Signals>;
  readonly #child;

  constructor(argv: readonly string[], folder: string) {
    this.#child = spawn(process.execPath, ['--import', TELL_TIME, PROGRAM, ...argv], {
      cwd: folder,
      stdio: ['pipe', 'ignore', 'pipe'],
    });
    this.#child.stderr.on('data', (text: Buffer) => {
      this.messages += String(text).replace(/^\d+\n/gm, (time) => {
        this.time = Number(time);
        this.told++;
        return '';
      });
    });
    this.status = new Promise((resolve) =>
      this.#child.once('close', (code, signal) => resolve(code ?? signal!)),
    );
  }

  /** Sends a signal. Gives how it ended, and how long the processor still worked. */
  async interrupt(
    signal: NodeJS.Signals,
  ): Promise<{ status: number | NodeJS.Signals; after: number }> {
    // On a busy machine, times that are still in the pipe would count as work after the signal. So
    // the program is paused until a whole turn of the event loop has read them.
    this.#child.kill('SIGSTOP');
    await setImmediate();
    await setImmediate();
    const before = this.time;
    this.#child.kill(signal);
    this.#child.kill('SIGCONT');
    return { status: await this.status, after: this.time - before };
  }
}
