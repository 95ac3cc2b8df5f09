import {
  type DocumentNode,
  evaluate,
  type MemberNode,
  parse,
  type StringNode,
  type ValueNode,
} from '@humanwhocodes/momoa';
import type { Path } from '../../../kernel/model/model.js';
import { quote } from '../../text/json.js';
import { type Diagnostic, type Invalid, type Position, toInvalid } from '../diagnostic.js';
import { decode, positionOf } from '../encoding/encoding.js';

/**
 * No supported format nests deeper. Deeper values are rejected before the recursive parser runs.
 */
const MAX_DEPTH = 64;

/** Bounds memory use. The largest execution (1000 crashes with 999 recipients each) still fits. */
const MAX_VALUES = 1_200_000;

const [QUOTE, BACKSLASH, COMMA, SPACE] = [0x22, 0x5c, 0x2c, 0x20];
const [OPEN_ARRAY, CLOSE_ARRAY, OPEN_OBJECT, CLOSE_OBJECT] = [0x5b, 0x5d, 0x7b, 0x7d];

/** A JSON value with the source positions of its parts. */
export interface Located {
  readonly kind: 'value';
  readonly value: unknown;
  readonly at: (path: Path) => Position;
}

/**
 * Parses JSON and rejects duplicate keys. `shift` maps a position in `text` to a position in the
 * file, and `pointer` locates this value in the file.
 */
export function parseLocated(
  text: string,
  shift: (line: number, column: number) => Position,
  pointer = '',
): Located | Invalid {
  const place = (offset: number): Position => {
    const { line, column } = positionOf(text, offset, { line: 1, column: 1 });
    return shift(line, column);
  };
  const fail = ({ code, offset, ...words }: ParseError): Invalid =>
    toInvalid({ code, at: place(offset), ...words });
  const obstacle = precheck(text);
  if (obstacle) return fail(obstacle);
  let document: DocumentNode;
  try {
    document = parse(text);
  } catch (error) {
    return fail(syntaxError(error, text));
  }
  const twice = duplicateKey(document.body);
  if (twice)
    return fail({
      code: 'format.duplicate-key',
      offset: twice.loc.start.offset,
      message: `duplicate key ${quote(keyOf(twice))}`,
    });
  const at = (path: Path): Position => {
    const { node, found } = nodeAt(document.body, path);
    return { ...place(node.loc.start.offset), pointer: pointer + pointerOf(found) };
  };
  return { kind: 'value', value: evaluate(document), at };
}

/** Decodes and parses the JSON value at `start` in the file, whose JSON pointer is `pointer`. */
export function locateJson(bytes: Uint8Array, start: Position, pointer = ''): Located | Invalid {
  const decoded = decode(bytes, start);
  if (decoded.kind === 'invalid') return decoded;
  const shift = (line: number, column: number): Position => ({
    line: start.line + line - 1,
    column: line === 1 ? start.column + column - 1 : column,
  });
  return parseLocated(decoded.text, shift, pointer);
}

/** A parse error and its offset. */
interface ParseError {
  readonly code: Diagnostic['code'];
  readonly offset: number;
  readonly message: string;
  readonly hint?: string;
}

/**
 * Finds input that must not reach momoa: nesting that would overflow the stack, values that would
 * exhaust memory, and control characters in strings, which it wrongly accepts.
 */
function precheck(text: string): ParseError | undefined {
  let [depth, values] = [0, 0];
  for (let i = 0; i < text.length; i++) {
    const char = text.charCodeAt(i);
    if (char === QUOTE) {
      i = endOfString(text, i);
      if (text.charCodeAt(i) < SPACE) return controlCharacterError(text, i);
    }
    depth += depthChange(char);
    if (depth > MAX_DEPTH)
      return {
        code: 'format.too-deep',
        offset: i,
        message: `more than ${MAX_DEPTH} levels of nesting`,
      };
    if (char === COMMA) values++;
    if (values > MAX_VALUES) {
      const message = `more than ${MAX_VALUES} values in one JSON document`;
      return { code: 'format.too-long', offset: i, message };
    }
  }
  return undefined;
}

/** The change in nesting depth that a character causes. */
function depthChange(char: number): number {
  if (char === OPEN_ARRAY || char === OPEN_OBJECT) return 1;
  return char === CLOSE_ARRAY || char === CLOSE_OBJECT ? -1 : 0;
}

/**
 * Scans from an opening quote to the closing quote, a control character or the end of the text,
 * whichever comes first.
 */
