import { basename, dirname, join, resolve } from 'node:path';
import { CommandError } from '../../../../commands/framework/command-error.js';
import {
  exists,
  type Files,
  realPathIn,
  reasonOf,
  unwritable,
} from '../../../../commands/framework/host/files.js';
import { bytesOf } from '../../../../support/input/bytes.js';
import { backUp, copyWithRecord } from '../backup.js';
import { bytesToReplace } from '../regular-files.js';

/** A file that `grade` writes. */
export interface GuardedOutput {
  readonly path: string;
  readonly content: string | Uint8Array;
  /** The file whose permissions it gets, if those are not its own. */
  readonly like?: string;
  /** For an input that is edited: the bytes that were read, which it must still hold. */
  readonly original?: Uint8Array;
  /** Whether its folder is handed out to students, and so must not get any copies. */
  readonly isHandedOut?: boolean;
}

/** What happens before a file is replaced, if its hidden copy cannot be made. */
export type CopyFallback =
  /** The file `of` gets a visible backup, with its record. If that fails too, the write fails. */
  | { readonly kind: 'backup'; readonly of: string }
  /** The file is replaced all the same. */
  | { readonly kind: 'overwrite' };

/** What a write has kept of the file that it replaced. */
export type KeptCopy =
  /** The file was missing, empty or unchanged, or is not a regular file. */
  | { readonly kind: 'unneeded' }
  /** There is a copy in `BACKUP_FOLDER`. */
  | { readonly kind: 'hidden' }
  /** The hidden copy failed, and the fallback has made the visible backup at `path`. */
  | { readonly kind: 'backup'; readonly path: string }
  /** The hidden copy failed, and the fallback has copied nothing. */
  | { readonly kind: 'failed' };

export const BACKUP_FOLDER = '.sameview-backups';

/**
 * Writes all the files of one run of `grade`, and makes every copy of the files that they replace
 * (see "Backups" in ../../README.md). It never asks who wrote a file, because even a table that
 * `grade` wrote may be the only place that has an edit.
 */
export class Guard {
  /** This run's folder of copies, by the folder that contains `BACKUP_FOLDER`. */
  readonly #runFolders = new Map<string, Promise<string>>();
  readonly #feedbackFolders = new Map<string, Promise<void>>();

  /** @param table the grade table's file, next to which copies of feedback are kept too */
  constructor(
    readonly files: Files,
    readonly table: string | undefined,
  ) {}

  /**
   * Makes a visible backup that the plan has asked for, of a table and its record.
   * @throws CommandError
   */
  makePlannedBackup(path: string, backup: string): Promise<void> {
    return copyWithRecord(this.files, path, backup);
  }

  /**
   * Writes a file, after copying its previous contents if they differ.
   * @throws CommandError
   */
  async write(output: GuardedOutput, fallback: CopyFallback): Promise<KeptCopy> {
    const { path, content, like, original } = output;
    const bytes = typeof content === 'string' ? bytesOf(content) : content;

    const hidden = await this.#tryHiddenCopy(output, bytes);
    const kept = hidden.kind === 'failed' ? await this.#fallBack(fallback) : hidden;

    await (original === undefined
      ? this.files.write(path, (sink) => sink.write(bytes), { like })
      : this.files.replace(path, original, bytes));
    return kept;
  }

  /** Copies a file to `BACKUP_FOLDER`, if replacing it with `bytes` would lose anything. */
  async #tryHiddenCopy(output: GuardedOutput, bytes: Uint8Array): Promise<KeptCopy> {
    try {
      const previous = await bytesToReplace(this.files, output.path);
      if (previous === undefined || previous.length === 0 || isSameBytes(previous, bytes)) {
        return { kind: 'unneeded' };
      }
      await this.#writeHiddenCopy(output, previous);
      return { kind: 'hidden' };
    } catch (error) {
      if (!(error instanceof CommandError)) {
        throw error;
      }
      return { kind: 'failed' };
    }
  }

  async #fallBack(fallback: CopyFallback): Promise<KeptCopy> {
    const path = fallback.kind === 'backup' ? await backUp(this.files, fallback.of) : undefined;
    return path === undefined ? { kind: 'failed' } : { kind: 'backup', path };
  }

  async #writeHiddenCopy(output: GuardedOutput, bytes: Uint8Array): Promise<void> {
    const { files } = this;
    const home = this.#homeOf(output);

    let copy = await this.#placeFor(output, home);
    // One run may write a file twice, if two options name it.
    if (await exists(files, copy)) {
      this.#runFolders.delete(home);
      copy = await this.#placeFor(output, home);
    }
    await files.write(copy, (sink) => sink.write(bytes), { like: output.like ?? output.path });
  }

  /** Returns the folder whose `BACKUP_FOLDER` gets the copy of an output. */
  #homeOf({ path, isHandedOut }: GuardedOutput): string {
    if (!isHandedOut) {
      return dirname(path);
    }
    return this.table === undefined ? join(dirname(path), '..') : dirname(this.table);
  }

  /** Returns the path for a copy, after making its folder. */
  async #placeFor({ path, isHandedOut }: GuardedOutput, home: string): Promise<string> {
    const { files } = this;
    const run = await madeOnce(this.#runFolders, home, () => makeRunFolder(files, home));
    if (!isHandedOut) {
      return join(run, basename(path));
    }

    // The files in a private folder need not be private themselves.
    const folder = join(run, basename(resolve(files.directory, dirname(path))));
    await madeOnce(this.#feedbackFolders, folder, () =>
      files.makeFolder(folder, { like: dirname(path) }),
    );
    return join(folder, basename(path));
  }
}

/** Makes the value for a key only once, so that concurrent writes share their folders. */
function madeOnce<T>(made: Map<string, T>, key: string, make: () => T): T {
  const value = made.get(key) ?? make();
  made.set(key, value);
  return value;
}

/** Makes the next numbered folder in the hidden folder, and that one too if it is missing. */
async function makeRunFolder(files: Files, home: string): Promise<string> {
  const hidden = join(home, BACKUP_FOLDER);
  // In a student's project, a link could lead anywhere.
  if ((await realPathIn(files, hidden)) !== join(await realPathIn(files, home), BACKUP_FOLDER)) {
    throw unwritable(hidden, 'it is a symbolic link');
  }
  // Whoever may replace the files, such as another grader, must be able to add copies too.
  if (!(await exists(files, hidden))) {
    await files.makeFolder(hidden, { like: home });
  }

  const entries = await files.list(hidden).catch((error: unknown) => {
    throw unwritable(hidden, reasonOf(error));
  });
  const names = entries.map(({ name }) => name);
  if (!names.includes('.gitignore')) {
    await files.write(join(hidden, '.gitignore'), (sink) => sink.write('*\n'));
  }

  const numbers = names.filter((name) => /^\d{1,9}$/.test(name)).map(Number);
  const lastNumber = numbers.reduce((a, b) => Math.max(a, b), 0);
  const folder = join(hidden, `${lastNumber + 1}`);
  await files.makeFolder(folder, { like: home });
  return folder;
}

function isSameBytes(first: Uint8Array, second: Uint8Array): boolean {
  return first.length === second.length && first.every((byte, index) => byte === second[index]);
}
