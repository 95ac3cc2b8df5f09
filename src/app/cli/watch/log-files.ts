import { fstatSync } from 'node:fs';
import { readOnce } from '../files/disk-files.js';
import type { Output } from '../io.js';
import { statusOf } from './file-version.js';

/** Recognises the files that receive this process's output, through `> log` or `| tee log`. */
export class LogFiles {
  /** The first text that was written to each stream. */
  readonly #openings = new Map<Output, Buffer>();

  /** Wraps a stream, so that its copies can be recognised. */
  observed(output: Output): Output {
    return {
      ...output,
      write: (text) => {
        if (text.length > 0 && !this.#openings.has(output)) {
          this.#openings.set(output, Buffer.from(text));
        }
        return output.write(text);
      },
    };
  }

  includes(path: string): boolean {
    const status = statusOf(path);
    if (!status?.isFile()) return false;

    const isRedirected = [1, 2]
      .map((descriptor) => fstatSync(descriptor, { bigint: true }))
      .some(({ dev, ino }) => dev === status.dev && ino === status.ino);
    return isRedirected || [...this.#openings.values()].some((it) => startsWith(path, it));
  }
}

function startsWith(path: string, opening: Buffer): boolean {
  try {
    const start = Buffer.alloc(opening.length);
    readOnce(path, start);
    return start.equals(opening);
  } catch {
    return false;
  }
}
