import { relative, resolve } from 'pathe';
import type { Files } from '../../../commands/framework/host/files.js';
import { MemoryFiles } from '../../../commands/framework/host/memory-files.js';
import { importedFiles } from '../../../topics/algorithms/imported-files.js';

/** In-memory files that report which of the original ones a command reads, once for each. */
export class ObservedFiles extends MemoryFiles {
  /** The original files that have not been read, by their absolute paths. */
  readonly #unread: Map<string, Uint8Array>;

  /** `onRead` gets a path relative to `directory`. */
  constructor(
    files: Iterable<readonly [string, string | Uint8Array]>,
    directory: string,
    readonly onRead: (name: string) => void,
  ) {
    super(files, directory);
    this.#unread = new Map(this.contents);
  }

  /** Asking whether a file exists does not read it. */
  override async status(path: string): ReturnType<Files['status']> {
    const bytes = this.contents.get(resolve(this.directory, path));
    return bytes ? { kind: 'file', size: bytes.length } : super.status(path);
  }

  override readWhole(path: string): Promise<Uint8Array> {
    this.#report(path);
    return super.readWhole(path);
  }

  override async resultFile(path: string): ReturnType<Files['resultFile']> {
    const file = await super.resultFile(path);
    const read = (): ReturnType<typeof file.read> => {
      this.#report(path);
      return file.read();
    };
    return { ...file, read };
  }

  /** Another worker loads the algorithm, so its files are reported here. */
  override async assertRunnable(_reference: string, source = ''): Promise<void> {
    const main = resolve(this.directory, source);
    for (const path of await importedFiles(main, this.contents)) this.#report(path);
  }

  #report(path: string): void {
    const absolute = resolve(this.directory, path);
    const original = this.#unread.get(absolute);
    if (original === undefined || original !== this.contents.get(absolute)) return;

    this.#unread.delete(absolute);
    this.onRead(relative(this.directory, absolute));
  }
}
