import { expect } from 'vitest';
import { IS_QUICK } from '../law.js';
import { type ByCode, rowsOf, testRejections } from '../refusals.js';
import { judged } from '../rejects/judged.js';

/** The search for a fix takes most of the time, and does not affect the code or the location. */
const HINTS = IS_QUICK ? ['--hints', 'few'] : [];

/** By line: what stands there instead (with line breaks: more lines). */
export type Slip = Readonly<Record<number, string>>;

/** Pages with one slip each, and what `check` with these options says of them. */
export type Slips = ByCode<
  readonly [title: string, at: string, slip: Slip, options?: readonly string[]]
>;

const EXITS = { invalid: 2, rejected: 1, unfinished: 1 } as const;

/** A test for each case: the page with this slip is refused for it. */
export function slips(title: string, page: string, kind: keyof typeof EXITS, cases: Slips): void {
  const rows = rowsOf(cases).map(
    ([code, [what, at, slip, options = []]]) => [what, { slip, options }, code, at] as const,
  );
  testRejections(title, rows, async ({ slip, options }) => {
    const verdict = await judged('-', [...options, ...HINTS], pageWith(page, slip));
    expect([verdict.kind, verdict.exit]).toEqual([kind, EXITS[kind]]);
    return 'code' in verdict ? verdict : undefined;
  });
}

export function pageWith(page: string, slip: Slip): string {
  const lines = page.split('\n');
  for (const [line, text] of Object.entries(slip)) lines[Number(line) - 1] = text;
  return lines.join('\n');
}
