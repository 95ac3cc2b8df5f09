import { readFile, rename, stat } from 'node:fs/promises';
import {
  type ResultFile,
  reasonOf,
  unreadable,
  unwritable,
} from '../../../commands/framework/host/files.js';
import { FileLock } from './file-lock.js';

/** Moves a complete temporary file to its place. */
export type Publish = (temporary: string, place: string) => Promise<void>;

/** Writes a temporary file, and passes it to `publish`. */
type Replace = (text: string, publish: Publish) => Promise<void>;

/**
 * The file to which a check periodically saves its result, atomically. Two checks given the same
 * file would overwrite each other's results, so each replaces only the content that it found at its
 * start or wrote itself, and fails if the other has changed it.
 */
export class GuardedResultFile implements ResultFile {
  /** What this command last read or wrote there. */
  #lastSeen: string | undefined;

  private constructor(
    readonly path: string,
    readonly isForced: boolean,
    readonly replace: Replace,
  ) {}

  /** @param isForced whether to replace the result of another running command */
  static async open(path: string, isForced: boolean, replace: Replace): Promise<ResultFile> {
    const file = new GuardedResultFile(path, isForced, replace);
    file.#lastSeen = await contentOf(path);
    return file;
  }

  async read(): Promise<Uint8Array | undefined> {
    const bytes = await readFile(this.path).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return undefined;
      throw unreadable(this.path, reasonOf(error));
    });
    this.#lastSeen = bytes?.toString();
    return bytes;
  }

  /** @throws CommandError if another command has written the file since this one opened it */
  async write(text: string): Promise<void> {
    await this.replace(text, async (temporary, place) => {
      const lock = new FileLock(place);
      try {
        do {
          await lock.acquire();
          if (!this.isForced) await this.#assertUnchanged();
        } while (!(await lock.isHeld()));
        await rename(temporary, place);
      } finally {
        await lock.release();
      }
    });
    this.#lastSeen = text;
  }

  async #assertUnchanged(): Promise<void> {
    const found = await contentOf(this.path);
    if (found === undefined || found === this.#lastSeen) return;
    const hint = 'give each command its own output file';
    throw unwritable(this.path, 'another command is writing to it', hint);
  }
}

/** The text of a regular file, if it can be read. Reading a pipe or a device could block. */
async function contentOf(path: string): Promise<string | undefined> {
  const found = await stat(path).catch(() => undefined);
  return found?.isFile() ? readFile(path, 'utf8').catch(() => undefined) : undefined;
}
