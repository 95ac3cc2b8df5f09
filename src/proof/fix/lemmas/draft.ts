import type { FixEdit } from '../../../support/input/diagnostic.js';
import { textLine } from '../../../support/input/lines.js';
import { normalizeLine } from '../../../support/text/lookalike.js';
import { isName, type Line, type Token, tokenize } from '../../lemmas/format/tokens.js';

/** The text of a proof with lemmas, which may have syntax errors, as the tokenizer sees it. */
export class LemmaDraft {
  /** The lines that have tokens. */
  readonly rows: readonly Line[];
  /** The names that the text gives to lemmas, to processes and to rounds. */
  readonly lemmas: readonly string[];
  readonly processes: readonly string[];
  readonly rounds: readonly string[];

  constructor(readonly lines: readonly string[]) {
    this.rows = lines.flatMap((text, i) => rowOf(text, i + 1) ?? []);
    const headers = this.rows.filter(({ tokens }) => tokens[0]!.text === 'lemma');
    this.lemmas = namesAfter(headers, ['lemma']);
    this.rounds = namesAfter(headers, ['round']);
    const bound = namesAfter(this.rows, ['let', 'other', 'each']);
    this.processes = [...new Set([...namesAfter(headers, ['(', ',']), ...bound])];
  }

  rowAt(line: number): Line | undefined {
    return this.rows.find(({ number }) => number === line);
  }

  /** A row as it was typed, from one of its tokens to its end. */
  textOf({ number, tokens, end }: Line, from = 0): string {
    return this.lines[number - 1]!.slice((tokens[from]?.column ?? end) - 1, end - 1);
  }

  marginOf({ number, indent }: Line): string {
    return this.lines[number - 1]!.slice(0, indent);
  }

  /** Spells the signs of a statement in ASCII, unless the author has used one in Unicode. */
  spelled(text: string): string {
    const isUnicode = ({ text: sign, length }: Token): boolean =>
      '→≤≥'.includes(sign) && length === 1;
    if (this.rows.some(({ tokens }) => tokens.some(isUnicode))) return text;
    return text.replace('→', '->').replace('≤', '<=').replace('≥', '>=');
  }
}

/** The number of unknown characters that are skipped in one line. */
const MAX_SKIPPED = 4;

/** Tokenises a line without the characters that the language lacks. */
function rowOf(typed: string, number: number): Line | undefined {
  const line = textLine(typed, number);
  if (line === undefined) return undefined;
  const plain =
    'kind' in tokenize({ ...line, indent: 0 })
      ? normalizeLine(line.text, () => undefined)
      : line.text;
  let text = plain.length === line.text.length ? plain : line.text;
  for (let skipped = 0; skipped <= MAX_SKIPPED && text !== ''; skipped++) {
    const row = tokenize({ text, indent: 0, number });
    if (!('kind' in row)) return { ...row, indent: line.indent, end: line.text.length + 1 };
    const { column } = row.diagnostic.at!;
    text = `${text.slice(0, column - 1)} ${text.slice(column)}`.trimEnd();
  }
  return undefined;
}

function namesAfter(rows: readonly Line[], words: readonly string[]): readonly string[] {
  const names = rows.flatMap(({ tokens }) =>
    tokens.filter((token, i) => isName(token) && words.includes(tokens[i - 1]?.text ?? '')),
  );
  return [...new Set(names.map(({ text }) => text))];
}

export const RELATIONS: readonly string[] = ['≤', '<', '=', '>', '≥', '≠'];

/** Each round, value or side of a comparison in a row, as one token. */
export function sumsIn({ tokens }: Line): readonly Token[] {
  const starts = ['round', 'if', 'proposes', ';', 'lowest', 'highest', ...RELATIONS];
  return tokens.flatMap(({ text: start }, i) => {
    if (!starts.includes(start)) return [];
    const parts: Token[] = [];
    for (const token of tokens.slice(i + 1)) {
      const isTerm = isName(token) || token.kind === 'number';
      if (!(parts.length % 2 === 0 ? isTerm : '+-'.includes(token.text))) break;
      parts.push(token);
    }
    const last = parts.at(-1);
    if (last === undefined) return [];
    const { column } = parts[0]!;
    const text = parts.map((part) => part.text).join('');
    return { kind: 'number', text, column, length: last.column + last.length - column };
  });
}

export function replacingToken({ number }: Line, { column, length }: Token, text: string): FixEdit {
  return { line: number, column, length, text };
}

export function replacingRow({ number, indent, end }: Line, text: string): FixEdit {
  return { line: number, column: indent + 1, length: end - indent - 1, text };
}
