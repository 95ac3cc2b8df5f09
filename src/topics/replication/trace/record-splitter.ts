import type { Path } from '../../../kernel/model/model.js';
import { bytesOf, readableText } from '../../../support/input/bytes.js';
import { type CleanLine, cleanLine } from '../../../support/input/clean-line.js';
import {
  type Invalid,
  invalid,
  type Position,
  toInvalid,
} from '../../../support/input/diagnostic.js';
import { decode } from '../../../support/input/encoding/encoding.js';
import { locateJson } from '../../../support/input/json/located.js';
import { parseQuickly } from '../../../support/input/json/quick-json.js';
import { MAX_VALUES } from '../../../support/input/json/size.js';
import { MAX_LINE_BYTES, tooLong } from '../../../support/input/lines.js';
import { damagedJsonTest } from './damaged-line.js';
import type { TraceMapping } from './event.js';
import { type LogRecord, parseLines, type UnparsedLine } from './line-parser.js';
import type { SkippedLines } from './skipped-lines.js';

/** The position of a field in a record. This is rarely needed, so it parses the text again. */
export function fieldPosition({ line, column, text, parser }: LogRecord, path: Path): Position {
  if (parser !== undefined) {
    const group = new RegExp(parser, 'd').exec(text)?.indices?.groups?.[String(path[0])];
    return { line, column: column + (group?.[0] ?? 0) };
  }
  const json = locateJson(bytesOf(text), { line, column });
  return json.kind === 'value' ? json.at(path) : { line, column };
}

/** An object that has not been closed yet. Once `isCut` is set, only plain text may follow. */
interface OpenObject {
  readonly at: Position;
  readonly scanner: ObjectScanner;
  /** The indentation of its first line. */
  readonly indent: number;
  text: string;
  isCut: boolean;
}

/**
 * Splits a log into records: JSON objects (one per line, multi-line or in an array) or lines that a
 * parser matches. Other text and a truncated last object are skipped. A damaged event anywhere else
 * is an error, because later events may depend on it.
 *
 * Call `line` for each line, `flush` after each chunk, and `end` last. Records go to `take`, and
 * skipped text to `takeText`. Stop reading when a method returns an error or a result from `take`.
 */
export class RecordSplitter<Result> {
  #parsers: readonly RegExp[] = [];
  /** A line with one of these keys is meant as a record. */
  #keys = ['"format"', '"event"'];
  #isDamaged = damagedJsonTest('event');
  readonly #unparsed: UnparsedLine[] = [];
  #open: OpenObject | undefined;
  /**
   * The decoding error in the current line or the open object, if its bytes are not valid UTF-8.
   */
  #decodingError: Invalid | undefined;

  constructor(
    readonly take: (record: LogRecord) => Result | undefined,
    readonly skipped: SkippedLines,
    readonly takeText: (text: string, line: number) => void,
  ) {}

  /** Applies a mapping to the lines that follow. */
  use({ parser = [], event = 'event' }: TraceMapping = {}): void {
    this.#parsers = [parser].flat().map((source) => new RegExp(source));
    // The top-level field that holds the event name, such as `msg` for `msg.type` or `{msg.type}`.
    const key = /[^{}.]+/.exec(event)?.[0] ?? event;
    this.#isDamaged = damagedJsonTest(key);
    this.#keys = [`"${key}"`, `'${key}':`, `{${key}:`, `{ ${key}:`];
  }

