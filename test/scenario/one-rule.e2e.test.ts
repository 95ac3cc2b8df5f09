import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { beforeAll, expect, test, vi } from 'vitest';
import { commandsOf } from '../../src/scenario/command-line.js';
import { pipeline } from '../app/cli/pipeline.js';
import { sameview } from '../app/cli/sameview.js';
import { emptyFolder, PROGRAM, writerIn } from '../folder.js';
import { draws, law, posixTest, premise } from '../law.js';
import { shareScenarioWorker } from './shared-worker.js';

shareScenarioWorker();

const folder = emptyFolder();
const write = writerIn(folder);

const generated = async (options: string) => (await sameview(`generate ${options}`)).stdout;
const withoutLastLine = (text: string) => text.replace(/.*\n$/, '');

const PROOF = await generated('-n 3 -f 1');
const ACCEPTED = `# expect: accepted\n${PROOF}`;
const FALSE = 'sameview/chain 1\nn=3 f=1\n000 ~ 111\n';
const UNFINISHED = await generated('-n 3 -f 1 --count 9');
const WITHOUT_MODEL = PROOF.replace(/^.*\n.*\n/, '');
const CLONE = { name: 'sameview', bin: { sameview: 'bin/sameview.js' } };

/** Each file with its extension, and whether it is a finished proof. */
const PROOFS = [
  ['.chain', PROOF, true],
  ['.json', await generated('-n 3 -f 1 --json'), true],
  ['.proof', await generated('-n 3 -f 1 --format proof'), true],
  ['.windows', await generated('-n 3 -f 1 --failures byzantine'), true],
  ['.simplices', await generated('-n 3 -f 1 --agreement 2'), true],
  ['.chain.txt', PROOF, true],
  ['.chain', FALSE, false],
  ['.chain', UNFINISHED, false],
  ['.chain', 'n=3 f=1\n000 ≈ 111\n', false],
  ['.chain', WITHOUT_MODEL, false],
  ['.txt', FALSE, false],
  ['', UNFINISHED, false],
  ['.ndjson', await generated('-n 3 -f 1 --count 9 --format ndjson'), false],
  ['.proof', withoutLastLine(await generated('-n 3 -f 1 --format proof')), false],
  ['.windows', withoutLastLine(await generated('-n 3 -f 1 --failures byzantine')), false],
] as const;

beforeAll(() => {
  vi.stubEnv('GIT_CONFIG_GLOBAL', '/dev/null');
  vi.stubEnv('GIT_CONFIG_SYSTEM', '/dev/null');
  return () => vi.unstubAllEnvs();
});

/** Runs a command in this process, unless it needs environment variables of its own. */
async function run(words: readonly string[], cwd = folder, variables?: object) {
  if (variables) {
    const env = { ...process.env, ...variables };
    return spawnSync(process.execPath, [PROGRAM, ...words], { cwd, env, encoding: 'utf8' });
  }
  const { exit, stdout, stderr } = await pipeline([words], cwd);
  return { status: exit, stdout, stderr };
}

function git(cwd: string, ...words: string[]) {
  const identity = ['-c', 'user.name=t', '-c', 'user.email=t@example.invalid'];
  const { status, stdout, stderr } = spawnSync('git', [...identity, ...words], { cwd });
  expect(status, String(stderr)).toBe(0);
  return String(stdout).trim();
}

/** Returns the exit code, and each scenario's name with whether it has failed. */
async function replayed(words: readonly string[], cwd = folder, variables?: object) {
  const { status, stdout, stderr } = await run(['scenarios', ...words, '--json'], cwd, variables);
  const { scenarios, skipped } = JSON.parse(stdout);
  const failed = scenarios.map((entry: { name: string; differences: string[] }) => [
    entry.name,
    entry.differences.length > 0,
  ]);
  return { status, failed: Object.fromEntries(failed), skipped, stderr };
}

/** Each folder, and whether the manual exempts it from the search. */
const PLACES = [
  ['', false],
  ['proofs/', false],
  ['checks/', false],
  ['week 1/ada/', false],
  ['.hidden/', false],
  ['wrapper/', false],
  ['build/', true],
  ['node_modules/package/', true],
  ['.sameview/', true],
] as const;

const placedProof = fc.tuple(fc.constantFrom(...PLACES), fc.constantFrom(...PROOFS));

law([fc.array(placedProof, { minLength: 1, maxLength: 3 }), fc.boolean()], { numRuns: draws(80) })(
  'with and without an argument, exactly the false and unfinished proofs fail, wherever they are',
  async (proofs, hasScenario) => {
    const root = mkdtempSync(join(folder, 'project-'));
    git(root, 'init', '--quiet');
    writerIn(root)('.gitignore', 'build/\nchecks/\n');
    writerIn(root)('.sameview/package.json', CLONE);
    writerIn(root)('wrapper/bin/sameview.js', '');

    const expected: Record<string, boolean> = {};
    if (hasScenario) {
      writerIn(root)('checks/known.chain', `# expect: rejected\n${FALSE}`);
      expected['checks/known.chain'] = false;
    }
    for (const [i, [[place, isExempt], [extension, text, isProof]]] of proofs.entries()) {
      const path = `${place}answer${i}${extension}`;
      writerIn(root)(path, text);
      Object.assign(expected, isExempt ? {} : { [path]: !isProof });
    }
    if (!premise(Object.keys(expected).length > 0)) {
      return;
    }

    const bare = await replayed([], root);
    const status = Number(Object.values(expected).includes(true));
    expect({ status: bare.status, failed: bare.failed }).toEqual({ status, failed: expected });
    expect(await replayed(['.'], root)).toEqual(bare);
  },
);

