import {
  type DocumentNode,
  evaluate,
  type MemberNode,
  parse,
  type StringNode,
  type ValueNode,
} from '@humanwhocodes/momoa';
import type { Path } from '../kernel/model/model.js';
import { quote } from '../text/json.js';
import { type Diagnostic, type Invalid, type Position, refused } from './diagnostic.js';
import { decode, positionOf } from './encoding.js';

/**
 * No format of ours is nested deeper. Deeper values are refused before a recursive parser sees
 * them.
 */
const MAX_DEPTH = 64;

/**
 * The largest execution (1000 crashes that reach 999 processes each) has fewer values. More would
 * only fill the memory.
 */
const MAX_VALUES = 1_200_000;

const [QUOTE, BACKSLASH, COMMA, SPACE] = [0x22, 0x5c, 0x2c, 0x20];
const [OPEN_ARRAY, CLOSE_ARRAY, OPEN_OBJECT, CLOSE_OBJECT] = [0x5b, 0x5d, 0x7b, 0x7d];

/** A JSON value, with the places of its parts. */
export interface Located {
  readonly kind: 'value';
  readonly value: unknown;
  readonly at: (path: Path) => Position;
}

/**
 * Parses JSON, and refuses a key that is given twice. `shift` maps a line and column of `text` to
 * the file; `pointer` leads to this value there.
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
  const fail = ({ code, offset, ...words }: Obstacle): Invalid =>
    refused({ code, at: place(offset), ...words });
  const obstacle = obstacleIn(text);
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
      message: `the key ${quote(keyOf(twice))} is given twice`,
    });
  const at = (path: Path): Position => {
    const { node, found } = nodeAt(document.body, path);
    return { ...place(node.loc.start.offset), pointer: pointer + pointerOf(found) };
  };
  return { kind: 'value', value: evaluate(document), at };
}

/** Decodes and parses a JSON value that begins at `start` in the file; `pointer` leads to it. */
export function locateJson(bytes: Uint8Array, start: Position, pointer = ''): Located | Invalid {
  const decoded = decode(bytes, start);
  if (decoded.kind === 'invalid') return decoded;
  const shift = (line: number, column: number): Position => ({
    line: start.line + line - 1,
    column: line === 1 ? start.column + column - 1 : column,
  });
  return parseLocated(decoded.text, shift, pointer);
}

/** Why a text is not read, and the offset in it. */
interface Obstacle {
  readonly code: Diagnostic['code'];
  readonly offset: number;
  readonly message: string;
  readonly hint?: string;
}

/**
 * Finds what momoa must not see: what would make it recurse too deep or fill the memory, and
 * control characters in strings, which it accepts.
 */
function obstacleIn(text: string): Obstacle | undefined {
  let [depth, values] = [0, 0];
  for (let i = 0; i < text.length; i++) {
    const char = text.charCodeAt(i);
    if (char === QUOTE) {
      i = endOfString(text, i);
      if (text.charCodeAt(i) < SPACE) return inString(text, i);
    }
    depth += levels(char);
    if (depth > MAX_DEPTH)
      return {
        code: 'format.too-deep',
        offset: i,
        message: `more than ${MAX_DEPTH} levels of nesting`,
      };
    if (char === COMMA) values++;
    if (values > MAX_VALUES) {
      const message = `more than ${MAX_VALUES} values in one piece`;
      return { code: 'format.too-long', offset: i, message };
    }
  }
  return undefined;
}

/** How much deeper the text is after this character. */
function levels(char: number): number {
  if (char === OPEN_ARRAY || char === OPEN_OBJECT) return 1;
  return char === CLOSE_ARRAY || char === CLOSE_OBJECT ? -1 : 0;
}

/**
 * From an opening quote, the offset of the closing one, of the first control character before it,
 * or of the end of the text.
 */
function endOfString(text: string, start: number): number {
  for (let i = start + 1; i < text.length; i++) {
    const char = text.charCodeAt(i);
    if (char === QUOTE || char < SPACE) return i;
    if (char === BACKSLASH) i++;
  }
  return text.length;
}

function inString(text: string, offset: number): Obstacle {
  const code = 'format.syntax';
  if (/[\r\n]/.test(text.charAt(offset)))
    return {
      code,
      offset,
      message: 'not JSON: the line ends inside a string',
      hint: 'a closing quote may be missing',
    };
  return {
    code,
    offset,
    message: `not JSON: a string has the control character ${quote(text.charAt(offset))} in it`,
    hint: 'escape it',
  };
}

/** The JSON pointer to where a path leads. */
export function pointerOf(path: Path): string {
  return path.map((key) => `/${String(key).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');
}

/**
 * An error of momoa. It has its offset, but the character may be the next one, and at the end of
 * the text the offset may be that of the last token. Blanks at the end do not count.
 */
function syntaxError(error: unknown, text: string): Obstacle {
  if (!(error instanceof Error && 'offset' in error)) throw error;
  const start = Number(error.offset);
  const char = /Unexpected character '(.)' found/s.exec(error.message)?.[1];
  const isNext =
    char !== undefined && text[start + 1] === char && (text[start] !== char || /[-\d]/.test(char));
  const offset = isNext ? start + 1 : start;
  const token = /"(?:[^"\\]|\\.){0,40}"?|[\w.+-]{1,40}|.?/su.exec(text.slice(offset))![0];
  const isLast = text.slice(offset + token.length).trim() === '';
  const isEnd =
    char === undefined
      ? error.message.startsWith('Unexpected end') || (isLast && isOpen(text))
      : char === '\uffff';
  if (isEnd)
    return {
      code: 'format.syntax',
      offset: text.trimEnd().length,
      message: 'not JSON: it ends too early',
    };
  const hint = hintFor(token, text.slice(0, offset));
  const message = `not JSON: unexpected ${quote(token)}`;
  return { code: 'format.syntax', offset, message, ...(hint && { hint }) };
}

/** What to change where a text is in a dialect of JSON. */
function hintFor(token: string, before: string): string | undefined {
  if (/^[}\]]/.test(token) && before.trimEnd().endsWith(','))
    return 'delete the comma before it: none may follow the last value';
  if (/^[/#]/.test(token)) return 'JSON has no comments: delete it';
  return /^['“”„‘’]/.test(token) ? 'JSON has only plain double quotation marks' : undefined;
}

/** Does the text end before all its brackets and braces are closed? */
function isOpen(text: string): boolean {
  let depth = 0;
  for (let i = 0; i < text.length; i++) {
    const char = text.charCodeAt(i);
    if (char === QUOTE) i = endOfString(text, i);
    depth += levels(char);
  }
  return depth > 0;
}

/** In JSON every key is a string. Only its dialects have others. */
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

/** The node that a path leads to, or the last one on the path that exists, and the path to it. */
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
