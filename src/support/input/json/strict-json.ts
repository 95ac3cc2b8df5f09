import { type JSONVisitor, printParseErrorCode, visit } from 'jsonc-parser';
import { grouped } from '../../text/count.js';
import { quote } from '../../text/json.js';
import type { Diagnostic } from '../diagnostic.js';
import { MAX_DEPTH } from './size.js';

/** An error in a JSON text, and its offset there. */
export class JsonFault extends Error {
  readonly words: Omit<Diagnostic, 'at'>;

  constructor(
    readonly offset: number,
    code: Diagnostic['code'],
    message: string,
    hint?: string,
  ) {
    super(message);
    this.words = { code, message, ...(hint && { hint }) };
  }
}

/**
 * Finds the first syntax error, duplicate key or exceeded limit. It builds no values, and keeps
 * only the keys of the objects that are open.
 */
export function firstFault(text: string, maxValues: number): JsonFault | undefined {
  const open: (Set<string> | undefined)[] = [];
  let values = 0;
  const countValue = (offset: number): void => {
    if (++values <= maxValues) return;
    const message = `more than ${grouped(maxValues)} values in one JSON document`;
    throw new JsonFault(offset, 'format.too-long', message);
  };
  const begin = (offset: number, keys?: Set<string>): void => {
    countValue(offset);
    if (open.push(keys) > MAX_DEPTH)
      throw new JsonFault(offset, 'format.too-deep', `more than ${MAX_DEPTH} levels of nesting`);
  };

  try {
    visitTokens(text, {
      onObjectBegin: (offset) => begin(offset, new Set()),
      onArrayBegin: (offset) => begin(offset),
      onObjectEnd: () => void open.pop(),
      onArrayEnd: () => void open.pop(),
      onObjectProperty(key, offset) {
        const keys = open.at(-1);
        if (keys?.has(key))
          throw new JsonFault(offset, 'format.duplicate-key', `duplicate key ${quote(key)}`);
        keys?.add(key);
      },
      onSeparator(separator, offset) {
        if (separator === ',') countValue(offset);
      },
    });
    return undefined;
  } catch (error) {
    if (error instanceof JsonFault) return error;
    throw error;
  }
}

/** Parses valid JSON whose keys have escapes, which `JSON.parse` in Node 24.16 can confuse. */
export function parseWithEscapedKeys(text: string): unknown {
  // The items and the [key, value] entries of all open arrays and objects, innermost last.
  const members: unknown[] = [];
  const open: { readonly start: number; readonly key: string | undefined }[] = [];
  let key: string | undefined;
  const add = (value: unknown): void => {
    members.push(key === undefined ? value : [key, value]);
    key = undefined;
  };
  const begin = (): void => {
    open.push({ start: members.length, key });
    key = undefined;
  };
  const end = (): unknown[] => {
    const closed = open.pop();
    key = closed?.key;
    return members.splice(closed?.start ?? 0);
  };

  visitTokens(text, {
    onObjectBegin: begin,
    onArrayBegin: begin,
    onObjectEnd: () => add(Object.fromEntries(end() as [string, unknown][])),
    onArrayEnd: () => add(end()),
    onLiteralValue: (_, offset, length) => add(JSON.parse(text.slice(offset, offset + length))),
    onObjectProperty(_, offset, length) {
      key = JSON.parse(text.slice(offset, offset + length));
    },
  });
  return members[0];
}

const LONG_BLANK = /(?<![ \t])[ \t]{1000}[ \t]*/g;

/**
 * jsonc-parser takes 32 bytes for each character in a run of blanks, but nothing for a comment, so
 * long runs are disguised as comments. That keeps every offset, but may alter long strings.
 * @throws JsonFault
 */
function visitTokens(text: string, visitor: JSONVisitor): void {
  const disguised = text.replace(LONG_BLANK, (run) => ` /*${run.slice(3, -3)}*/ `);
  visit(disguised, {
    ...visitor,
    onComment(offset, length) {
      if (text[offset] === '/') throw syntaxFault('InvalidCommentToken', text, offset, length);
    },
    onError(code, offset, length) {
      const kind = printParseErrorCode(code);
      // `onComment` follows, and rejects the comment itself.
      if (kind !== 'UnexpectedEndOfComment') throw syntaxFault(kind, text, offset, length);
    },
  });
}

function syntaxFault(kind: string, text: string, offset: number, length: number): JsonFault {
  const fault = (at: number, words: string, hint: string): JsonFault =>
    new JsonFault(at, 'format.syntax', `invalid JSON: ${words}`, hint);
  const token = text.slice(offset, offset + length);
  const end = offset + length;

  if (kind === 'UnexpectedEndOfString' && end < text.length)
    return fault(end, 'unterminated string', 'add the closing quote');
  if (kind === 'InvalidCharacter') {
    const at = offset + token.search(/[\0-\x1f]/);
    return fault(at, `control character ${quote(text[at])} in a string`, 'escape the character');
  }
  if (kind === 'InvalidEscapeCharacter' || kind === 'InvalidUnicode')
    return fault(offset, `invalid escape in ${quote(token)}`, 'write a backslash as \\\\');
  if (length === 0 || (kind.startsWith('UnexpectedEnd') && end >= text.length))
    return fault(
      text.trimEnd().length,
      'unexpected end of input',
      'close every bracket and string',
    );
  return fault(offset, `unexpected ${quote(token)}`, hintFor(token, text.slice(0, offset)));
}

/** Suggests a fix for syntax from a JSON dialect, such as comments or trailing commas. */
function hintFor(token: string, before: string): string {
  if (/^[}\]]/.test(token) && before.trimEnd().endsWith(',')) return 'remove the trailing comma';
  if (/^[/#]/.test(token)) return 'remove the comment, which JSON does not allow';
  if (/^['“”„‘’]/.test(token)) return 'use straight double quotes';
  return 'check the quotes, commas, colons and brackets up to here';
}
