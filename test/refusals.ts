import { expect, test } from 'vitest';
import { once } from '../src/support/collections/lazy.js';
import type { Diagnostic, Position } from '../src/support/input/diagnostic.js';
import { ALL_CODES, type KnownCode } from './known-code.js';
import { slowTest } from './law.js';

/** An invalid input, and its expected code and location. The title says what is wrong. */
export type RejectionCase<Input> = readonly [
  title: string,
  input: Input,
  code: KnownCode,
  at: string,
];

/** Rows grouped by their diagnostic code. */
export type ByCode<Row> = Readonly<Partial<Record<KnownCode, readonly Row[]>>>;

export function rowsOf<Row>(table: ByCode<Row>): readonly (readonly [KnownCode, Row])[] {
  return Object.entries(table).flatMap(([code, rows]) =>
    (rows ?? []).map((row) => [code as KnownCode, row] as const),
  );
}

export function byCode(
  table: ByCode<readonly [title: string, text: string, at: string]>,
): readonly RejectionCase<string>[] {
  return rowsOf(table).map(([code, [title, text, at]]) => [title, text, code, at]);
}

/** A diagnostic's code, its location as the rows write it, and its message with the hint. */
export interface Found {
  readonly code: string;
  readonly at: string;
  readonly words: string;
}

/** Tests the code and location that `judge` reports for each row, and then the messages. */
export function testRejections<Input>(
  title: string,
  rows: readonly RejectionCase<Input>[],
  judge: (input: Input) => Promise<Found | undefined>,
): void {
  // Both tests share one result, because judging may include a search for a fix.
  const cases = rows.map(
    ([what, input, code, at]) => [what, code, at, once(() => judge(input))] as const,
  );
  test.each(cases)(`${title}: %s (reported as %s at %s)`, async (_, code, at, result) => {
    expect(await result()).toMatchObject({ code, at });
  });
  testMessages(
    title,
    cases.map(([what, , , result]) => [what, async () => (await result())?.words]),
  );
}

/**
 * Compares the messages with a snapshot in the folder `words`, next to the test. Update it with
 * `npx vitest run PATH -u`, and read the diff.
 */
export function testMessages(
  title: string,
  rows: Iterable<readonly [what: string, words: () => Promise<string | undefined>]>,
): void {
  const snapshot = `words/${title.replaceAll(' ', '-')}.txt`;
  slowTest(`the diagnostics and notes match their snapshot, ${snapshot}`, async () => {
    let text = '';
    for (const [what, words] of rows) text += `${what}:\n  ${await words()}\n`;
    await expect(text).toMatchFileSnapshot(snapshot);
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
export function codesWithoutRow(pattern: RegExp, codes: Iterable<string>): readonly KnownCode[] {
  const known = new Set(codes);
  return (Object.keys(ALL_CODES) as KnownCode[]).filter(
    (code) => pattern.test(code) && !known.has(code),
  );
}
