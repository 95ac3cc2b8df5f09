import type { FolderEntry, ResultFile, Sink } from '../../../commands/framework/host/files.js';
import { DiskFiles } from './disk-files.js';

const discard = async (): Promise<undefined> => undefined;

/** The disk for a recorded scenario. Output files are produced in full, but never written. */
export class DiscardingFiles extends DiskFiles {
  readonly #folders = new Set<string>();

  override assertWritable = discard;
  override freeSpace = discard;

  override async makeFolder(path: string): Promise<void> {
    this.#folders.add(path);
  }

  override async list(folder: string): Promise<readonly FolderEntry[]> {
    return this.#folders.has(folder) ? [] : super.list(folder);
  }

  override write(path: string, produce: (sink: Sink) => Promise<void>): Promise<void> {
    return this.io.writeDiscarded?.(path, produce) ?? produce({ write: discard });
  }

  override async resultFile(path: string): Promise<ResultFile> {
    return { path, read: discard, write: discard };
  }
}
