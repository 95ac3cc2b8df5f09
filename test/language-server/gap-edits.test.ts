import { expect, test } from 'vitest';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { diagnose, toLspDiagnostic } from '../../src/language-server/diagnose.js';
import { fillGapActions } from '../../src/language-server/gap-edits.js';
import { hover } from '../../src/language-server/hover.js';
import { judgeChain } from '../../src/lower-bound/chain/check/chain-judge.js';

const { signal } = new AbortController();
const documentOf = (text: string) =>
  TextDocument.create('a.chain', 'sameview', 1, `sameview/chain 1\n${text}\n`);

test.each([
  'n=3 f=1\nα^0 ≈ α^1 ≈ α^n # mine',
  'n=4 f=2 first=1\nα^0 ~ … # mine\n~ 1111',
  'n=3 f=1\nα^i ≈ α^{i+1} # mine',
])('filling the gaps of %j gives a proof, and keeps the comment', async (text) => {
  const document = documentOf(text);
  const start = { line: 2, character: 0 };
  const actions = await fillGapActions(document, { start, end: start }, signal);
  const filled = TextDocument.applyEdits(
    document,
    actions.flatMap((it) => it.edit!.changes![document.uri]!),
  );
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
