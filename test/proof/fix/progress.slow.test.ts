import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Diagnostic } from '../../../src/support/input/diagnostic.js';
import { editedLines } from '../../../src/support/input/fix.js';
import { sameview } from '../../app/cli/sameview.js';
import { draws, IS_THOROUGH, law } from '../../law.js';
import { draftsOf, LEMMAS, PROOFS } from './drafts.js';

/** The first error of a draft, and the draft after its fix. */
async function advice(text: string, options = '') {
  const { stdout } = await sameview(`check - --claim bound --json ${options}`, { stdin: text });
  const error: Diagnostic | undefined = JSON.parse(stdout).diagnostics[0];
  return { error, fixed: error?.fix && editedLines(text.split('\n'), error.fix.edits).join('\n') };
}

/** Applies fixes for as long as there are any, and fails if they go in a circle. */
async function followed(text: string, seen: readonly string[] = []): Promise<string> {
  expect(seen).not.toContain(text);
  const { fixed } = await advice(text);
  return fixed === undefined ? text : followed(fixed, [...seen, text]);
}

const script = (characters: string) => (_: string, braced: string, single: string) =>
  [...(braced ?? single)].map((it) => characters['01234+-ijkn,'.indexOf(it)]).join('');

const SPELLINGS: Record<string, (line: string) => string> = {
  ASCII: (line) => line.replaceAll('α', 'alpha').replaceAll('β', 'beta').replaceAll('…', '...'),
  Unicode: (line) =>
    line
      .replace(/_(?:\{([^}]*)\}|(\w))/g, script('₀₁₂₃₄₊₋ᵢⱼₖₙ,'))
      .replace(/\^(?:\{([^}]*)\}|(\w))/g, script('⁰¹²³⁴⁺⁻ⁱʲᵏⁿ')),
  LaTeX: (line) =>
    `$${line}$`
      .replaceAll('α', '\\alpha')
      .replaceAll('β', '\\beta')
      .replace(/~p(\d)/g, '\\sim_{p_$1}')
      .replaceAll('~', '\\sim')
      .replaceAll('≈', '\\approx'),
  overset: (line) => line.replace(/~p(\d)/g, '\\overset{p_{$1}}{\\sim}'),
  Typst: (line) => line.replaceAll('{', '(').replaceAll('}', ')').replaceAll('~ ', 'tilde '),
  unspaced: (line) => line.replace(/ ([~≈=]) /g, '$1'),
  table: (line) => line.replace(/^~(p\d) (.*)/, '| $1 | $2 |'),
  list: (line) => `- ${line}`,
};

const FORMS = [PROOFS.plain, PROOFS.pieces, PROOFS['one line'], PROOFS['own names']];
const slipsOf = (lines: readonly string[]) => draftsOf(lines).filter(({ line }) => line);
const anySlip = fc.oneof(...FORMS.map((lines) => fc.constantFrom(...slipsOf(lines))));

law([anySlip, fc.constantFrom(...Object.keys(SPELLINGS))], { numRuns: IS_THOROUGH ? 400 : 20 })(
  'the same slip gets the same fix in every spelling',
  async ({ lines }, spelling) => {
    const spelled = (text: string) =>
      text.replace(/(?<=\n).+/g, (line) => SPELLINGS[spelling]!(line));
    // A new sign or a new pair of brackets may have any spelling that the reader knows.
    const bare = (text?: string) => text?.replace(/\\sim|tilde/g, '~').replace(/[ {}()]/g, '');
    const { fixed } = await advice(lines.join('\n'));
    expect(bare((await advice(spelled(lines.join('\n')))).fixed)).toBe(
      bare(fixed && spelled(fixed)),
    );
  },
);

const twoSlips = anySlip.chain(({ lines }) => fc.constantFrom(...slipsOf(lines)));

test('following the fixes finishes most drafts with two slips, and never loops', async () => {
  let finished = 0;
  for (const { lines } of fc.sample(twoSlips, { seed: 1, numRuns: 20 }))
    if (!(await advice(await followed(lines.join('\n')), '--hints few')).error) finished++;
  expect(finished).toBeGreaterThanOrEqual(15);
});

const MISTAKES = [
  ['k = rounds', 'k = 1'],
  ['mute(p) from round 1', 'mute(p) from round 2'],
  ['remove p->q', 'remvoe p->q'],
  ['else:', 'else'],
] as const;

law([fc.subarray([...MISTAKES], { minLength: 1, maxLength: 2 }), fc.constantFrom('  ', '\t')], {
  numRuns: draws(100),
})(
  'the fixes restore a proof with lemmas, whether it indents with spaces or tabs',
  async (mistakes, indent) => {
    const draft = mistakes.reduce((text, [right, wrong]) => text.replace(right, wrong), LEMMAS);
    expect(await followed(draft.replaceAll('  ', indent))).toBe(LEMMAS.replaceAll('  ', indent));
  },
);

test.each([
  ['runs forwards', LEMMAS.replaceAll('k+1', 'k-1').replace('= rounds', '= 1')],
  ['indented like', LEMMAS.replace('  undo mute(q)', 'undo mute(q)')],
  ['missing after', LEMMAS.replace('    p proposes 1\n', '')],
])('the hint that says "%s" has the right fix, unless hints are few', async (words, draft) => {
  expect(await advice(draft)).toMatchObject({
    error: { hint: expect.stringContaining(words) },
    fixed: LEMMAS,
  });
  const { error, fixed } = await advice(draft, '--hints few');
  expect(fixed).toBeUndefined();
  expect(error!.hint ?? '').not.toContain(words);
});

test('a range of sizes gets one fix', async () => {
  const stdin = LEMMAS.replace('k = rounds', 'k = 1');
  expect((await sameview('check - -f 1..4 --json', { stdin })).stdout.match(/"fix"/g)).toHaveLength(
    1,
  );
});

test.each([
  LEMMAS.replace('k = rounds', 'k = 1'),
  LEMMAS.replace('      undo mute(q) from round k+1\n', ''),
  PROOFS['one line'].join('\n').replace('{i+1}', '{i-1}'),
  PROOFS['own names'].join('\n').replace('Y_{k,n} ~', 'Y_{k,n} ='),
  PROOFS.plain.with(2, '~p2 000 p0@1:p1').join('\n'),
])('the terminal explorer draws error %#, and shows the fix that check shows', async (stdin) => {
  const { line, text } = (await advice(stdin)).error!.fix!.lines[0]!;
  const { stdout } = await sameview('explore - --terminal', { stdin });
  expect(stdout).toContain('p0 │');
  expect(stdout).toContain(`+ line ${line}: ${text}`);
});