function endOfString(text: string, start: number): number {
  for (let i = start + 1; i < text.length; i++) {
    const char = text.charCodeAt(i);
    if (char === QUOTE || char < SPACE) return i;
    if (char === BACKSLASH) i++;
  }
  return text.length;
}

function controlCharacterError(text: string, offset: number): ParseError {
  const code = 'format.syntax';
  if (/[\r\n]/.test(text.charAt(offset)))
    return {
      code,
      offset,
      message: 'invalid JSON: unterminated string',
      hint: 'add the closing quote',
    };
  return {
    code,
    offset,
    message: `invalid JSON: control character ${quote(text.charAt(offset))} in a string`,
    hint: 'escape the character',
  };
}

/** Converts a path to a JSON pointer. */
export function pointerOf(path: Path): string {
  return path.map((key) => `/${String(key).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');
}

/**
 * Converts a momoa error. Its offset can be one character early, or can point at the last token
 * when the text ends prematurely. Trailing white space is ignored.
 */
function syntaxError(error: unknown, text: string): ParseError {
  if (!(error instanceof Error && 'offset' in error)) throw error;
  const start = Number(error.offset);
  const char = /Unexpected character '(.)' found/s.exec(error.message)?.[1];
  const isOneEarly =
    char !== undefined && text[start + 1] === char && (text[start] !== char || /[-\d]/.test(char));
  const offset = isOneEarly ? start + 1 : start;
  // The text to quote: the start of a string, a word or a number, or else a single character.
  const token = /"(?:[^"\\]|\\.){0,40}"?|[\w.+-]{1,40}|.?/su.exec(text.slice(offset))![0];
  const isLastToken = text.slice(offset + token.length).trim() === '';
  // momoa may report the end of the text as the character U+FFFF.
  const isTruncated =
    char === undefined
      ? error.message.startsWith('Unexpected end') || (isLastToken && isOpen(text))
      : char === '\uffff';
  if (isTruncated)
    return {
      code: 'format.syntax',
      offset: text.trimEnd().length,
      message: 'invalid JSON: unexpected end of input',
    };
  const hint = hintFor(token, text.slice(0, offset));
  const message = `invalid JSON: unexpected ${quote(token)}`;
  return { code: 'format.syntax', offset, message, ...(hint && { hint }) };
}

/** Suggests a fix for syntax from a JSON dialect, such as comments or trailing commas. */
function hintFor(token: string, before: string): string | undefined {
  if (/^[}\]]/.test(token) && before.trimEnd().endsWith(',')) return 'remove the trailing comma';
  if (/^[/#]/.test(token)) return 'remove the comment, which JSON does not allow';
  return /^['“”„‘’]/.test(token) ? 'use straight double quotes' : undefined;
}

/** Does the text end before all its brackets and braces are closed? */
function isOpen(text: string): boolean {
  let depth = 0;
  for (let i = 0; i < text.length; i++) {
    const char = text.charCodeAt(i);
    if (char === QUOTE) i = endOfString(text, i);
    depth += depthChange(char);
  }
  return depth > 0;
}

/** JSON keys are always strings. Only JSON dialects allow identifiers. */
function keyOf({ name }: MemberNode): string {
  return (name as StringNode).value;
}

function duplicateKey(node: ValueNode): MemberNode | undefined {
  if (node.type === 'Array') return first(node.elements, (element) => duplicateKey(element.value));
  if (node.type !== 'Object') return undefined;
  const seen = new Set<string>();
  return first(node.members, (member) => {
    if (seen.has(keyOf(member))) return member;
    seen.add(keyOf(member));
    return duplicateKey(member.value);
  });
}

function first<T, R>(items: readonly T[], find: (item: T) => R | undefined): R | undefined {
  for (const item of items) {
    const found = find(item);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Follows a path as far as it exists. Returns the node reached and the path to it. */
function nodeAt(root: ValueNode, path: Path): { readonly node: ValueNode; readonly found: Path } {
  let node = root;
  for (const [depth, key] of path.entries()) {
    const child = childOf(node, key);
    if (child === undefined) return { node, found: path.slice(0, depth) };
    node = child;
  }
  return { node, found: path };
}

function childOf(node: ValueNode, key: string | number): ValueNode | undefined {
  if (node.type === 'Array') return node.elements[Number(key)]?.value;
  if (node.type !== 'Object') return undefined;
  return node.members.find((it) => keyOf(it) === key)?.value;
}
