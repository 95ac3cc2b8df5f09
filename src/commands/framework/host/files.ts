import { resolve } from 'node:path';
import { diagnosticOf } from '../../../support/input/diagnostic.js';
import type { Chunks } from '../../../support/input/input.js';
import { CommandError } from '../command-error.js';

/**
 * A command's file system, on disk or in memory. Methods that read throw an error for `reasonOf`;
 * all others throw CommandError.
 */
export interface Files {
  /** The base directory for relative paths. */
  readonly directory: string;
  /** Set if the files are copies in memory, so that replacing one loses nothing. */
  readonly isInMemory?: true;
  /** Follows symbolic links. */
  status(path: string): Promise<{ readonly kind: FolderEntry['kind']; readonly size: number }>;
  /** Resolves the symbolic links in a path that need not exist. Absent if there can be none. */
  realPath?(path: string): Promise<string>;
  list(folder: string): Promise<readonly FolderEntry[]>;
  /**
   * Reads an input in chunks. The command may not overwrite the file afterwards. With
   * `reusesBuffer`, which is for regular files, a chunk is valid only until the next one is
   * requested.
   */
  read(path: string, reusesBuffer?: boolean): Chunks;
  /**
   * Returns a small regular file at once, for a search among very many. The bytes are valid only
   * until the next call. Returns undefined if the file is large or unreadable, so that `read` must
   * do it.
   */
  peek?(path: string): Uint8Array | undefined;
  readWhole(path: string): Promise<Uint8Array>;
  /** The file appears only after `produce` has written all of it. */
  write(path: string, produce: (sink: Sink) => Promise<void>, access?: Access): Promise<void>;
  /** Edits an input in one step. It fails if the file no longer holds the `original` bytes. */
  replace(path: string, original: Uint8Array, edited: Uint8Array): Promise<void>;
  /** Fails early, before a long task, if its output file cannot be written. */
  assertWritable(path: string, access?: Access): Promise<void>;
  /** The number of bytes that a new file could hold. Undefined if unknown, or for a device. */
  freeSpace?(path: string): Promise<bigint | undefined>;
  /** Rejects user code that may not run. `source` is the file or package in `reference`. */
  assertRunnable(reference: string, source: string): Promise<void>;
  makeFolder(path: string, access?: FolderAccess): Promise<void>;
  /** Opens a result file. What other commands write to it after the first call is protected. */
  resultFile(path: string): Promise<ResultFile>;
}

/** Who may use a new file or folder. Without it, a file keeps the permissions that it had. */
export interface Access {
  /** The existing file or folder whose permissions, group and owner it gets. */
  readonly like?: string | undefined;
}

export interface FolderAccess extends Access {
  /** Whether only its owner may use the folder, even if it exists already. */
  readonly isPrivate?: boolean;
}

export interface FolderEntry {
  readonly name: string;
  readonly kind: 'file' | 'folder' | 'link' | 'other';
}

/** Accepts text as a string or as UTF-8 bytes. After `write`, the caller may reuse the bytes. */
export interface Sink {
  write(text: string | Uint8Array): Promise<void>;
}

/** The file to which a long task periodically saves its result. */
export interface ResultFile {
  readonly path: string;
  /** Reads what an earlier command saved. This command may then replace it. */
  read(): Promise<Uint8Array | undefined>;
  write(text: string): Promise<void>;
}

export function exists(files: Files, path: string): Promise<boolean> {
  return files.status(path).then(
    () => true,
    () => false,
  );
}

/** Returns the same absolute path for all paths to one file. */
export async function realPathIn(files: Files, path: string): Promise<string> {
  return (await files.realPath?.(path)) ?? resolve(files.directory, path);
}

/** Whether an argument names a folder. `-` always means a standard stream. */
export async function isFolder(files: Files, path: string): Promise<boolean> {
  const status = await files.status(path).catch(() => undefined);
  return path !== '-' && status?.kind === 'folder';
}

export function unreadable(path: string, reason: string): CommandError {
  const isPattern = reason === NO_SUCH_FILE && /^[^\s@]*[*?][^\s@]*$/.test(path);
  const hint = isPattern
    ? 'this pattern matches no file, or no shell has expanded it; in a scenario, name each file'
    : undefined;
  return new UnreadableError(path, reason, hint);
}

/** Thrown if the file or folder at `path` cannot be read. */
export class UnreadableError extends CommandError {
  constructor(
    readonly path: string,
    reason: string,
    hint?: string,
  ) {
    super(diagnosticOf('file.unreadable', undefined, `cannot read ${path}: ${reason}`, hint));
  }
}

const NO_SUCH_FILE = 'no such file or folder';

/** Whether an error comes from the operating system, and so is no bug. */
export function isSystemError(error: unknown): error is Error & { readonly code: unknown } {
  return error instanceof Error && 'code' in error;
}

/** A handler for `catch` that turns a system error into undefined, and rethrows any other. */
export function ignoreSystemError(error: unknown): undefined {
  if (!isSystemError(error)) {
    throw error;
  }
  return undefined;
}

/** Describes an operating system error. */
export function reasonOf(error: unknown): string {
  const code = isSystemError(error) ? String(error.code) : '';
  const reasons: Readonly<Record<string, string>> = {
    ENOENT: NO_SUCH_FILE,
    EACCES: 'permission denied',
    EISDIR: 'it is a folder',
    ENOTDIR: 'part of the path is not a folder',
    EFBIG: 'file too large',
    ENOSPC: 'no space left on device',
    EROFS: 'the file system is read-only',
  };
  return reasons[code] ?? (error instanceof Error ? error.message : String(error));
}

export function unwritable(path: string, reason: string, hint?: string): CommandError {
  const message = `cannot write ${path}: ${reason}`;
  return new CommandError(diagnosticOf('file.unwritable', undefined, message, hint));
}
