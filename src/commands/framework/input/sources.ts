import type { Style } from '../../../report/style.js';
import type { Chunks, TextSource } from '../../../support/input/input.js';
import { pickLines } from '../../../support/input/pick-lines.js';
import type { Files } from '../host/files.js';

/** How many bytes of a stream are kept, because a stream cannot be read twice. */
const STREAM_LIMIT = 8 << 20;

/** How far into a file to look for a line. This bounds the delay before an error is printed. */
const FILE_LIMIT = 1 << 30;

/**
 * Gives diagnostics access to the lines that they point at. A file is read a second time, and only
 * when a diagnostic is printed, so valid input costs nothing.
 */
export class Sources {
  readonly #kept = new Map<string, TextSource>();

  constructor(readonly files: Files) {}

  /** Registers text that is not in a file, such as a command-line argument. */
  add(source: string, text: string): void {
    this.#kept.set(source, text);
  }

  /** Passes a stream through, and keeps a copy of its beginning. */
  async *record(source: string, stream: Chunks): AsyncGenerator<Uint8Array> {
    const copies: Uint8Array[] = [];
    this.#kept.set(source, copies);
    let length = 0;
    for await (const chunk of stream) {
      if (length < STREAM_LIMIT) copies.push(new Uint8Array(chunk));
      else if (length < Infinity) dropPartialLine(copies);
      length = length < STREAM_LIMIT ? length + chunk.length : Infinity;
      yield chunk;
    }
  }

  /**
   * Calls `render` with a style that can quote source lines. Rendering is synchronous and reading
   * is not, so a first pass collects the wanted lines. If there are any, a second pass gets them.
   */
  async renderWithSources<Result>(style: Style, render: (style: Style) => Result): Promise<Result> {
    const wanted = new Map<string, Set<number>>();
    const collect = (source: string, line: number): undefined => {
      wanted.set(source, (wanted.get(source) ?? new Set<number>()).add(line));
    };
    const unquoted = render({ ...style, sourceLine: collect });
    if (wanted.size === 0) return unquoted;
    const found = new Map<string, ReadonlyMap<number, string> | undefined>();
    // An unreadable source must not hide the diagnostic, which is complete without the excerpt.
    for (const [source, lines] of wanted)
      found.set(source, await this.#read(source, lines).catch(() => undefined));
    return render({ ...style, sourceLine: (source, line) => found.get(source)?.get(line) });
  }

  async #read(
    source: string,
    lines: ReadonlySet<number>,
  ): Promise<ReadonlyMap<number, string> | undefined> {
    const kept = this.#kept.get(source);
    if (kept !== undefined) return pickLines(kept, lines, Infinity);
    // Opening a named pipe again would block.
    if ((await this.files.status(source)).kind !== 'file') return undefined;
    return pickLines(this.files.read(source), lines, FILE_LIMIT);
  }
}

/** Removes the bytes after the last line feed, so that half a line is never quoted as a whole. */
function dropPartialLine(chunks: Uint8Array[]): void {
  chunks.length = chunks.findLastIndex((chunk) => chunk.includes(0x0a)) + 1;
  const last = chunks.pop();
  if (last) chunks.push(last.subarray(0, last.lastIndexOf(0x0a) + 1));
}
