import type { FixEdit } from '../../support/input/diagnostic.js';
import type { ReadProof } from '../lemmas/format/result.js';
import { codeIn, type FixCandidate } from './draft.js';
import { type SlipTable, slipsOn } from './slips.js';

/* Guesses at what the author of a proof with lemmas has meant. None of them has been tried yet. */

const WORD = /[\p{L}_][\p{L}\p{N}_]*/gu;

/** The table's `names` are those of the processes. */
const LEMMA_SLIPS: SlipTable = [
  [/ ?[+−-] ?1(?!\d)/g, () => ['', '+1', '-1']],
  [/\b\d+/g, ([digits]) => [-1, 1].map((it) => String(Math.abs(Number(digits) + it)))],
  [/(?<=(?:round|if|[=≠<≤>≥]) )\p{L}+(?!\p{L}| ?[+−-])/gu, ([it]) => [`${it}+1`, `${it}-1`]],
  [WORD, ([word], names) => (names.includes(word) ? names : [])],
  [/(\p{L}\w*)( ?(?:→|->) ?)(\p{L}\w*)/gu, ([, from, arrow, to]) => [`${to}${arrow}${from}`]],
  [/\b(?:remove|restore)\b/g, () => ['remove', 'restore']],
  [/(?<=^ +)(undo )?([\p{L}\w]+(?=\())/gu, ([, undo, name]) => [undo ? name! : `undo ${name}`]],
];

/** A condition that is off by one is better fixed in its sign than in its numbers. */
const RELATIONS: SlipTable = [[/[<>!]=|[=≠<≤≥]|(?<!-)>/g, () => ['≤', '<', '=', '>', '≥']]];

/** The edits on the lines nearest to the error come first. */
export function* lemmaEdits(
  read: ReadProof,
  lines: readonly string[],
  errorLine: number,
): Generator<FixCandidate> {
  const code = lines.map((it) => codeIn(it));
  const statements = code
    .flatMap((text, i) => (indentOf(text) > 0 ? i + 1 : []))
    .sort((a, b) => Math.abs(a - errorLine) - Math.abs(b - errorLine));
  const bound = code.flatMap(
    (it) => /^ *(?:let|for each(?: other)?) ([^\s,]+)/.exec(it)?.[1] ?? [],
  );
  const names = [...new Set([...read.written.lemmas.flatMap((it) => it.processes), ...bound])];
  for (const line of statements) yield* slipsOn(line, lines, names, [...RELATIONS, ...LEMMA_SLIPS]);
  for (const line of statements) yield* counterparts(line, lines, code);
  yield* baseCases(read, code);
  for (const line of statements) yield* copiedSlips(line, code, names);
}

/** A statement is often copied to undo it, and its slip with it. */
function copiedSlips(
  line: number,
  code: readonly string[],
  names: readonly string[],
): readonly FixCandidate[] {
  const reverse = reverseOf(code[line - 1]!.trimStart());
  const copy = code.findIndex((it, i) => i >= line && it.trimStart() === reverse) + 1;
  if (copy === 0) return [];
  const shift = code[copy - 1]!.length - code[line - 1]!.length;
  return Array.from(slipsOn(line, code, names, LEMMA_SLIPS), ({ edits: [edit] }) => ({
    edits: [edit!, { ...edit!, line: copy, column: Math.max(1, edit!.column + shift) }],
    question: `should lines ${line} and ${copy} be as below?`,
  }));
}

/** Adds the reverse of a statement to its block: an `undo` below it, or what it undoes above it. */
function* counterparts(
  line: number,
  lines: readonly string[],
  code: readonly string[],
): Generator<FixCandidate> {
  const statement = code[line - 1]!.trimStart();
  const reverse = reverseOf(statement);
  if (reverse === undefined) return;
  const indent = indentOf(code[line - 1]!);
  const direction = /^(?:undo|restore) /.test(statement) ? -1 : 1;
  for (let other = line + direction; other >= 1 && other <= lines.length; other += direction) {
    if (code[other - 1] === '') continue;
    if (indentOf(code[other - 1]!) < indent) return;
    const text = ' '.repeat(indent) + reverse;
    const edit =
      direction > 0
        ? inserting(other, lines[other - 1]!.length + 1, `\n${text}`)
        : inserting(other, 1, `${text}\n`);
    const where = `${direction > 0 ? 'after' : 'before'} line ${other}`;
    yield { edits: [edit], question: `is "${reverse}" missing ${where}?`, added: 1 };
  }
}

function reverseOf(statement: string): string | undefined {
  const [, keyword, rest] = /^(undo|remove|restore) (.*)/.exec(statement) ?? [];
  if (keyword === 'undo') return rest;
  if (keyword) return `${keyword === 'remove' ? 'restore' : 'remove'} ${rest}`;
  return statement.includes('(') ? `undo ${statement}` : undefined;
}

/** Puts a lemma's whole body under the condition that its round exists. */
function* baseCases({ written, at }: ReadProof, code: readonly string[]): Generator<FixCandidate> {
  for (const [i, { name, round, body }] of written.lemmas.entries()) {
    if (body.length === 0) continue;
    const start = at(['lemmas', i, 'body', 0]).line;
    const indent = indentOf(code[start - 1]!);
    const edits = [inserting(start, 1, `${' '.repeat(indent)}if ${round} ≤ rounds:\n  `)];
    for (let line = start + 1; line <= code.length; line++) {
      if (code[line - 1] === '') continue;
      if (indentOf(code[line - 1]!) < indent) break;
      edits.push(inserting(line, 1, '  '));
    }
    yield { edits, question: `should the lemma ${name} stop after the last round?`, added: 1 };
  }
}

function inserting(line: number, column: number, text: string): FixEdit {
  return { line, column, length: 0, text };
}

function indentOf(line: string): number {
  return line.length - line.trimStart().length;
}
