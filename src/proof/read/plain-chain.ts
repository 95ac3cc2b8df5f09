import type { Path } from '../../kernel/model/model.js';
import type { Definitions } from '../../model/notation/definitions.js';
import { LinkTest } from '../../similarity/link/link-test.js';
import { once } from '../../support/collections/lazy.js';
import { readableText } from '../../support/input/bytes.js';
import type { Position } from '../../support/input/diagnostic.js';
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

/** Creates a streaming reader for a chain in the text format that has no statements. */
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
    // Some chunks are Node's Buffers, and V8 would compile the scanner again for that second class.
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
      grammar.body?.skip(links);
    },
  };
}

/**
 * Turns the lines below the model line into steps, and passes them to a consumer.
 *
 * A line arrives in one of two ways. In general, the parser splits it into terms for `add`. A link
 * as `generate` writes it, such as `~p1 000 p0@1-p2`, takes the fast path instead: `scan` reads it
 * straight from the bytes, and `take` passes it on.
 */
class PlainChain<Consumer extends StepConsumer>
  implements ChainBody<ReadResult>, FastPath<ReadResult>
{
  readonly fastPath = this;
  readonly #labels: LabelReader;
  readonly #builder: StepBuilder;
  readonly #skippingLists: SkippingLists;
  readonly #scanner: TextScanner;
  /** The scanner reads only links, so the first execution has to go through the parser. */
  #hasFirstExecution = false;
  /** The line that was scanned last. Its bytes are only valid until the next chunk arrives. */
  readonly #scanned: ScannedLine = { bytes: new Uint8Array(), end: 0, line: 0 };

  /** @param textFrom the first line from which the consumer needs each step's text */
  constructor(
    readonly consumer: Consumer,
    readonly definitions: Definitions,
    reading: Reading,
    readonly textFrom = Number.POSITIVE_INFINITY,
  ) {
    const linkTest = once(() => new LinkTest(definitions.model));
    const ellipsisRule: EllipsisRule = (ellipsis) => ellipsis.obstacle(linkTest()) ?? true;

    this.#labels = new LabelReader(consumer);
    this.#builder = new StepBuilder(definitions, reading, this.#labels, ellipsisRule);
    this.#skippingLists = new SkippingLists(reading);
    this.#scanner = new TextScanner(definitions.model.n, definitions.first);
  }

  // Lines from the parser

  get count(): number {
    return this.#builder.count;
  }

  get mayStandAlone(): boolean {
    return this.#builder.isInEllipsis;
  }

  add(line: Iterable<ParsedTerm> | Unreadable): ReadResult | undefined {
    if ('kind' in line) {
      return pass(this.#builder.unreadable(line), this.consumer);
    }

    for (const term of line) {
      this.#hasFirstExecution = true;
      this.#skippingLists.add(term);
      for (const step of this.#builder.build(term)) {
        const stop = pass(step, this.consumer);
        if (stop) {
          return stop;
        }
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

  // Lines that other threads check

  get linkSyntax(): LinkSyntax | undefined {
    const { model, first } = this.definitions;
    return this.#hasFirstExecution ? { model, isJson: false, first } : undefined;
  }

  /** Counts links that another thread has checked, and that will not be read here. */
  skip(links: number): void {
    this.#builder.count += links;
  }

  // Lines on the fast path

  forget(): void {
    this.#scanner.forget();
  }

  scan(bytes: Uint8Array, start: number): number {
    return this.#hasFirstExecution ? this.#scanner.scan(bytes, start) : -1;
  }

  beginsLine(byte: number | undefined): boolean {
    return byte === TILDE || byte === HASH || byte === LINE_FEED;
  }

  canTake(line: number): boolean {
    const needsTerms = this.#builder.isInEllipsis || this.#skippingLists.needsNextTerm;
    return line < this.textFrom && !needsTerms;
  }

  take(bytes: Uint8Array, end: number, line: number): ReadResult | undefined {
    const { execution, witness, column, comment } = this.#scanner;

    // A comment on a line of its own matters too, because it may be a heading for later labels.
    const needsLabel = comment >= 0 && this.consumer.labels !== 'none';
    const label = needsLabel
      ? this.#labels.read(readableText(bytes.subarray(comment + 1, end)))
      : undefined;
    if (execution === undefined) {
      return undefined;
    }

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
      locate: this.#locateInScannedLine,
    });
    return pass(step, this.consumer);
  }

  /** Finds a part of the last scanned line. Only errors need that, so it can use the parser. */
  readonly #locateInScannedLine = (path: Path): Position => {
    const { bytes, end, line: lineNumber } = this.#scanned;
    const { comment } = this.#scanner;
    const start = bytes.lastIndexOf(LINE_FEED, end - 1) + 1;
    const text = readableText(bytes.subarray(start, comment < 0 ? end : comment));

    const { model, first } = this.definitions;
    const context = { model, first, count: this.count, mayStandAlone: false };
    const line = textLine(text, lineNumber);
    const terms = line ? parseLine(line, context) : [];
    const [term] = 'kind' in terms ? [] : terms;
    if (!term) {
      throw new Error('the parser cannot read a line that the scanner has accepted');
    }
    return locateIn(term, path, undefined);
  };
}

interface ScannedLine {
  /** The chunk that contains the line, and the offset of the line's end in it. */
  bytes: Uint8Array;
  end: number;
  line: number;
}
