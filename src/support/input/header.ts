import { quote } from '../text/json.js';
import { list } from '../text/list.js';
import { lookalikeIn } from '../text/lookalike.js';
import { type Diagnostic, type Invalid, invalid, type Position, toInvalid } from './diagnostic.js';
import {
  FORMATS,
  type FormatName,
  firstLine,
  formatNamed,
  otherFormat,
  versionFault,
} from './format.js';
import { type TextLine, textLine } from './lines.js';

/** The header line of a text format, such as `sameview/chain 1`. */
export interface FirstLine {
  readonly kind: 'first line';
  readonly version: number;
  /** The rest of the line, which may contain the model. */
  readonly rest: TextLine | undefined;
}

const FIRST_LINE = /^\s*(\S+)[ \t]+(\S+)(?:[ \t]+(\S.*))?$/;

/** Parses the header line, and checks that it declares the expected format. */
export function readFirstLine(
  line: TextLine,
  format: FormatName,
  isStrict: boolean,
): FirstLine | Invalid {
  const { text, indent, number } = line;
  const at = { line: number, column: indent + 1 };
  const [head = '', name = '', version = '', rest] = FIRST_LINE.exec(text) ?? [];
  const isPlain = !isStrict || (rest === undefined && !/[A-Z]/.test(name));
  const found = isPlain ? formatNamed(name.toLowerCase()) : undefined;
  if (found !== undefined && found !== format) return toInvalid(otherFormat(found, format, at));
  const fault = found === undefined ? unknownFormat(line, format) : lookalikeFault(line, format);
  const problem = fault ?? versionFault(format, version, at);
  if (problem) return toInvalid(problem);
  return {
    kind: 'first line',
    version: Number(version),
    rest: textLine(' '.repeat(head.length - (rest?.length ?? 0)) + (rest ?? ''), number),
  };
}

export function firstLineHint(format: FormatName): string {
  return `start ${FORMATS[format].title} with the line "${firstLine(format)}"`;
}