  line(bytes: Uint8Array, line: number): Result | Invalid | undefined {
    const text = readableText(bytes);
    if (this.#open === undefined) this.#decodingError = undefined;
    // Fast path for the usual case of one JSON object per line.
    if (this.#open === undefined && this.#parsers.length === 0 && isSingleObject(text)) {
      const value = parseQuickly(bytes, MAX_VALUES) as object | undefined;
      if (value) return this.take({ value, line, column: 1, text, parser: undefined });
    }
    const decoded = text.includes('\ufffd') && decode(bytes, { line, column: 1 });
    if (decoded && decoded.kind === 'invalid') this.#decodingError ??= decoded;
    if (this.#parsers.length > 0) {
      const waiting = this.#unparsed.push({ text, line, undecoded: this.#decodingError });
      return waiting < BATCH_SIZE ? undefined : this.flush();
    }
    const clean = cleanLine(text);
    return this.#open
      ? this.#continueObject(this.#open, clean, line)
      : this.#objects(clean, line, 0);
  }

  /** Parses the text lines that are waiting for their batch. Call it after each chunk of input. */
  flush(): Result | Invalid | undefined {
    const lines = this.#unparsed.splice(0);
    for (const [i, parsed] of parseLines(this.#parsers, lines).entries()) {
      // `parsed` is a record, an error, or undefined if no parser matches the line.
      const result = parsed && ('kind' in parsed ? parsed : this.take(parsed));
      if (result) return result;
      if (parsed) continue;
      const { text } = cleanLine(lines[i]!.text);
      if (text.trim() !== '') this.#skip(text, lines[i]!.line);
    }
    return undefined;
  }

  /** Skips an unfinished last object, and returns its syntax error. */
  end(): Invalid | undefined {
    const open = this.#open;
    if (open === undefined) return undefined;
    this.#open = undefined;
    this.skipped.cutOff.push(open.at.line);
    return notJson(open);
  }

  #skip(text: string, line: number): undefined {
    this.skipped.addText(line);
    this.takeText(text, line);
  }

  /** Reads the objects that start on a line, at or after the offset `from`. */
  #objects({ text, offset }: CleanLine, line: number, from: number): Result | Invalid | undefined {
    const indent = text.search(/\S/);
    for (let next = afterSeparators(text, from); next < text.length; ) {
      const start = this.#startOfObject(text, next);
      if (start === undefined) return this.#skip(text, line);
      const at = { line, column: offset + start + 1 };
      const scanner = new ObjectScanner();
      const end = text[start] === '{' ? scanner.scan(text, start) : 'damaged';
      if (typeof end !== 'number')
        return this.#leaveOpen({ at, scanner, indent, text: text.slice(start), isCut: false }, end);
      const result = this.#complete(text.slice(start, end), at);
      if (result) return result;
      next = afterSeparators(text, end);
    }
    return undefined;
  }

