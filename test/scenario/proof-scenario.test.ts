import fc from 'fast-check';
import { expect, test } from 'vitest';
import { readProofComments } from '../../src/scenario/format/proof-comments.js';
import { proofScenario } from '../../src/scenario/format/proof-scenario.js';
import { readScenario } from '../../src/scenario/format/scenario.js';
import { sameview } from '../app/cli/sameview.js';
import { ALL_CODES } from '../known-code.js';
import { law } from '../law.js';

const BODY = 'sameview/chain 1\nn=3 f=1\n000\n~ 000 p0@1\n';
const FILE = `# α title
# expect: rejected link.no-witness at p0@1
# options: -n 3
# output: link 1
${BODY}`;

async function scenarioOf(text: string | Buffer, cut = 0) {
  const bytes = Buffer.from(text);
  const read = () => [bytes.subarray(0, cut), bytes.subarray(cut)];
  const comments = await readProofComments(read());
  return comments.expectation && proofScenario('a b.chain', comments, read, ALL_CODES);
}

const VARIANTS = [
  (text: string) => text.replace('expect: rejected', 'Expect : Rejected'),
  (text: string) => text.replaceAll('# ', '%'),
  (text: string) => text.replace(/^.+/gm, '  $&\t'),
  (text: string) => text.replaceAll(' ', '\u00a0'),
  (text: string) => text.trimEnd(),
  (text: string) => text.replaceAll('\n', '\r\n'),
];

law([fc.subarray(VARIANTS), fc.constantFrom('utf8', 'utf16le'), fc.nat(200)])(
  'ordinary variants of a proof give the same scenario',
  async (variants, encoding, cut) => {
    const text = variants.reduce((result, variant) => variant(result), FILE);
    expect(await scenarioOf(Buffer.from(`\ufeff${text}`, encoding), cut)).toEqual({
      kind: 'scenario',
      scenario: {
        title: 'α title',
        run: "check 'a b.chain' -n 3",
        expect: {
          exit: 1,
          result: { verdict: 'rejected', errorCode: 'link.no-witness', errorLine: 8 },
          stdout: ['link 1'],
        },
        proof: { expectedOnLine: 2, lacksModel: false, hasClaim: false },
      },
    });
  },
);

test('no typo in an expectation turns it into an ordinary comment', async () => {
  const line = 'expect: rejected';
  for (let i = 0; i < line.length; i++)
    for (const typed of ['', 'z', line[i]!.repeat(2)]) {
      const typo = line.slice(0, i) + typed + line.slice(i + 1);
      expect(await scenarioOf(`# ${typo}\n${BODY}`), typo).toBeDefined();
    }
});

test.each(['expect: 28 links', 'we expect: accepted', 'except rejected links', 'options: -n 3'])(
  '"# %s" does not make a proof a scenario',
  async (comment) => expect(await scenarioOf(`# ${comment}\n${BODY}`)).toBeUndefined(),
);

test.each([
  [`# Outputs: 0 at the start\n${BODY}`, false],
  [`# Expected: rejected links are red\n${BODY}`, false],
  [`# Expected: 28 links\n${BODY}`, false],
  [`# Option: silence p1 first\n${BODY}`, false],
  [`# note: -n 4 is too small\n${BODY}`, false],
  [`# stdout: 15 links\n${BODY}`, false],
  [`${BODY}# output: 0`, false],
  [`# Expected: rejected link.no-witness\n${BODY}`, true],
  [`# option: -n 3..8 --strict\n${BODY}`, true],
  [`# args: --to '000 p0@1'\n${BODY}`, true],
  [`${BODY}# options: -n 4`, true],
  [`${BODY}~ 111 % expect rejected`, true],
  [`# expect: accepted\n# Outputs: 0 at the start\n${BODY}`, true],
  [`# expect: accepted\n${BODY}// stdout: 15 links`, true],
])('%j has a comment that is a mistake: %s', async (text, isMistake) => {
  const read = () => [Buffer.from(text)];
  const comments = await readProofComments(read());
  const { kind } = await proofScenario('a.chain', comments, read, ALL_CODES);
  const { lookalikes, unknownVerdict } = comments;
  expect(kind === 'invalid' || lookalikes.length > 0 || unknownVerdict !== undefined).toBe(
    isMistake,
  );
});

test.each([
  [`${BODY}# expect: accepted`, 5, 'move it to the top'],
  [`# expect: accepted\n${BODY}# options: -n 3`, 6, 'move it to the top'],
  ['# expected: accepted', 1, 'write "# expect: accepted"'],
  ['# expect: accepted\n# option: -n 3', 2, 'write "# options: -n 3"'],
  ['# expect: accept', 1, 'use accepted'],
  ['# expect: accepted claim.end', 1, 'cannot read'],
  ['# expect: rejected no-witness', 1, 'did you mean link.no-witness'],
  ['# expect: accepted\n# expect: rejected', 2, 'already has'],
  ['# expect: rejected\n# options: -n3..5', 1, 'range'],
  ['# expect: rejected\n# options: | draw -', 2, 'pipeline'],
  [`# expect: rejected at 00\n${BODY}`, 1, 'lines 4 and 5'],
  [`# expect: rejected at p2\n${BODY}`, 1, 'no line'],
])('%j is an error on line %i', async (text, line, words) => {
  const { diagnostic } = Object(await scenarioOf(text));
  expect(diagnostic.at.line).toBe(line);
  expect(`${diagnostic.message} ${diagnostic.hint}`).toContain(words);
});

test.each(['text', 'svg', 'tikz'])('a figure in %s does not show the comments', async (format) => {
  const drawn = async (stdin: string) =>
    (await sameview(`draw - --format ${format}`, { stdin })).stdout;
  expect(await drawn(FILE)).toBe(await drawn(`\n\n\n\n${BODY}`));
});

test.each([
  [{ name: 'x', run: 'check', expect: {} }, 'rename "name" to "title"'],
  [{ command: 'check', expect: { exit_code: 1 } }, '"run"; rename "exit_code" to "exit"'],
  [{ run: 'check', expect: { verdict: 'sketch' } }, '"expect":{"result":{"verdict":"sketch"}}'],
  [{ run: 'check', expect: { code: 'claim.end' } }, '{"errors":[{"code":"claim.end"}]}'],
  [{ run: 'check', exit: 1 }, '"exit" belongs in "expect"'],
])('the JSON scenario %j is told the right name or place', async (json, hint) => {
  const { diagnostic } = Object(await readScenario([Buffer.from(JSON.stringify(json))], ALL_CODES));
  expect(diagnostic.hint).toContain(hint);
});
