import { describe, expect, test } from 'vitest';
import { check, generate, verify } from '../../../src/index.js';
import { sameview } from '../../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../../folder.js';
import { slowTest } from '../../law.js';

const folder = sharedFolder();
const write = writerIn(folder);
const generated = async (options: string) => (await sameview(`generate ${options}`)).stdout;

const HEADER = 'sameview/chain 1\nn=3 f=1\n';
const DRAFT = `${HEADER}000\n~p1 000 p0@1-p2\n`;
const BACKWARDS = `${HEADER}111\n~p1 111 p0@1-p2\n`;
const FEW_ROUNDS = await generated('-n 4 -f 2 -r 1');
const HUGE_GAP = 'sameview/chain 1\nn=12 f=10\nα^0 ≈ α^n\n';
const FALSE_GAP = 'sameview/chain 1\nn=3 f=1 rounds=2\n000 ≈ 111\n';
const PIECES = `${HEADER}000 ~ 000 p0@1-p2\n100 ~ 100 p1@1-p2\n`;
const JSON_DRAFT = await generated('-n 3 -f 1 --from 2 --count 4 --format json');

/** The verdict with its shortfalls, and the exit code. */
async function verdictOf(line: string | readonly string[], stdin = '') {
  const words = typeof line === 'string' ? line.split(' ') : line;
  const { exit, stdout } = await sameview([...words, '--json'], { stdin });
  const data = JSON.parse(stdout);
  const { verdict, shortfalls } = data.files?.[0] ?? data;
  return [verdict, ...shortfalls, exit].join(' ');
}

test.each([
  ['a draft', 'check -', DRAFT, 'unfinished ends 1'],
  ['a draft', 'check - --claim similar', DRAFT, 'accepted 0'],
  ['a draft', 'check - --to 111', DRAFT, 'unfinished ends 1'],
  ['a draft', 'check - --from 100', DRAFT, 'unfinished ends 1'],
  ['a draft', 'verify - -n 4 -f 1', DRAFT, 'rejected 1'],
  ['a draft in JSON with another start', 'verify -', JSON_DRAFT, 'unfinished ends 1'],
  ['too few rounds', 'check - -n 4 -f 2', FEW_ROUNDS, 'unfinished rounds 1'],
  ['too few rounds', 'check - -f 2 --claim similar', FEW_ROUNDS, 'unfinished rounds 1'],
  ['too few rounds', 'check - -r 2', FEW_ROUNDS, 'unfinished rounds 1'],
  ['too few rounds', 'check - -r 1', FEW_ROUNDS, 'accepted 0'],
  ['too few rounds', 'verify - -r 1', FEW_ROUNDS, 'unfinished rounds 1'],
  ['too many rounds', 'check - -r 0', FEW_ROUNDS, 'rejected 1'],
  ['another f', 'check - -n 4 -f 1', FEW_ROUNDS, 'rejected 1'],
  ['a sketch', 'verify -', `${HEADER}000 ≈ 111\n`, 'unfinished gap 1'],
  ['a sketch', 'check - --allow-gaps', `${HEADER}000 ≈ 111\n`, 'sketch 0'],
  ['a sketch', 'check - --min-links 3', `${HEADER}000 ≈ 111\n`, 'unfinished gap 1'],
  ['a backwards sketch', 'check - --allow-gaps', `${HEADER}111 ≈ 000\n`, 'sketch 0'],
  ['a short sketch', 'verify -', `${HEADER}000 ≈ 100\n`, 'unfinished gap ends 1'],
  ['a short sketch', 'check - --allow-gaps', `${HEADER}000 ≈ 100\n`, 'unfinished ends 1'],
  ['a false link after a gap', 'verify -', `${HEADER}000 ≈ 100 ~ 111\n`, 'rejected 1'],
  ['a false link after a gap', 'verify - --hints few', `${HEADER}000 ≈ 100 ~ 111\n`, 'rejected 1'],
  ['a false link after another start', 'verify -', `${HEADER}100 ~ 111\n`, 'rejected 1'],
  ['a typo after a gap', 'verify -', `${HEADER}000 ≈ 100\n~ 100 p1@@1\n`, 'invalid 2'],
  ['a false gap', 'verify -', FALSE_GAP, 'rejected 1'],
  ['a false gap', 'check - --claim bound --all', FALSE_GAP, 'rejected 1'],
  ['a huge gap', 'check -', HUGE_GAP, 'unfinished gap 1'],
  ['a huge gap', 'verify -', HUGE_GAP, 'unfinished gap 1'],
  ['a huge gap', 'check - --allow-gaps', HUGE_GAP, 'incomplete 3'],
  ['pieces', 'check -', PIECES, 'unfinished ends 1'],
  ['pieces with a false link', 'check -', `${PIECES}110 ~ 111\n`, 'rejected 1'],
  ['a forgotten ~', 'check -', `${HEADER}000\n000 p0@1-p2\n`, 'invalid 2'],
])('%s under "%s"', async (_, line, stdin, expected) => {
  expect(await verdictOf(line, stdin)).toBe(expected);
});

slowTest('verify reads on after a gap in a text that is too long to read twice', async () => {
  const lines = (await generated('-n 7 -f 4 --count 60000')).split('\n');
  const sketch = lines.toSpliced(10, 200, `${lines[209]}`.replace(/^~\S*/, '≈')).join('\n');
  expect(await verdictOf('verify -', sketch)).toBe('unfinished gap ends 1');
  expect(await verdictOf('verify -', `${sketch}~ 1111111\n`)).toBe('rejected 1');
});

