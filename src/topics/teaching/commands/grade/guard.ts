import { dirname, join } from 'node:path';
import { CommandError } from '../../../../commands/framework/command-error.js';
import type { Files } from '../../../../commands/framework/host/files.js';
import { Backups } from '../../../../commands/framework/output/backups.js';
import { bytesToReplace } from '../../../../commands/framework/output/regular-files.js';
import { bytesOf, isSameBytes } from '../../../../support/input/bytes.js';
import { backUp, copyWithRecord } from '../backup.js';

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

/**
 * Writes all the files of one run of `grade`, and makes every copy of the files that they replace
 * (see "Backups" in ../../README.md). It never asks who wrote a file, because even a table that
 * `grade` wrote may be the only place that has an edit.
 */
export class Guard {
  readonly #backups: Backups;

  /** @param table the grade table's file, next to which copies of feedback are kept too */
  constructor(
    readonly files: Files,
    readonly table: string | undefined,
  ) {
    this.#backups = new Backups(files);
  }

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
      const { path, like, isHandedOut } = output;
      const home = isHandedOut ? this.#homeOutside(path) : undefined;
      await this.#backups.keep(path, previous, { like, home });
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

  /** Returns the folder that gets the copies of a file that is handed out. */
  #homeOutside(path: string): string {
    return this.table === undefined ? join(dirname(path), '..') : dirname(this.table);
  }
}
