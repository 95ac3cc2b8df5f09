import { describe, expect, test } from 'vitest';
import { diagnose } from '../../src/app/language-server/diagnose.js';
import { checkSource } from '../../src/explorer/editing/check-source.js';
import { sameview } from '../app/cli/sameview.js';

const HEADER = 'sameview/chain 1\nn=3 f=1\n';
const TURN = 'α^i ~ α_1^i ~ α_2^i ~ β_2^i ~ β_1^i ~ α^{i+1}';
const LINKS = 'α_j^i ~ α_{j+1}^i\nβ_j^i ~ β_{j+1}^i\n';

/** Each status as a plain chain, and as statements. */
const FILES = [
  ['proof', TURN],
  ['proof', `${LINKS}α_2^i ~ β_2^i`],
  ['sketch', 'α^0 ~ α_1^0 ≈ α^n'],
  ['sketch', `${LINKS}α^i ≈ β_1^i`],
  ['unfinished', 'α^0 ~ α_1^0 ~ α_2^0'],
  ['unfinished', `${LINKS}α^0 ≈ α_2^0`],
  ['rejected', 'α^0 ~ α_1^0 ~ α_2^0 ~ α^n'],
  ['rejected', `${LINKS}α_1^i ~ β_2^i ~ α^n`],
] as const;

/** What an output has if, and only if, the file has that status. A proof has none of these. */
const MARKS = {
  sketch: /sketch/i,
  unfinished: /unfinished|(?<!sketch does )not (?:prove )?the lower bound|valid so far/,
  rejected: /rejected|invalid|no-witness|no witness/,
};

const COMMANDS = [
  'check -',
  'check - --json',
  'check - --all',
  'check - -n 3..3',
  ...['github', 'sarif', 'junit', 'gradescope'].map(
    (it) => `check - --allow-gaps --reporter ${it}`,
  ),
  'expand -',
  'expand - --format json --count 2',
  'draw -',
  'draw - --format svg',
  'draw - --format beamer',
  'draw - --at 0',
  'draw - --link 1',
  'draw - --strip 0..1',
  'draw - --ends',
  'draw - --animate --format svg',
  'draw - --levels',
  'draw - --levels --format tikz',
  'draw - --blank',
  'draw - --blank-witnesses',
];

function statusIn(output: string): string {
  const found = Object.entries(MARKS).filter(([, mark]) => mark.test(output));
  // `check` calls a sketch unfinished too.
  const statuses = found.map(([status]) => status).join();
  return statuses.replace('sketch,unfinished', 'sketch') || 'proof';
}

describe.each(FILES)('a chain with the status %s, %j', (status, body) => {
  const text = `${HEADER}${body}\n`;

  test.each(COMMANDS)('has that status in %s', async (command) => {
    const { stdout, stderr } = await sameview(command, { stdin: text });
    // SARIF and JUnit have these words in their own vocabulary.
    const output = (stdout + stderr).replace(/"(?:help|short|full)\w*": \{[^}]*\}/g, '');
    // A question says what to write for a link without a witness, whether or not it has one.
    expect(statusIn(output.replace(/If\s+a\s+link\s+has\s+no\s+witness/, ''))).toBe(status);
    if (status !== 'proof') expect(output).not.toMatch(/no algorithm solves/i);
  });

  test('has that status on its page, in the editor and in the language server', async () => {
    const { stdout, stderr } = await sameview('explore - -o -', { stdin: text });
    const subject = /id="subject">(.*?)<\/script>/.exec(stdout)?.[1];
    expect(statusIn(subject ? JSON.stringify(JSON.parse(subject).verdict) : stderr)).toBe(status);
    const { signal } = new AbortController();
    const edited = await checkSource({ file: 'a.chain', line: 'check a.chain', text }, signal);
    expect(statusIn(edited.verdict)).toBe(status === 'sketch' ? 'unfinished' : status);
    expect(/replace each gap/.test(edited.words ?? '')).toBe(status === 'sketch');
    const found = await diagnose(text, 'chain', signal);
    expect(statusIn(JSON.stringify(found))).toBe(status);
  });
});

test.each(['--ends', '--at 0', '--link 1', '--levels', '--animate', '--strip 0..1'])(
  'the figure of a sketch with %s says so itself, not only on the terminal',
  async (view) => {
    const stdin = `${HEADER}α^0 ~ α_1^0 ≈ α^n`;
    expect((await sameview(`draw - ${view} --format svg`, { stdin })).stdout).toMatch(/sketch/);
  },
);
