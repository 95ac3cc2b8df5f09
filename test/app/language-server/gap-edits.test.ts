import { expect, test } from 'vitest';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { diagnose, toLspDiagnostic } from '../../../src/app/language-server/diagnose.js';
import { fillGapActions } from '../../../src/app/language-server/gap-edits.js';
import { hover } from '../../../src/app/language-server/hover.js';
import { judgeChain } from '../../../src/proof/check/library.js';

const { signal } = new AbortController();
const documentOf = (text: string) =>
  TextDocument.create('a.chain', 'sameview', 1, `sameview/chain 1\n${text}\n`);

test.each([
  'n=3 f=1\nα^0 ≈ α^1 ≈ α^n # mine',
  'n=4 f=2 first=1\nα^0 ~ … # mine\n~ 1111',
  'n=3 f=1\nα^0 ≈ α^1\nα^1 ≈ α^2 # mine\nα^2 ≈ α^3',
  'n=3 f=1\n$\\alpha^0 \\approx \\texttt{111}$ # mine',
  'n=3 f=1\nα^i ≈ α^{i+1} # mine',
  'n=3 f=1\nα^0 # mine\n...\nα^n',
  'n=3 f=1\nA := 000\nA ~ α_1^0\nα^n ≈ α_1^0 # mine',
])('filling the gaps of %j gives a proof, and keeps the comment', async (text) => {
  let document = documentOf(text);
  for (let line = document.lineCount - 1; line >= 2; line--) {
    const start = { line, character: 0 };
    const actions = await fillGapActions(document, { start, end: start }, signal);
    const edits = actions.flatMap((it) => it.edit!.changes![document.uri]!);
    document = TextDocument.create('a.chain', '', 1, TextDocument.applyEdits(document, edits));
  }
  const filled = document.getText();
  expect((await judgeChain(filled, { claim: 'bound' })).kind).toBe('accepted');
  expect(filled).toContain('# mine');
});

test.each([
  ['n=3 f=1', 'claim.gap', 2],
  ['n=3 f=1 rounds=2', 'chain.not-connected', 1],
])('with %s, a gap is marked as %s', async (model, code, severity) => {
  const document = documentOf(`${model}\nα^0 ≈ α^n`);
  const found = await diagnose(document.getText(), 'chain', signal);
  expect(found.map((it) => toLspDiagnostic(it, document))).toMatchObject([
    { code, severity, range: { start: { line: 2, character: 4 } } },
  ]);
});

test('each step of a line has its own hover', async () => {
  const document = documentOf('n=3 f=1\nα^0 ≈ α_2^0 ~ β_2^0');
  const at = async (character: number) =>
    JSON.stringify(await hover(document, { line: 2, character }, signal));
  expect(await at(7)).toContain('α_2^0 = 000 p0@1');
  expect(await at(12)).toContain('p1 and p2 cannot distinguish');
});
