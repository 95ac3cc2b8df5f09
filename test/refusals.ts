import { expect, test } from 'vitest';
import { CODES, type Code } from '../src/input/codes.js';
import type { Diagnostic, Position } from '../src/input/diagnostic.js';

/** An input that must be refused, with which code and where. The title says what is wrong. */
export type RejectionCase<Input> = readonly [title: string, input: Input, code: Code, at: string];

/** A table in which each code stands once, above its rows. */
export type ByCode<Row> = Readonly<Partial<Record<Code, readonly Row[]>>>;

export function rowsOf<Row>(table: ByCode<Row>): readonly (readonly [Code, Row])[] {
  return Object.entries(table).flatMap(([code, rows]) =>
    rows.map((row) => [code as Code, row] as const),
  );
}

export function byCode(
  table: ByCode<readonly [title: string, text: string, at: string]>,
): readonly RejectionCase<string>[] {
  return rowsOf(table).map(([code, [title, text, at]]) => [title, text, code, at]);
}

/** A diagnostic as the rows tell it, and what a person reads. */
export interface Found {
  readonly code: string;
  readonly at: string;
  readonly words: string;
}

/** A test for each row: `judge` finds the code of the row at its place. And one for the words. */
export function testRejections<Input>(
  title: string,
  rows: readonly RejectionCase<Input>[],
  judge: (input: Input) => Promise<Found | undefined>,
): void {
  test.each(rows)(`${title}: %s`, async (_, input, code, at) => {
    expect(await judge(input)).toMatchObject({ code, at });
  });
  testMessages(
    title,
    rows.map(([what, input]) => [what, async () => (await judge(input))?.words]),
  );
}

/**
 * What people read stands in a file in the folder `words`, beside the test. It is written anew with
 * `npx vitest run PATH -u`: read it then.
 */
export function testMessages(
  title: string,
  rows: Iterable<readonly [what: string, words: () => Promise<string | undefined>]>,
): void {
  test(`${title}: the words`, async () => {
    let text = '';
    for (const [what, words] of rows) text += `${what}:\n  ${await words()}\n`;
    await expect(text).toMatchFileSnapshot(`words/${title.replaceAll(' ', '-')}.txt`);
  });
}

export function found({ code, at, message, hint }: Diagnostic): Found {
  return { code, at: placeOf(at), words: hint === undefined ? message : `${message} (${hint})` };
}

export function placeOf(at: Position | undefined): string {
  if (at === undefined) return 'nowhere';
  return `${at.line}:${at.column}${at.pointer === undefined ? '' : ` #${at.pointer}`}`;
}

/** The codes that match a pattern, but have no row. */
export function codesWithoutRow(pattern: RegExp, codes: Iterable<string>): readonly Code[] {
  const known = new Set(codes);
  return (Object.keys(CODES) as Code[]).filter((code) => pattern.test(code) && !known.has(code));
}
