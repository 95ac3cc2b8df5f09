import { readFile, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';

/** How long to wait for one holder, and how often to try, in milliseconds. */
const [STALE_AFTER_MS, RETRY_MS] = [2000, 10];

/**
 * Makes other commands wait during a brief action on a file. The lock is a hidden file that
 * contains its holder's ID. Versions before 1.1.0 leave it empty, which counts as another ID.
 */
export class FileLock {
  readonly #id = crypto.randomUUID();
  readonly #path: string;
  /** False where no lock can be created. The action then runs without one. */
  #canLock = true;

  constructor(file: string) {
    this.#path = join(dirname(file), `.sameview-${basename(file)}.lock`);
  }

  /** Waits for the lock. A holder that keeps it for long was probably killed, and loses it. */
  async acquire(): Promise<void> {
    let [holder, waited]: [string | undefined, number] = [undefined, 0];
    while (await this.#isTaken()) {
      const now = await this.#holder();
      [holder, waited] = [now, now === holder ? waited + RETRY_MS : 0];
      if (waited < STALE_AFTER_MS) await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
      else await this.#remove();
    }
  }

  /** Whether the holder may still act. It loses the lock if it is suspended for too long. */
  async isHeld(): Promise<boolean> {
    return !this.#canLock || (await this.#holder()) === this.#id;
  }

  /** Removes the lock, unless another command has taken it over. */
  async release(): Promise<void> {
    if ((await this.#holder()) === this.#id) await this.#remove();
  }

  /** Tries to create the lock, and returns whether another command has it. */
  async #isTaken(): Promise<boolean> {
    if (!this.#canLock) return false;
    const failure = await writeFile(this.#path, this.#id, { flag: 'wx' }).then(
      () => undefined,
      (error: NodeJS.ErrnoException) => error.code,
    );
    this.#canLock = failure === undefined || failure === 'EEXIST';
    return failure === 'EEXIST';
  }

  #holder(): Promise<string | undefined> {
    return readFile(this.#path, 'utf8').catch(() => undefined);
  }

  async #remove(): Promise<void> {
    await rm(this.#path, { force: true }).catch(() => {
      this.#canLock = false;
    });
  }
}
