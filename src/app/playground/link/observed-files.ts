import { relative, resolve } from 'pathe';
import { CommandError } from '../../../commands/framework/command-error.js';
import type { Files } from '../../../commands/framework/host/files.js';
import { MemoryFiles } from '../../../commands/framework/host/memory-files.js';
import { diagnosticOf } from '../../../support/input/diagnostic.js';
import { importedFiles } from '../../../topics/algorithms/imported-files.js';

const NAME_ONLY = 'this file is too large or is not text, so the playground has only its name';

/** In-memory files that report which of the original ones a command reads, once for each. */
export class ObservedFiles extends MemoryFiles {
  /** The original files that have not been read, by their absolute paths. */
  readonly #unread: Map<string, Uint8Array>;
  /** The files that the document stores as an empty list of bytes. */
  readonly #namesOnly: ReadonlySet<string>;

  /** `onRead` gets a path relative to `directory`. */
  constructor(
    files: readonly (readonly [string, string | Uint8Array])[],
    directory: string,
    readonly onRead: (name: string) => void,
  ) {
    super(files, directory);
    this.#unread = new Map(this.contents);
    const namesOnly = files.filter(([, it]) => typeof it !== 'string' && it.length === 0);
    this.#namesOnly = new Set(namesOnly.map(([path]) => resolve(directory, path)));
  }

  /** Asking whether a file exists does not read it. */
  override async status(path: string): ReturnType<Files['status']> {
    const bytes = this.contents.get(resolve(this.directory, path));
    return bytes ? { kind: 'file', size: bytes.length } : super.status(path);
  }

  override async readWhole(path: string): Promise<Uint8Array> {
    this.#report(path);
    if (this.#namesOnly.has(resolve(this.directory, path))) {
      throw new CommandError(diagnosticOf('format.encoding', undefined, NAME_ONLY), path);
    }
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