  /**
   * Finds where the next record starts, or returns undefined if the rest is plain text. A logger
   * may write a date or log level before a record.
   */
  #startOfObject(text: string, from: number): number | undefined {
    const rest = text.slice(from);
    if (/^\{\s*(?:"|$)/.test(rest)) return from;
    if (/^(?:#|\/\/)/.test(rest)) return undefined;
    // Without an event key, this is plain text unless it looks like a damaged event.
    if (!this.#keys.some((key) => rest.includes(key)))
      return this.#isDamaged(rest) ? from + Math.max(0, rest.indexOf('{')) : undefined;
    // Skip a logger's prefix, as in `12:00 INFO {"event":…}`. Text that has the key or follows
    // another record is not a prefix, so return its start and let the caller report the error.
    const brace = rest.search(/\{\s*"/);
    const isAfterKey = this.#keys.some((key) => rest.lastIndexOf(key, brace) >= 0);
    const isAtLineStart = from === afterSeparators(text, 0);
    return brace < 0 || isAfterKey || !isAtLineStart ? from : from + brace;
  }

  /** Keeps an unfinished object for the next line, or rejects it. `how` comes from `scan`. */
  #leaveOpen(open: OpenObject, how: 'open' | 'cut' | 'damaged'): Invalid | undefined {
    if (open.text.length > MAX_LINE_BYTES) return toInvalid(tooLong(open.at));
    // A line that ends with a brace is missing a quote rather than truncated.
    if (how === 'damaged' || (how === 'cut' && open.text.endsWith('}'))) return notJson(open);
    open.isCut = how === 'cut';
    this.#open = open;
    return undefined;
  }

  /** Adds a line to the open object. If the line cannot belong to it, the object was cut off. */
  #continueObject(open: OpenObject, clean: CleanLine, line: number): Result | Invalid | undefined {
    const { text, offset } = clean;
    const indent = text.search(/\S/);
    const startsNextRecord =
      text.startsWith('{"event"', indent) || (indent <= open.indent && text[indent] === '{');
    const end = open.isCut || startsNextRecord ? 'damaged' : open.scanner.scan(text, 0);
    // Spaces replace the prefix that `cleanLine` removed, so that errors keep their columns.
    const part = `\n${' '.repeat(offset)}${typeof end === 'number' ? text.slice(0, end) : text}`;
    // A line that starts with a quote or a closing brace was meant as part of the object.
    if (end === 'damaged' && !/^\s*["}]/.test(text)) return this.#afterCut(open, text, line);
    open.text += part;
    if (typeof end !== 'number') return this.#leaveOpen(open, end);
    this.#open = undefined;
    return this.#complete(open.text, open.at) ?? this.#objects(clean, line, end);
  }

  /** Handles a line after a cut-off object. Text is skipped, but another record is an error. */
  #afterCut(open: OpenObject, text: string, line: number): Invalid | undefined {
    open.isCut = true;
    const start = afterSeparators(text, 0);
    if (this.#startOfObject(text, start) !== undefined) {
      const hint = 'complete or delete this event; only the last event may be cut off';
      return toInvalid({ ...notJson(open).diagnostic, hint });
    }
    if (start < text.length) this.skipped.addText(line);
    return undefined;
  }

  #complete(text: string, at: Position): Result | Invalid | undefined {
    if (this.#decodingError) return this.#decodingError;
    const bytes = bytesOf(text);
    let value = parseQuickly(bytes, MAX_VALUES);
    if (value === undefined) {
      const json = locateJson(bytes, at);
      if (json.kind === 'invalid') return json;
      value = json.value;
    }
    const { line, column } = at;
    return this.take({ value: value as object, line, column, text, parser: undefined });
  }
}

/** Maximum number of text lines that are parsed together. */
const BATCH_SIZE = 1024;

/** Whether the line looks like a single object, other than a Docker log envelope. */
function isSingleObject(text: string): boolean {
  return text[0] === '{' && text.at(-1) === '}' && !text.startsWith('{"log":"');
}

const SEPARATORS = /[\s,[\]]*/y;

function afterSeparators(text: string, from: number): number {
  SEPARATORS.lastIndex = from;
  SEPARATORS.test(text);
  return SEPARATORS.lastIndex;
}

function notJson({ text, at }: Pick<OpenObject, 'text' | 'at'>): Invalid {
  const json = locateJson(bytesOf(text.trimEnd()), at);
  return json.kind === 'invalid' ? json : invalid('format.syntax', at, 'expected a JSON object');
}

const [QUOTE, BACKSLASH, OPEN, CLOSE] = [0x22, 0x5c, 0x7b, 0x7d];

/** The characters allowed outside strings: punctuation, numbers, `true`, `false` and `null`. */
const OUTSIDE_OF_STRINGS = '":,}[]0123456789+-.Eaeflnrstu';

/** Finds the end of a JSON object, line by line, without validating it. */
class ObjectScanner {
  #depth = 0;
  /** The last character outside a string. An object cannot start directly after a value. */
  #last = ':';

  /**
   * Returns the offset after the object. Otherwise returns `open` if the object continues on the
   * next line, `cut` if the line ends inside a string, or `damaged` if the text is not JSON.
   */
  scan(text: string, from: number): number | 'open' | 'cut' | 'damaged' {
    for (let i = from; i < text.length; i++) {
      const code = text.charCodeAt(i);
      if (!this.#isAllowed(text[i]!)) return 'damaged';
      if (code === QUOTE) i = closingQuote(text, i);
      else if (code === OPEN) this.#depth++;
      else if (code === CLOSE) this.#depth--;
      if (i >= text.length) return 'cut';
      if (this.#depth === 0) return i + 1;
    }
    return 'open';
  }

  #isAllowed(character: string): boolean {
    if (character === ' ' || character === '\t') return true;
    const isAllowed =
      character === '{' ? ':[,'.includes(this.#last) : OUTSIDE_OF_STRINGS.includes(character);
    this.#last = character;
    return isAllowed;
  }
}

function closingQuote(text: string, opening: number): number {
  let i = opening + 1;
  while (i < text.length && text.charCodeAt(i) !== QUOTE)
    i += text.charCodeAt(i) === BACKSLASH ? 2 : 1;
  return i;
}
