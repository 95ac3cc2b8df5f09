import { readFile, stat } from 'node:fs/promises';
import type { ResultFile } from '../answers/files.js';
import { reasonOf, unreadable, unwritable } from '../answers/files.js';

/**
 * The file in which a check keeps its result, again and again. A reader finds either the previous
 * result or all of this one. Two checks that are given the same file would overwrite each other's
 * results, so one of them is refused: each looks at what is there just before it writes. A lock
 * would stay behind when a process is killed.
 */
export class GuardedResultFile implements ResultFile {
  /** What this command has read or written there. */
  #known: string | undefined;

  /** @param began when this process began, in milliseconds since 1970 */
  constructor(
    readonly path: string,
    readonly began: number | undefined,
    readonly replace: (text: string, check: (temporary: string) => Promise<void>) => Promise<void>,
  ) {}

  async read(): Promise<Uint8Array | undefined> {
    const bytes = await readFile(this.path).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return undefined;
      throw unreadable(this.path, reasonOf(error));
    });
    this.#known = bytes?.toString();
    return bytes;
  }

  /** @throws Refusal if another command has written the file since this one began */
  async write(text: string): Promise<void> {
    const age = this.began === undefined ? 0 : Date.now() - this.began;
    await this.replace(text, (temporary) => this.#assertMine(temporary, age));
    this.#known = text;
  }

  /** `age`: for how many milliseconds this process has been there. */
  async #assertMine(temporary: string, age: number): Promise<void> {
    const found = await readFile(this.path, 'utf8').catch(() => undefined);
    if (found === undefined || found === this.#known) return;
    const isLeft = this.#known === undefined && !(await isYounger(this.path, age, temporary));
    if (isLeft) return;
    const hint = 'give every shard a file of its own';
    throw unwritable(this.path, 'another command writes it at the same time', hint);
  }
}

/** File systems tell the time only so exactly, in milliseconds. */
const COARSE = 10;

/**
 * Was a file written within the last `age` milliseconds? `latest` was written just now: the clock
 * of a file server can differ from ours.
 */
async function isYounger(path: string, age: number, latest: string): Promise<boolean> {
  const [written, now] = await Promise.all([stat(path), stat(latest)]);
  return now.mtimeMs - written.mtimeMs < age - COARSE;
}
