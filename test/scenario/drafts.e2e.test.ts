import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { sameview } from '../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../folder.js';
import { shareScenarioWorker } from './shared-worker.js';

shareScenarioWorker();

const folder = sharedFolder();
const generated = async (options: string) => (await sameview(`generate ${options}`)).stdout;

const HEADER = 'sameview/chain 1\nn=3 f=1\n';
const PROOF = await generated('-n 3 -f 1');
const TEXTS = {
  'a proof': PROOF,
  'a draft': `${HEADER}000\n~p1 000 p0@1-p2\n`,
  'a sketch': `${HEADER}000 ≈ 111\n`,
  'a partial sketch': `${HEADER}000 ≈ 100\n`,
  'a false link': `${HEADER}000 ~ 111\n`,
  'too few rounds': await generated('-n 4 -f 2 -r 1'),
  'a second proof': `000 ~ 111\n${PROOF}`,
  'a late deadline': await generated('-n 4 -f 2 --deadline 1,2,3'),
};

/** A new folder with the file a.chain. */
function project(text: string) {
  const root = mkdtempSync(join(folder, 'project-'));
  const write = writerIn(root);
  const proof = write('a.chain', text);
  const replay = (...options: string[]) => sameview(['scenarios', root, ...options]);
  return { root, proof, write, replay };
}

describe('a comment', () => {
  const replay = (expected: string, name: keyof typeof TEXTS, ...options: string[]) =>
    project(`# expect: ${expected}\n${TEXTS[name]}`).replay(...options);

  test.each([
    ['unfinished', 'a draft'],
    ['unfinished', 'a sketch'],
    ['unfinished', 'too few rounds'],
    ['unfinished claim.end', 'a draft'],
    ['unfinished claim.gap', 'a sketch'],
    ['unfinished claim.few-rounds', 'too few rounds'],
    ['unfinished claim.unproven', 'a draft'],
    ['unfinished claim.unproven', 'a sketch'],
    ['sketch', 'a sketch'],
    ['sketch', 'a partial sketch'],
  ] as const)('that expects "%s" passes for %s', async (expected, name) => {
    expect(await replay(expected, name)).toMatchObject({ exit: 0, stderr: '' });
  });

  test.each([
    ['unfinished', 'a proof', 'the verdict is "accepted", expected "unfinished"'],
    ['unfinished', 'a false link', 'the verdict is "rejected", expected "unfinished"'],
    ['unfinished claim.gap', 'a draft', 'the error is "claim.end", expected "claim.gap"'],
    ['accepted', 'too few rounds', 'claim.few-rounds'],
    ['sketch', 'a draft', /has no gap, so it is not a sketch.*"# expect: unfinished"/s],
  ] as const)('that expects "%s" fails for %s, strict or not', async (expected, name, reason) => {
    for (const options of [[], ['--no-strict']]) {
      const { exit, stdout } = await replay(expected, name, ...options);
      expect(exit).toBe(1);
      expect(stdout).toMatch(reason);
    }
  });

  test.each([
    ['rejected', 'a draft', 'unfinished'],
    ['rejected claim.end', 'a draft', 'unfinished claim.end'],
    ['rejected link.no-witness', 'a sketch', 'unfinished'],
    ['rejected', 'too few rounds', 'unfinished claim.few-rounds'],
  ] as const)('that expects "%s" of %s is told to expect "%s"', async (wrong, name, right) => {
    const { exit, stdout } = await replay(wrong, name);
    expect(exit).toBe(1);
    expect(stdout).toContain(`replace line 1 with "# expect: ${right}"`);
    expect((await replay(right, name)).exit).toBe(0);
  });
});

const SMALL = { n: 3, f: 1, rounds: 1 };
const FEW = { n: 4, f: 2, rounds: 1 };
const LATE = { n: 4, f: 2, rounds: 2, problem: { validity: 'proposed', deadline: [1, 2, 3] } };

const BOUND = { verdict: 'accepted', claim: 'bound', errors: [] };
const PART = { claim: 'similar', model: SMALL, start: '000', errors: [] };
const rejection = (model: object, error: object) => ({
  verdicts: [{ verdict: 'rejected', model, errors: [error] }],
});

// These are the results that `sameview new scenario` recorded in version 2.0.0.
test.each([
  ['check', 'a draft', { ...PART, verdict: 'accepted', end: '000 p0@1-p2' }],
  ['check', 'a sketch', { ...PART, verdict: 'sketch', end: '111' }],
  ['check', 'too few rounds', { ...BOUND, model: FEW }],
  ['check', 'a second proof', { ...BOUND, model: SMALL }],
  ['check', 'a late deadline', { ...BOUND, model: LATE, warnings: ['claim.late-deadline'] }],
  ['verify', 'a draft', rejection(SMALL, { code: 'claim.end', statement: '~p1 000 p0@1-p2' })],
  ['verify', 'a sketch', rejection(SMALL, { code: 'link.no-witness', link: '000 ≈ 111' })],
  ['verify', 'too few rounds', rejection(FEW, { code: 'claim.few-rounds' })],
  ['verify', 'a second proof', rejection(SMALL, { code: 'claim.skipped', statement: '000 ~ 111' })],
  ['verify', 'a late deadline', rejection(LATE, { code: 'claim.late-deadline' })],
] as const)(
  'an old recording of %s for %s fails with a hint, and passes after one update',
  async (command, name, result) => {
    const { root, write } = project(TEXTS[name]);
    const run = `${command} a.chain`;
    const header = { format: 'sameview/scenario', version: 1, title: run, directory: '..' };
    write('old/scenario.json', { ...header, run, expect: { exit: 1, result } });
    const replay = (...options: string[]) => sameview(['scenarios', join(root, 'old'), ...options]);

    const { exit, stdout } = await replay();
    expect(exit).toBe(1);
    expect(stdout).toMatch(/the verdict is "unfinished".*meant to be a draft/s);

    expect(await replay('--update')).toMatchObject({ exit: 0, stderr: '' });
    expect(await replay()).toMatchObject({
      exit: 0,
      stdout: expect.stringContaining('[expects an unfinished proof]'),
    });
  },
);

test.each(['check', 'verify'])(
  'an update does not hide from %s that a raised f has left a proof unfinished',
  async (command) => {
    const text = await generated('-n 4 -f 1');
    const { root, proof, write, replay } = project(text);
    await sameview(['new', 'scenario', join(root, 'recorded'), '--', command, proof]);
    expect((await replay()).exit).toBe(0);
    const manifest = () => readFileSync(join(root, 'recorded/scenario.json'), 'utf8');
    const before = manifest();

    write('a.chain', text.replace('n=4 f=1 rounds=1', 'n=4 f=2 rounds=1'));
    expect((await replay()).stdout).toContain('the verdict is "unfinished"');
    expect(await replay('--update')).toMatchObject({
      exit: 1,
      stderr: expect.stringContaining('scenario.lost-proof'),
    });
    expect(manifest()).toBe(before);
  },
);
