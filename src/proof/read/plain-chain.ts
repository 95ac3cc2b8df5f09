import type { Path } from '../../kernel/model/model.js';
import type { Definitions } from '../../model/notation/definitions.js';
import { LinkTest } from '../../similarity/link/link-test.js';
import { once } from '../../support/collections/lazy.js';
import type { Position } from '../../support/input/diagnostic.js';
import { decode } from '../../support/input/encoding.js';
import { LINE_FEED, textLine } from '../../support/input/lines.js';
import type { Reading } from '../../support/input/reading.js';
import { type FastPath, TextReader } from '../../support/input/text-reader.js';
import type { ChainReader, LinkSyntax, StepsRequest } from './chain-reader.js';
import { LabelReader } from './labels.js';
import { parseLine } from './parse-line.js';
import { SkippingLists } from './skipping-lists.js';
import { pass, type ReadResult, type StepConsumer, type Unreadable } from './step.js';
import { type EllipsisRule, StepBuilder } from './step-builder.js';
import { locateIn } from './step-text.js';
import type { ParsedTerm } from './terms.js';
import { type ChainBody, ChainGrammar } from './text.js';
import { TextScanner } from './text-scanner.js';

const HASH = 0x23;
const TILDE = 0x7e;

/** Reads a text without statements. */
export function textReader<Consumer extends StepConsumer>(
  reading: Reading,
  { supplied, start, textFrom }: StepsRequest<Consumer>,
): ChainReader<Consumer> {
  const grammar = new ChainGrammar<ReadResult, PlainChain<Consumer>>(
    supplied,
    reading,
    (header) => new PlainChain(start(header), header.definitions, reading, textFrom),
  );
  const reader = new TextReader(grammar, undefined, reading);
  return {
    limit: reader.limit,
    // A file arrives partly in Node's Buffers, and V8 compiles the scanner again for each class.
    write: (chunk) => reader.write(new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length)),
    flush: () => reader.flush(),
    end: () => reader.end(),
    get consumer() {
      return grammar.body?.consumer;
    },
    get linkSyntax() {
      return grammar.body?.linkSyntax;
    },
    skip(lines, links) {
      reader.skip(lines);
      grammar.body!.skip(links);
    },
  };
}

/** Passes the steps on each line to a consumer. */
class PlainChain<Consumer extends StepConsumer>
  implements ChainBody<ReadResult>, FastPath<ReadResult>
{
  /** Lines in plain notation bypass the parser. */
  readonly fastPath = this;
  readonly #labels: LabelReader;
  readonly #builder: StepBuilder;
  readonly #lists: SkippingLists;
  /** Created at the first execution, because it reads only links. */
  #scanner: TextScanner | undefined;
  /** The line that was scanned last, which is in `bytes` only until the next chunk arrives. */
  readonly #scanned: { bytes?: Uint8Array; end: number; line: number } = { end: 0, line: 0 };

  constructor(
    readonly consumer: Consumer,
    readonly definitions: Definitions,
    reading: Reading,
    readonly textFrom = Number.POSITIVE_INFINITY,
  ) {
    const test = once(() => new LinkTest(definitions.model));
    this.#labels = new LabelReader(consumer);
    const rule: EllipsisRule = (ellipsis) => ellipsis.obstacle(test()) ?? true;
    this.#builder = new StepBuilder(definitions, reading, this.#labels, rule);
    this.#lists = new SkippingLists(reading);
  }

  get count(): number {
    return this.#builder.count;
  }

  get mayStandAlone(): boolean {
    return this.#builder.isInEllipsis;
  }

  add(line: Iterable<ParsedTerm> | Unreadable): ReadResult | undefined {
    if ('kind' in line) return pass(this.#builder.unreadable(line), this.consumer);
    for (const term of line) {
      this.#scanner ??= new TextScanner(this.definitions.model.n, this.definitions.first);
      this.#lists.add(term);
      for (const step of this.#builder.build(term)) {
        const stop = pass(step, this.consumer);
        if (stop) return stop;
      }
    }
    return undefined;
  }

  comment(text: string): void {
    this.#labels.read(text);
  }

  end(end: Position): ReadResult {
    return this.#builder.end(end);
  }

  get linkSyntax(): LinkSyntax | undefined {
    const { model, first } = this.definitions;
    return this.#scanner && { model, isJson: false, first };
  }

  /** Counts links that were checked elsewhere, and will not be read here. */
  skip(links: number): void {
    this.#builder.count += links;
  }

  forget(): void {
    this.#scanner?.forget();
  }

  scan(bytes: Uint8Array, start: number): number {
    return this.#scanner?.scan(bytes, start) ?? -1;
  }

  beginsLine(byte: number | undefined): boolean {
    return byte === TILDE || byte === HASH || byte === LINE_FEED;
  }

  canTake(line: number): boolean {
    return line < this.textFrom && !this.#builder.isInEllipsis && !this.#lists.needsNextTerm;
  }

  take(bytes: Uint8Array, end: number, line: number): ReadResult | undefined {
    const { execution, witness, column, comment } = this.#scanner!;
    const hasLabel = comment >= 0 && this.consumer.labels !== 'none';
    const label = hasLabel ? this.#labels.read(textIn(bytes, comment + 1, end)) : undefined;
    if (execution === undefined) return undefined;
    this.#scanned.bytes = bytes;
    this.#scanned.end = end;
    this.#scanned.line = line;
    const step = this.#builder.append({
      kind: 'step',
      execution,
      witness,
      sign: '~',
      gap: undefined,
      label,
      at: { line, column },
      text: undefined,
      locate: this.#locateScanned,
    });
    return pass(step, this.consumer);
  }

  /** Only errors need columns, so they are found by parsing the line after all. */
  readonly #locateScanned = (path: Path): Position => {
    const { bytes, end, line } = this.#scanned;
    const { comment } = this.#scanner!;
    const start = bytes!.lastIndexOf(LINE_FEED, end - 1) + 1;
    const text = textIn(bytes!, start, comment < 0 ? end : comment)!;
    const { model, first } = this.definitions;
    const context = { model, first, count: this.count, mayStandAlone: false };
    const [term] = parseLine(textLine(text, line)!, context) as Iterable<ParsedTerm>;
    return locateIn(term!, path, undefined);
  };
}

/** Returns undefined if the bytes are not UTF-8 text. */
function textIn(bytes: Uint8Array, start: number, end: number): string | undefined {
  const decoded = decode(bytes.subarray(start, end), { line: 1, column: 1 });
  return decoded.kind === 'text' ? decoded.text : undefined;
}
