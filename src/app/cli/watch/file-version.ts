import { createHash } from 'node:crypto';
import { type BigIntStats, readFileSync, statSync } from 'node:fs';

/** Some file systems store times in steps of two seconds. */
const TIME_RESOLUTION_MS = 2000;

/** Hashing a larger file at every poll would take too long. */
const MAX_HASHED_BYTES = 1 << 20;

/** The state of a path at one moment. All folders count as the same, whatever they contain. */
export class FileVersion {
  /** When the file or its attributes last changed, in milliseconds. It is 0 for anything else. */
  readonly changedAt: number;
  readonly #stamp: string;
  /** Only kept while the file is so new that another write could leave its stamp unchanged. */
  #hash: string | undefined;

  constructor(readonly path: string) {
    const status = statusOf(path);
    this.changedAt = status?.isFile() ? Number(status.ctimeMs) : 0;
    this.#stamp = stampOf(status);
    const isHashed = this.#isRecent() && Number(status?.size) <= MAX_HASHED_BYTES;
    this.#hash = isHashed ? hashOf(path) : undefined;
  }

  isCurrent(): boolean {
    if (stampOf(statusOf(this.path)) !== this.#stamp) return false;
    if (this.#hash === undefined) return true;

    const isLastComparison = !this.#isRecent();
    if (hashOf(this.path) !== this.#hash) return false;
    if (isLastComparison) this.#hash = undefined;
    return true;
  }

  #isRecent(): boolean {
    return Date.now() - this.changedAt <= TIME_RESOLUTION_MS;
  }
}

/** Returns undefined if the path is missing or cannot be reached. */
export function statusOf(path: string): BigIntStats | undefined {
  try {
    return statSync(path, { bigint: true, throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}

/** It includes `ctime`, because tools such as `cp -p` restore the modification time. */
function stampOf(status: BigIntStats | undefined): string {
  if (status === undefined) return 'missing';
  const { mode, ino, size, mtimeNs, ctimeNs } = status;
  return (status.isFile() ? [mode, ino, size, mtimeNs, ctimeNs] : [mode]).join();
}

function hashOf(path: string): string {
  try {
    return createHash('sha256').update(readFileSync(path)).digest('hex');
  } catch {
    return 'unreadable';
  }
}
