import type { ProgramInput, ProgramOutput } from './program-message.js';
import { ROLE } from './role.js';

/** Seconds after which a command is ended. */
export const LONGEST = 30;

/**
 * Runs command lines in workers, which can be ended at any time. The next worker is always ready:
 * it takes longer to start one than to check a chain.
 */
export class Program {
  readonly #address: string;
  #ready: Worker;
  #running: Worker | undefined;

  constructor(readonly script: string) {
    this.#address = URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
    this.#ready = this.#start();
  }

  /** Ends what runs still, and begins anew. */
  begin(): RunningProgram {
    this.#running?.terminate();
    this.#running = this.#ready;
    this.#ready = this.#start();
    return new RunningProgram(this.#running, this.script);
  }

  /** Runs a command line without ending the one that runs. */
  aside(input: Omit<ProgramInput, 'script'>): Promise<ProgramOutput | undefined> {
    const worker = this.#start();
    return new RunningProgram(worker, this.script).perform(input).finally(() => worker.terminate());
  }

  #start(): Worker {
    return new Worker(this.#address, { name: ROLE.program });
  }
}

/** Command lines that follow each other, with the same files. */
export class RunningProgram {
  constructor(
    readonly worker: Worker,
    readonly script: string,
  ) {}

  /** What a command line prints; undefined if its time is over. */
  perform(input: Omit<ProgramInput, 'script'>): Promise<ProgramOutput | undefined> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        this.worker.terminate();
        resolve(undefined);
      }, LONGEST * 1000);
      this.worker.onerror = ({ message }) => reject(new Error(message));
      this.worker.onmessage = ({ data }: MessageEvent<ProgramOutput>) => {
        clearTimeout(timer);
        resolve(data);
      };
      this.worker.postMessage({ ...input, script: this.script });
    });
  }
}
