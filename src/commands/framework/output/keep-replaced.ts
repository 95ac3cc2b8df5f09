import { bytesOf, isSameBytes } from '../../../support/input/bytes.js';
import { visible } from '../../../support/text/escape.js';
import { type Files, ignoreSystemError, type Sink } from '../host/files.js';
import type { CommandHost } from '../host/host.js';
import type { Backups } from './backups.js';
import { bytesToReplace, isTexFile } from './regular-files.js';

/* An output may have the name of a file that the user wrote, so that file is copied first. */

/** These commands write proofs and algorithms, which people also write by hand. */
const SOURCE_WRITERS: readonly string[] = ['generate', 'expand', 'solve'];

/** Nobody writes a larger file by hand, and copies of long chains would fill the disk. */
const MAX_COPIED_SIZE = 1 << 20;

type Producer = (sink: Sink) => Promise<void>;

/** Whether a command's output at `path` would replace a file that may be written by hand. */
export async function mayReplaceUsersWork(
  host: CommandHost,
  command: string,
  path: string,
): Promise<boolean> {
  const isSource = SOURCE_WRITERS.includes(command) || isTexFile(path);
  // A scenario discards its output, and `scenarios --update` makes its own copies.
  if (!isSource || path === '-' || host.isScenario || host.files.isInMemory) {
    return false;
  }

  const status = await filesForCopies(host).status(path).catch(ignoreSystemError);
  return status !== undefined && status.size > 0 && status.size <= MAX_COPIED_SIZE;
}

/**
 * Reads a file that is about to be replaced. Returns undefined if there is none, or if it still
 * matches its checksum and so has no work of the user's in it.
 * @throws CommandError if it cannot be read
 */
export async function bytesToKeep(files: Files, path: string): Promise<Uint8Array | undefined> {
  const { matchesChecksum } = await import('./tex-checksum.js');
  const bytes = await bytesToReplace(files, path);
  return bytes && matchesChecksum(bytes) ? undefined : bytes;
}

/** The note on a copied `.tex` file. Any of them may be a key, even a figure without a title. */
export function keyNote(copy: string): string {
  return `note: if ${visible(copy)} is a key, delete it before you publish the folder\n`;
}

/** Under `--watch`, a look at the output must not make the run depend on it. */
export function filesForCopies({ files, unwatchedFiles }: CommandHost): Files {
  return unwatchedFiles ?? files;
}

/**
 * Writes a file. If its contents change, the previous ones are copied after the new ones are
 * complete and before those replace them, so a write that fails makes no copy.
 * @returns the path of the copy, if there is one
 * @throws CommandError, also if the copy fails
 */
export async function writeKeepingCopy(
  files: Files,
  backups: Backups,
  path: string,
  produce: Producer,
): Promise<string | undefined> {
  let copy: string | undefined;
  await files.write(path, async (sink) => {
    const previous = await bytesToKeep(backups.files, path);
    if (previous === undefined) {
      return produce(sink);
    }

    const comparison = new ComparingSink(sink, previous);
    await produce(comparison);
    if (!comparison.isSame) {
      copy = await backups.keep(path, previous);
    }
  });
  return copy;
}

/** Passes everything on to `target`, and compares it with the `expected` bytes on the way. */
class ComparingSink implements Sink {
  /** The expected bytes that have not come yet. Undefined after the first difference. */
  #rest: Uint8Array | undefined;

  constructor(
    readonly target: Sink,
    expected: Uint8Array,
  ) {
    this.#rest = expected;
  }

  get isSame(): boolean {
    return this.#rest?.length === 0;
  }

  write(text: string | Uint8Array): Promise<void> {
    if (this.#rest !== undefined) {
      const bytes = typeof text === 'string' ? bytesOf(text) : text;
      const matches = isSameBytes(bytes, this.#rest.subarray(0, bytes.length));
      this.#rest = matches ? this.#rest.subarray(bytes.length) : undefined;
    }
    return this.target.write(text);
  }
}
