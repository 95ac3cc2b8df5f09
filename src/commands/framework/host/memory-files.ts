import { basename, dirname, resolve, sep } from 'node:path';
import { bytesOf, GrowingBuffer } from '../../../support/input/bytes.js';
import { usageError } from '../command-error.js';
import { type Files, type FolderEntry, type ResultFile, type Sink, unwritable } from './files.js';

/** Files that exist only in memory. A folder exists if a file is in it. */
export class MemoryFiles implements Files {
  readonly isInMemory = true;
  /** Keyed by absolute path. */
  readonly contents = new Map<string, Uint8Array>();
  /** Files written by commands, keyed by the path as given, with forward slashes. */
  readonly written = new Map<string, Uint8Array>();
  readonly #folders = new Map<string, Map<string, FolderEntry['kind']>>();

  constructor(
    files: Iterable<readonly [string, string | Uint8Array]>,
    readonly directory = '/files',
  ) {
    this.#folder(this.#absolute('.'));
    for (const [path, it] of files) this.#put(path, typeof it === 'string' ? bytesOf(it) : it);
  }

  async status(path: string): ReturnType<Files['status']> {
    if (this.#folders.has(this.#absolute(path))) return { kind: 'folder', size: 0 };
    return { kind: 'file', size: (await this.readWhole(path)).length };
  }

  async list(folder: string): Promise<readonly FolderEntry[]> {
    const entries = [...(this.#folders.get(this.#absolute(folder)) ?? [])];
    return entries
      .map(([name, kind]) => ({ name, kind }))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  async *read(path: string): AsyncGenerator<Uint8Array> {
    yield await this.readWhole(path);
  }

  async readWhole(path: string): Promise<Uint8Array> {
    const bytes = this.contents.get(this.#absolute(path));
    if (bytes === undefined) throw Object.assign(new Error(path), { code: 'ENOENT' });
    return bytes;
  }

  async write(path: string, produce: (sink: Sink) => Promise<void>): Promise<void> {
    await this.assertWritable(path);
    const sink = new MemorySink(path);
    await produce(sink);
    const bytes = sink.bytes.slice();
    this.#put(path, bytes);
    this.written.set(path.replaceAll(sep, '/'), bytes);
  }

  /** Nothing else can have changed the file. */
  replace(path: string, _: Uint8Array, edited: Uint8Array): Promise<void> {
    return this.write(path, (sink) => sink.write(edited));
  }

  async assertWritable(path: string): Promise<void> {
    if (this.#folders.has(this.#absolute(path))) throw unwritable(path, 'it is a folder');
  }

  async assertRunnable(reference: string): Promise<void> {
    throw usageError(
      `cannot run ${reference}: in-memory files support only bundled algorithms`,
      'omit "files" and put the algorithm on disk',
    );
  }

  async makeFolder(path: string): Promise<void> {
    this.#folder(this.#absolute(path));
  }

  async resultFile(path: string): Promise<ResultFile> {
    return {
      path,
      read: async () => this.contents.get(this.#absolute(path)),
      write: (text) => this.write(path, (sink) => sink.write(text)),
    };
  }

  #put(path: string, bytes: Uint8Array): void {
    const whole = this.#absolute(path);
    this.contents.set(whole, bytes);
    this.#folder(dirname(whole)).set(basename(whole), 'file');
  }

  /** The entries of a folder, creating it if needed. */
  #folder(whole: string): Map<string, FolderEntry['kind']> {
    const entries = this.#folders.get(whole) ?? new Map();
    this.#folders.set(whole, entries);
    if (dirname(whole) !== whole) this.#folder(dirname(whole)).set(basename(whole), 'folder');
    return entries;
  }

  #absolute(path: string): string {
    return resolve(this.directory, path).replace(/(.)\/$/, '$1');
  }
}

/** Output is capped because a chain can be far larger than memory. */
const MAX_MEBIBYTES = 256;

/** Collects what is written to the output called `name`. */
export class MemorySink implements Sink {
  readonly #buffer = new GrowingBuffer();
  isFull = false;

  constructor(readonly name: string) {}

  get bytes(): Uint8Array {
    return this.#buffer.bytes;
  }

  async write(text: string | Uint8Array): Promise<void> {
    const bytes = typeof text === 'string' ? bytesOf(text) : text;
    if (this.isFull) return;
    this.isFull = this.#buffer.length + bytes.length > MAX_MEBIBYTES * 2 ** 20;
    if (this.isFull)
      throw unwritable(
        this.name,
        `in-memory output is limited to ${MAX_MEBIBYTES} MiB`,
        'request a smaller part, or write to a file on disk',
      );
    this.#buffer.add(bytes);
  }
}
