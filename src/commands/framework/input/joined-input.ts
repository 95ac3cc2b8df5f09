import type { Diagnostic, Position } from '../../../support/input/diagnostic.js';
import { openInput } from '../../../support/input/input.js';
import { LINE_FEED } from '../../../support/input/lines.js';
import { visible } from '../../../support/text/escape.js';
import { list } from '../../../support/text/list.js';
import { usageError } from '../command-error.js';
import { commandLine } from '../command-line.js';
import type { Context } from '../host/context.js';
import { exists } from '../host/files.js';
import type { InputFile } from './input.js';

/** A line of the joint text, such as `line 7` or `lines 7 and 9`, or else a quoted string. */
const LINE_OR_QUOTE = /"(?:[^"\\]|\\.)*"|\b(line)s? ((?<=s )\d+(?:(?:, | and )\d+)*|\d+)/gi;

/**
 * The logs of several hosts, read as one text. They are sorted by name, so that the order of the
 * arguments cannot matter, except that the files with a header come first.
 */
export class JoinedLogs {
  readonly #files: readonly InputFile[];
  /** For each file that has been started, the number of lines before it. */
  readonly #offsets: number[] = [];

  constructor(files: readonly InputFile[]) {
    const repeated = files.find((it, i) => files.findIndex(({ name }) => name === it.name) < i);
    if (repeated) throw usageError(`${visible(repeated.name)} is given twice`);
    const rank = ({ input }: InputFile): number => (input.format?.isDeclared ? 0 : 1);
    this.#files = files.toSorted((a, b) => rank(a) - rank(b) || (a.name < b.name ? -1 : 1));
  }

  get isSeveral(): boolean {
    return this.#files.length > 1;
  }

  /** For several files, the number of lines before each. It grows while they are read. */
  get fileStarts(): readonly number[] | undefined {
    return this.isSeveral ? this.#offsets : undefined;
  }

  get names(): readonly string[] {
    return this.#files.map((it) => it.name);
  }

  /** What a verdict calls all the files together. */
  get name(): string {
    return this.names.join(', ');
  }

  /** Call this once. Each file has had its own encoding and line endings converted. */
  async open(context: Context): Promise<InputFile> {
    const [first] = this.#files as [InputFile];
    const unusable = this.#files.find((it) => it.input.fault);
    if (unusable || !this.isSeveral) return unusable ?? first;
    const input = await openInput(this.#bytes(), context.reading(this.name));
    return { ...first, name: this.name, input };
  }

  async *#bytes(): AsyncGenerator<Uint8Array> {
    let lines = 0;
    try {
      for (const { input } of this.#files) {
        this.#offsets.push(lines);
        for await (const chunk of input) {
          for (let i = chunk.indexOf(LINE_FEED); i >= 0; i = chunk.indexOf(LINE_FEED, i + 1))
            lines++;
          yield chunk;
        }
      }
    } finally {
      await Promise.all(this.#files.map((it) => it.input.close()));
    }
  }

  /** A position in the joint text as one in a file. */
  place(at: Position): Position {
    const i = this.#offsets.findLastIndex((offset) => offset < at.line);
    if (i < 0) return at;
    return { ...at, line: at.line - this.#offsets[i]!, source: this.#files[i]!.name };
  }

  /**
   * Adds its file to each line that a sentence mentions. The checkers know only one text, and have
   * dozens of such sentences.
   */
  withFiles(words: string): string {
    if (this.#offsets.length === 0) return words;
    return words.replace(LINE_OR_QUOTE, (whole, line?: string, numbers?: string) => {
      const places = numbers?.split(/\D+/).map((it) => this.place({ line: +it, column: 1 }));
      return places ? list(places.map((it) => `${line} ${it.line} of ${it.source}`)) : whole;
    });
  }

  /** A diagnostic about the joint text, and the name of the file that it is about. */
  located(diagnostic: Diagnostic, otherwise: string): readonly [Diagnostic, source: string] {
    const { at, message, hint } = diagnostic;
    const { source = otherwise, ...place } = (at && this.place(at)) ?? {};
    const words = { message: this.withFiles(message), ...(hint && { hint: this.withFiles(hint) }) };
    return [{ ...diagnostic, ...words, at: at && (place as Position) }, source];
  }
}

/** @throws CommandError if the last of several paths is a figure or page that does not exist yet */
export async function assertNoOutputAmong(
  paths: readonly string[],
  context: Context,
): Promise<void> {
  const last = paths.at(-1)!;
  const isOutput = paths.length > 1 && /\.(?:svg|tex|png|pdf|dot|html)$/i.test(last);
  if (!isOutput || (await exists(context.files, last))) return;
  const argv = context.argv.toSpliced(context.argv.lastIndexOf(last), 0, '-o');
  const hint = `did you mean "${commandLine({ argv, shell: context.shell })}"?`;
  throw usageError(`there is no log ${visible(last)}`, hint);
}