test.each([
  ['a.chain', FALSE],
  ['a.chain', UNFINISHED],
  ['a.chain', 'n=3 f=1\n000 ≈ 111\n'],
  ['a.chain', 'n=3 f=1\n000 ~ nonsense!\n'],
  ['my draft.txt', UNFINISHED],
])('following the advice for %s marks it as intended (%#)', async (name, text) => {
  write(name, text);
  const { status, stdout } = await run(['scenarios']);
  expect(status).toBe(1);

  const [, comment] = /start the file with "(.*)"/.exec(stdout) ?? [];
  const [, command = ''] = /record it with: sameview (.*)/.exec(stdout) ?? [];
  if (comment) {
    write(name, `${comment}\n${text}`);
  } else {
    expect((await run(commandsOf(command)[0] ?? [])).status).toBe(0);
  }
  expect((await run(['scenarios'])).stdout).toContain('all as expected: 1 scenario\n');
});

test('a proof without a model line is told to give its sizes, and is then checked', async () => {
  write('a.chain', WITHOUT_MODEL);
  const { stdout } = await run(['scenarios']);
  expect(stdout).toContain('# options: -n N -f F');
  expect(stdout).not.toContain('# expect: invalid');

  write('a.chain', `# options: -n 3 -f 1\n${WITHOUT_MODEL}`);
  expect((await run(['scenarios'])).status).toBe(0);
});

test('a proof that a scenario only writes is still replayed', async () => {
  write('a.chain', FALSE);
  write('checks/scenario.json', {
    run: 'generate -n 3 -f 1 -o a.chain',
    directory: '..',
    expect: {},
  });
  expect((await replayed([])).failed).toEqual({ 'a.chain': true, checks: true });
});

test('--update never rewrites a proof, and --no-forbid-unchecked only lists it', async () => {
  write('checks/a.chain', ACCEPTED);
  const path = write('b.chain', FALSE);
  expect((await run(['scenarios', '--update'])).status).toBe(1);
  expect(readFileSync(path, 'utf8')).toBe(FALSE);

  const { status, stderr } = await run(['scenarios', '--no-forbid-unchecked']);
  expect([status, stderr]).toEqual([0, expect.stringContaining('b.chain: note: no scenario')]);
});

test('the bundled scenarios are used in a clone, and a clone further down is named', async () => {
  write('tool/package.json', CLONE);
  write('tool/a.chain', FALSE);
  for (const cwd of [folder, join(folder, 'tool')]) {
    expect((await run(['scenarios', '--list'], cwd)).stdout).toContain('(slides)');
  }
  expect((await run(['scenarios', '--list'])).stderr).toContain(
    'skipped 1 clone of sameview: tool',
  );
});

test('a failure names a file without a position, even if a scenario checks a folder', async () => {
  write('week/right.chain', PROOF);
  write('week/empty.proof', 'sameview/proof 1\nn=3 f=1\ntheorem:\n  do nothing\n');
  write('scenario.json', { run: 'check week', expect: {} });
  expect((await run(['scenarios'])).stdout).toMatch(/week.empty\.proof: claim\.unproven/);
});

posixTest("a hook's GIT_DIR does not make a tracked scenario count as ignored", async () => {
  const main = join(folder, 'main');
  write('main/.gitignore', '/drafts/\n');
  write('main/checks/a.chain', ACCEPTED);
  write('main/checks/drafts/a.chain', `# expect: accepted\n${FALSE}`);
  git(main, 'init', '--quiet');
  git(main, 'add', '.');

  // With this variable alone, Git takes the folder that it runs in for the top of the repository.
  const hook = { GIT_DIR: git(main, 'rev-parse', '--absolute-git-dir') };
  write('main/.git/info/exclude', '/drafts/\n');
  expect((await replayed(['./checks'], main, hook)).failed).toEqual({
    'checks/a.chain': false,
    'checks/drafts/a.chain': true,
  });
});

test('each repository decides what is ignored in it, also with an allowlist', async () => {
  write('.gitignore', '*\n!/notes/\n!/notes/**\n');
  write('notes/.gitignore', 'build/\n');
  for (const path of ['notes/a.chain', 'notes/build/a.chain', 'out/a.chain']) {
    write(path, ACCEPTED);
  }
  git(folder, 'init', '--quiet');
  git(join(folder, 'notes'), 'init', '--quiet');
  expect(Object.keys((await replayed([])).failed)).toEqual([join('notes', 'a.chain')]);
});

test('if Git cannot answer, nothing is skipped as ignored, and a note says so', async () => {
  write('.gitignore', 'build/\n');
  write('build/a.chain', FALSE);
  git(folder, 'init', '--quiet');
  write('.git/config', 'not a configuration');

  const { failed, stderr } = await replayed([]);
  expect(failed).toEqual({ [join('build', 'a.chain')]: true });
  expect(stderr).toContain('Git cannot say');
});
