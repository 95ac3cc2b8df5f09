import { readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { type ResultFile, reasonOf, unreadable, unwritable } from '../commands/framework/files.js';

/** Moves a complete temporary file to its place. */
export type Publish = (temporary: string, place: string) => Promise<void>;

/** The assumed precision of file timestamps, in milliseconds. */
const COARSE = 10;

/** How long to wait for a lock, and how often to try, in milliseconds. */
const LOCK = { patience: 2000, pause: 10 };

/**
 * The file to which a check periodically saves its result, atomically. Two checks given the same
 * file would overwrite each other's results, so each inspects the file just before replacing it,
 * and fails if the other has changed it.
 */
export class GuardedResultFile implements ResultFile {
  /** What this command has read or written there. */
  #known: string | undefined;

  /**
   * @param began when this process began, in milliseconds since 1970
   * @param isForced whether to replace the result of another running command
   */
  constructor(
    readonly path: string,
    readonly began: number | undefined,
    readonly isForced: boolean,
    readonly replace: (text: string, publish: Publish) => Promise<void>,
  ) {}

  async read(): Promise<Uint8Array | undefined> {
    const bytes = await readFile(this.path).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return undefined;
      throw unreadable(this.path, reasonOf(error));
    });
    this.#known = bytes?.toString();
    return bytes;
  }

  /** @throws CommandError if another command has written the file since this one began */
  async write(text: string): Promise<void> {
    const age = this.began === undefined ? 0 : Date.now() - this.began;
    await this.replace(text, (temporary, place) =>
      whileLocked(place, async () => {
        if (!this.isForced) await this.#assertMine(temporary, age);
        await rename(temporary, place);
      }),
    );
    this.#known = text;
  }

  /** `age`: how long this process has been running, in milliseconds. */
  async #assertMine(temporary: string, age: number): Promise<void> {
    const found = await readFile(this.path, 'utf8').catch(() => undefined);
    if (found === undefined || found === this.#known) return;
    const isLeft = this.#known === undefined && !(await isYounger(this.path, age, temporary));
    if (isLeft) return;
    const hint = 'give each shard its own result file';
    throw unwritable(this.path, 'another command is writing to it', hint);
  }
}

/**
 * Was a file written within the last `age` milliseconds? `latest` was written just now: the clock
 * of a file server can differ from ours.
 */
async function isYounger(path: string, age: number, latest: string): Promise<boolean> {
  const [written, now] = await Promise.all([stat(path), stat(latest)]);
  return now.mtimeMs - written.mtimeMs < age - COARSE;
}

/**
 * Runs a brief action on a file while other commands wait. A lock that is held for long was left by
 * a killed process, so it is taken over. Where no lock can be created, the action runs without one.
 */
async function whileLocked(path: string, action: () => Promise<void>): Promise<void> {
  const lock = join(dirname(path), `.sameview-${basename(path)}.lock`);
  for (let waited = 0; waited < LOCK.patience; waited += LOCK.pause) {
    const isTaken = await writeFile(lock, '', { flag: 'wx' }).then(
      () => false,
      (error: NodeJS.ErrnoException) => error.code === 'EEXIST',
    );
    if (!isTaken) break;
    await new Promise((resolve) => setTimeout(resolve, LOCK.pause));
  }
  await action().finally(() => rm(lock, { force: true }).catch(() => undefined));
}
