import { closeSync, openSync, readSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const NO_CALL = -1;

const cleanupRegistry = new FinalizationRegistry<number>(closeSync);

/**
 * A file that the Python driver maps into memory, to note which call of a batch is running. Unlike
 * a line of output, that takes no system call, and it can still be read if Python hangs or crashes.
 */
export class CallCell {
  private constructor(readonly descriptor: number) {
    cleanupRegistry.register(this, descriptor);
    this.clear();
  }

  /**
   * Returns undefined if there is no writable temporary folder, and on Windows, which may refuse to
   * delete a mapped file.
   * @param share lets the driver open the file, which is deleted as soon as this returns
   */
  static create(share: (path: string) => void): CallCell | undefined {
    if (process.platform === 'win32') return undefined;
    const path = join(tmpdir(), `sameview-${process.pid}-${process.hrtime.bigint()}`);
    try {
      const descriptor = openSync(path, 'wx+', 0o600);
      try {
        const cell = new CallCell(descriptor);
        share(path);
        return cell;
      } finally {
        rmSync(path, { force: true });
      }
    } catch (error) {
      if (error instanceof Error && 'syscall' in error) return undefined;
      throw error;
    }
  }

  clear(): void {
    writeSync(this.descriptor, Int32Array.of(NO_CALL), 0, Int32Array.BYTES_PER_ELEMENT, 0);
  }

  /** The number of the last call that has begun since `clear`, if the driver has noted any. */
  read(): number | undefined {
    const content = Int32Array.of(NO_CALL);
    readSync(this.descriptor, content, { position: 0 });
    return content[0] === NO_CALL ? undefined : content[0];
  }
}