function unknownFormat(line: TextLine, format: FormatName): Diagnostic {
  const { text, indent, number } = line;
  const at = { line: number, column: indent + 1 };
  const comment = text.startsWith('//', indent)
    ? ', or delete this comment if the file is JSON'
    : '';
  const hint = firstLineHint(format) + comment;
  if (/^\s*\{(?!\\)/.test(text)) {
    const message = `${FORMATS[format].title} must be written as text, not JSON`;
    return invalid('format.schema', at, message, hint).diagnostic;
  }
  const message = `expected "${firstLine(format)}", found ${quote(text.slice(indent))}`;
  // In a line that is not meant as the header, a subscript may be just right.
  const lookalike = /same|view/i.test(text) ? lookalikeFault(line, format) : undefined;
  return lookalike ?? invalid('format.syntax', at, message, hint).diagnostic;
}

function lookalikeFault({ text, number }: TextLine, format: FormatName): Diagnostic | undefined {
  const found = lookalikeIn(text);
  const at = found && { line: number, column: found.offset + 1 };
  return found && invalid('format.syntax', at, found.message, firstLineHint(format)).diagnostic;
}

/** How the model is written in a text format: `n=3 f=1 rounds=1`, and so on, in any order. */
export interface ModelGrammar {
  /** The required keys. */
  readonly needed: readonly string[];
  /** The optional keys. */
  readonly optional: readonly string[];
  /** The keys that only a later version of the format has. */
  readonly later?: readonly string[];
  /** Other names for keys. */
  readonly aliases?: Readonly<Record<string, string>>;
  /** The keys whose values are words, not numbers. */
  readonly words: readonly string[];
  /** The keys whose values are lists of numbers, which may contain spaces. */
  readonly lists?: readonly string[];
  readonly example: string;
  /** Whether the whole line is optional. */
  readonly mayBeMissing?: boolean;
}

/** The values on a model line, and their positions. */
export interface ModelLine {
  readonly kind: 'model';
  /** The value of a key, as written. */
  readonly word: (key: string) => string | undefined;
  readonly number: (key: string) => number | undefined;
  /** The items of a list. An item that is not a number is NaN. */
  readonly numbers: (key: string) => readonly number[] | undefined;
  /** The name under which the line has a key. */
  readonly keyOf: (key: string) => string | undefined;
  /** The position of a key, or the start of the line if the key is absent. */
  readonly at: (key: string) => Position;
}

interface Field {
  readonly key: string;
  readonly typedKey: string;
  readonly value: string;
  readonly at: Position;
}

/** Whether a line starts with a key of the model, in any case. */
export function startsModel(
  text: string,
  { needed, optional, aliases = {} }: ModelGrammar,
): boolean {
  const [, key = ''] = /^\s*(\w+)\s*=/.exec(text) ?? [];
  // `F = 100` or `T = 100` defines a name, unless another field follows.
  if (/^[FRT]$/.test(key) && !/^[^=]*=\s*\d+[\s,;]+[a-z]+\s*=/i.test(text)) return false;
  return [...needed, ...optional, ...Object.keys(aliases)].includes(key.toLowerCase());
}

/** Parses the model line. The caller validates the values. */
export function readModelLine(
  { text, number: line }: TextLine,
  grammar: ModelGrammar,
): ModelLine | Invalid {
  const found = new Map<string, Field>();
  const lists = (grammar.lists ?? []).map((key) => `${key}=[\\d,\\s]*\\d,?(?!\\S)`);
  for (const { 0: word, index } of text.matchAll(new RegExp([...lists, '\\S+'].join('|'), 'g'))) {
    const field = readField(word, { line, column: index + 1 }, grammar);
    if ('kind' in field) return field;
    const { key, at } = field;
    if (found.has(key)) return invalid('format.duplicate-key', at, `duplicate key ${key}`);
    found.set(key, field);
  }
  const start = { line, column: 1 };
  const missing = grammar.needed.filter((key) => !found.has(key));
  if (missing.length > 0)
    return invalid(
      'format.schema',
      start,
      `the model is missing ${list(missing)}`,
      `write the model like "${grammar.example}"`,
    );
  const word = (key: string): string | undefined => found.get(key)?.value;
  return {
    kind: 'model',
    word,
    keyOf: (key) => found.get(key)?.typedKey,
    number: (key) => {
      const digits = word(key);
      return digits === undefined ? undefined : Number(digits);
    },
    numbers: (key) =>
      word(key)
        ?.replace(/,$/, '')
        .split(/\s*,\s*|\s+/)
        .map((item) => (/^\d+$/.test(item) ? Number(item) : Number.NaN)),
    at: (key) => found.get(key)?.at ?? start,
  };
}

/** Rewrites `N = 3, F = 1` as `n=3   f=1`, keeping each key in its column. */
export function normalizeModelLine(text: string): string {
  return text
    .toLowerCase()
    .replaceAll(/[,;]/g, ' ')
    .replaceAll(/(?<!\s)(\s*)=(\s*)([^\s=]+)/g, '=$3$1$2');
}

function readField(word: string, at: Position, grammar: ModelGrammar): Field | Invalid {
  const { needed, optional, later = [], words, lists = [], aliases = {}, example } = grammar;
  const [, typedKey = '', value = ''] = /^([^=]+)=\s*(.+)/.exec(word) ?? [];
  const key = Object.hasOwn(aliases, typedKey) ? aliases[typedKey]! : typedKey;
  const hint = `write the model like "${example}"`;
  if (key === '' || (![...words, ...lists].includes(key) && !/^\d+$/.test(value)))
    return invalid('format.syntax', at, `expected the model, found ${quote(word)}`, hint);
  if (later.includes(key))
    return invalid(
      'format.schema',
      at,
      `this format version does not support ${key}`,
      'increase the version number on the first line',
    );
  return [...needed, ...optional].includes(key)
    ? { key, typedKey, value, at }
    : invalid('format.schema', at, `unknown model parameter ${quote(key)}`, hint);
}