describe('a text that is an argument', () => {
  const FRAGMENT = '000 ~p1 000 p0@1-p2';

  test('is checked as a file if it has a header or a model line', async () => {
    for (const text of [DRAFT, `n=3 f=1\n${FRAGMENT}`]) {
      expect(await verdictOf(['check', text])).toBe('unfinished ends 1');
      expect(await check(text)).toMatchObject({ verdict: 'unfinished', shortfalls: ['ends'] });
    }
  });

  test('is a question of its own otherwise', async () => {
    expect(await verdictOf(['check', FRAGMENT])).toBe('accepted 0');
    expect(await verdictOf(['check', FRAGMENT, '--to', '111'])).toBe('rejected 1');
    expect(await check(FRAGMENT, { n: 3, f: 1 })).toMatchObject({
      verdict: 'accepted',
      verified: false,
      warnings: [{ code: 'claim.unproven' }],
    });
    const steps = [{ execution: '000' }, { execution: '000 p0@1-p2', witness: 1 }];
    expect((await check(steps)).verdict).toBe('accepted');
  });
});

test('too few rounds never prove the bound, even if they were asked for', async () => {
  const chain = generate({ n: 4, f: 2, rounds: 1 });
  for (const proof of [FEW_ROUNDS, chain, { ...chain }]) {
    const result = await check(proof, typeof proof === 'string' ? { rounds: 1 } : {});
    expect(result).toMatchObject({ verdict: 'accepted', provesBound: false, verified: false });
    expect((await verify(proof)).shortfalls).toEqual(['rounds']);
  }
});

test.each(['github', 'sarif', 'junit', 'gradescope'])(
  'the %s reporter names the size that falls short',
  async (reporter) => {
    const stdin = `${HEADER}α^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ α^{i+1} for 0 ≤ i < 3\n`;
    const { stdout } = await sameview(`check - -n 3..4 --reporter ${reporter}`, { stdin });
    expect(stdout).toContain('n=4');
  },
);

describe('merge', () => {
  async function merged(shards: readonly string[], options = '') {
    const results = [];
    for (const [index, stdin] of shards.entries()) {
      const result = `${folder}/${index}.json`;
      await sameview(`check - --shard ${index + 1}/${shards.length} --result ${result}`, { stdin });
      results.push(result);
    }
    return verdictOf(`merge ${results.join(' ')} ${options}`.trim());
  }

  test.each([
    ['a draft', [DRAFT], '--claim bound', 'unfinished ends 1'],
    ['a backwards draft', [BACKWARDS], '--claim bound', 'unfinished ends 1'],
    ['too few rounds', [FEW_ROUNDS], '', 'unfinished rounds 1'],
    ['a shard with a gap', [`${HEADER}000 ≈ 111\n`], '', 'unfinished gap 1'],
    ['shards that do not join', [DRAFT, BACKWARDS], '', 'unfinished gap 1'],
    [
      'a gap, and a false shard',
      [`${HEADER}000 ≈ 100\n`, `${HEADER}100 ~ 111\n`],
      '',
      'rejected 1',
    ],
    ['a false link after a gap', [`${HEADER}000 ≈ 100 ~ 111\n`], '', 'rejected 1'],
  ])('judges %s', async (_, shards, options, expected) => {
    expect(await merged(shards, options)).toBe(expected);
  });
});

describe('advice', () => {
  const printed = async (line: string, stdin: string) =>
    (await sameview(line, { stdin })).stdout.replace(/\s+/g, ' ');
  const withWrongWitness = (text: string) => text.replace('~p1', '~p0');

  test('calls an edited chain complete only if it would be accepted', async () => {
    const slip = withWrongWitness(FEW_ROUNDS);
    expect(await printed('check -', slip)).toContain('then holds, but the file is about 1 round');
    expect(await printed('check - -r 1', slip)).toContain('The proof is then complete.');

    const withSecond = `0000 ~ 1111\n${slip}`;
    expect(await printed('check - -r 1', withSecond)).toContain('has another proof on line 1');
  });

  test('calls an edited proof with lemmas complete only if it would be accepted', async () => {
    const proof = await generated('-n 4 -f 2 -r 1 --format proof');
    for (const slip of [
      proof.replace('proposes 1', 'proposes 0'),
      proof.replace('theorem', 'theorm'),
    ]) {
      expect(await printed('check -', slip)).toContain('but the file is about 1 round');
      expect(await printed('check - -r 1', slip)).toContain('The proof is then complete');
    }
  });

  test('does not call a chain with too few rounds complete before its surplus steps', async () => {
    const advice = await printed('check -', `${FEW_ROUNDS}~p0 0000\n`);
    expect(advice).toMatch(/already reaches its end.*Even so, the file is about 1 round/);
  });

  test('does not promise that a sketch with too few rounds would prove the bound', async () => {
    const sketch = 'sameview/chain 1\nn=4 f=2 rounds=1\n0000 ≈ 1111\n';
    expect(await printed('check -', sketch)).toContain('would not yet prove the lower bound');
  });

  test('tells a backwards draft what it lacks', async () => {
    const advice = await printed('verify -', BACKWARDS);
    expect(advice).toMatch(/claim\.end: the chain ends at 111 p0@1-p2, not at 000.*Open goals/);
  });

  test('--fix says so if it leaves an unfinished file as it is', async () => {
    const { stderr } = await sameview(['check', write('few.chain', FEW_ROUNDS), '--fix']);
    expect(stderr).toContain('was not changed');
  });
});

test.each(['draw -', 'draw - --levels', 'expand -'])('%s notes too few rounds', async (line) => {
  const { stderr } = await sameview(line, { stdin: FEW_ROUNDS });
  expect(stderr).toContain('unfinished, because the file is about 1 round');
});
