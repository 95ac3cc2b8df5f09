import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { emptyFolder, PROGRAM, ROOT, sharedFolder, writerIn } from '../folder.js';
import { tool } from '../tool.js';

const guide = readFileSync(`${ROOT}docs/ci.md`, 'utf8');
const folder = emptyFolder();
const write = writerIn(folder);

/** Hides the user's git configuration, and the repository of a hook that runs the tests. */
const env = { PATH: process.env['PATH'], HOME: folder, GIT_CONFIG_NOSYSTEM: '1' };

/** Returns the first code block after a text in the guide. */
function blockAfter(text: string): string {
  const start = guide.indexOf(text);
  const [, block] = /^```.+\n([^`]+)^```$/m.exec(guide.slice(start)) ?? [];
  if (start < 0 || block === undefined) {
    throw new Error(`the guide has no code block after "${text}"`);
  }
  return block;
}

/**
 * Runs a recipe without `set -e`, because not every CI system stops at the first failure. As on
 * GitHub and GitLab, its standard input is an empty pipe.
 */
function run(recipe: string, cwd = folder) {
  const definition = `sameview() { "${process.execPath}" "${PROGRAM}" "$@"; }`;
  return spawnSync('sh', ['-c', `${definition}\n: | {\n${recipe}\n}`], {
    cwd,
    encoding: 'utf8',
    env,
  });
}

const PROOF = blockAfter('Put your finished proofs');

test('the generated proof is checked only if the command names its strategy', () => {
  expect(run('sameview check -n 4 -f 2').status).toBe(2);
  expect(run(blockAfter('standard input is a pipe')).status).toBe(0);
});

test('the recipe for test data exempts a wrong submission', () => {
  write('submissions/ada/answer1.chain', 'n=4 f=1\n0000 ~ 1111');
  const homework = 'sameview worksheet --exercises missing -o hw.html';
  const recipe = [homework, blockAfter('## Test data').trim(), 'sameview scenarios'].join(' && ');
  expect(run(recipe).status).toBe(0);
});

describe('the job for GitLab', () => {
  const job = blockAfter('save this as `.gitlab-ci.yml`');
  const [, command = ''] = /^ +- (node .+)$/m.exec(job) ?? [];
  const [, report = ''] = /junit: (\S+)/.exec(job) ?? [];

  test.each([
    ['passes for a finished proof', PROOF, 0],
    ['fails for an unfinished proof', 'n=4 f=1\nα^0 ~ α_1^0', 1],
  ])('%s, and writes the report that it uploads', (_, proof, status) => {
    // The link stands in for the job's clone.
    symlinkSync(ROOT, join(folder, '.sameview'));
    write('proofs/one-crash.chain', proof);
    expect(run(command).status).toBe(status);
    expect(readFileSync(join(folder, report), 'utf8')).toContain(`failures="${status}"`);
  });
});

describe('the command for scenarios', () => {
  const recipe = blockAfter('Then replay');

  beforeEach(() => {
    write('checks/too-fast.chain', blockAfter('## Replay scenarios'));
  });

  test('passes for the wrong proof in the guide', () => {
    expect(run(recipe).status).toBe(0);
  });

  test('fails on an unknown verdict in a comment', () => {
    write('checks/new.chain', `# expect: pass\n${PROOF}`);
    expect(run(recipe)).toMatchObject({
      status: 1,
      stdout: expect.stringContaining('scenario.missing'),
    });
  });

  test('fails on an unfinished proof that is only expected to exit with 0', () => {
    write('checks/half.chain', 'n=3 f=1\nα^0 ~ α_1^0');
    write('checks/scenario.json', { run: 'check half.chain', expect: { exit: 0 } });
    expect(run(recipe)).toMatchObject({
      status: 1,
      stdout: expect.stringContaining('claim.unproven'),
    });
  });
});

describe('the recipe that keeps a figure current', () => {
  const commands = blockAfter('## Keep a figure current').match(/(?<=^\$ ).+/gm) ?? [];

  /** Commits these paths, and replays the scenarios in a fresh clone, as a CI job does. */
  function replayCommitted(...paths: string[]) {
    const author = ['-c', 'user.name=Test', '-c', 'user.email=test@example.com'];
    execFileSync('git', ['add', ...paths], { cwd: folder, env });
    execFileSync('git', [...author, 'commit', '--message', 'Add'], { cwd: folder, env });
    return run('git clone . clone && cd clone && sameview scenarios ./checks');
  }

  const failure = (text: string) => ({ status: 1, stdout: expect.stringContaining(text) });

  /** The recipe runs once, and each test gets a copy of the repository that it leaves. */
  const original = join(sharedFolder(), 'repository');

  beforeEach((context) => {
    tool('Git', context);
    if (!existsSync(original)) {
      writerIn(original)('proofs/one-crash.chain', PROOF);
      expect(run(['git init', ...commands].join(' && '), original).status).toBe(0);
    }
    cpSync(original, folder, { recursive: true });
  });

  test('passes for a current figure', () => {
    expect(replayCommitted('.').status).toBe(0);
  });

  test('fails for a stale figure', () => {
    write('proofs/one-crash.chain', PROOF.replace('n=4', 'n=3'));
    expect(replayCommitted('.')).toMatchObject(failure('proof.svg differs'));
  });

  test('fails for a figure that was never committed', () => {
    expect(replayCommitted('proofs', 'checks')).toMatchObject(failure('proof.svg is missing'));
  });

  test('fails if the figure cannot be drawn', () => {
    write('proofs/one-crash.chain', 'not a proof');
    expect(replayCommitted('.')).toMatchObject(failure('exit 2, expected 0'));
  });
});
