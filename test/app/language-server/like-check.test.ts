import { expect, test } from 'vitest';
import { DiagnosticSeverity } from 'vscode-languageserver';
import { lyingProof } from '../../../src/proof/byzantine/construction.js';
import { formatWindows } from '../../../src/proof/byzantine/format.js';
import { textbookProof } from '../../../src/proof/lemmas/textbook.js';
import { sameview } from '../cli/sameview.js';
import { Editor } from './editor.js';

const CHAIN = 'sameview/chain 1\nn=3 f=0\n000 ~ 100 ~ 110 ~ 111\n';
const PROOF = textbookProof({ n: 3, f: 1, rounds: 1 });
const WINDOWS = lyingProof({ n: 3, f: 1 }, 'short');

const TEXTS = {
  'a chain': CHAIN,
  'a chain with too few rounds': CHAIN.replace('f=0', 'f=1 rounds=0'),
  'a wrong chain': CHAIN.replace('100 ~ ', ''),
  'a proof': PROOF,
  'a proof with too few rounds': textbookProof({ n: 4, f: 2, rounds: 1 }),
  'a wrong proof': PROOF.replace('p proposes 1', 'q proposes 1'),
  'a proof with an unused lemma': PROOF.replace(
    'theorem:',
    'lemma x(p) from round k:\n  from: nobody fails\n  to: nobody fails\n' +
      '  x(p) from round k\n\ntheorem:',
  ),
  windows: WINDOWS ? formatWindows(WINDOWS) : expect.unreachable(),
};

const CHANGES: Record<string, (text: string) => string> = {
  'as it is': (text) => text,
  'below a title': (text) => `Homework 3\n${text}`,
  'in a code fence': (text) => `\`\`\`text\n${text}\`\`\`\n`,
  'quoted in an email': (text) => text.replace(/^(?=.)/gm, '> '),
  'without its header': (text) => text.replace(/^sameview.*\n/m, ''),
};

const CASES = Object.entries(TEXTS).flatMap(([kind, text]) =>
  Object.entries(CHANGES).map(([how, change]) => [kind, how, change(text)] as const),
);

test.each(CASES)('%s %s gets the errors and warnings of check', async (_kind, _how, text) => {
  const { stdout } = await sameview('check - --json', { stdin: text });
  const { diagnostics, warnings = [] } = JSON.parse(stdout);
  const withSeverity = (found: { code: string }[], severity: number) =>
    found.map(({ code }) => ({ code, severity }));
  const expected = [
    ...withSeverity(diagnostics, DiagnosticSeverity.Error),
    ...withSeverity(warnings, DiagnosticSeverity.Warning),
  ];

  for (const name of ['answer.chain', 'answer.proof', 'answer.txt']) {
    const editor = await Editor.open(name);
    expect(await editor.write(text), name).toMatchObject(expected);
    await editor.close();
  }
});

test.each(['', 'sameview/pro'])('a new .proof file with %j is told its header', async (text) => {
  const editor = await Editor.open('answer.proof');
  const [error] = await editor.write(text);
  expect(error?.message).toContain('sameview/proof 1');
  await editor.close();
});
