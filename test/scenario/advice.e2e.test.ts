import { execFileSync } from 'node:child_process';
import { mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect } from 'vitest';
import { pipeline } from '../app/cli/pipeline.js';
import { sharedFolder } from '../folder.js';
import { draws, law } from '../law.js';
import { type Repository, RIGHT, repositoryIn, WITHOUT_MODEL, WRONG } from './repository.js';
import { shareScenarioWorker } from './shared-worker.js';

shareScenarioWorker();

const root = sharedFolder();

/** Adds something to a repository, and returns the right proofs and the figures among its files. */
type Part = (repository: Repository) => Promise<readonly string[]>;

function withFiles(files: Record<string, string>, guarded: readonly string[] = []): Part {
  return async ({ write }) => {
    for (const [path, text] of Object.entries(files)) {
      write(path, text);
    }
    return guarded;
  };
}

/** Draws and records a figure of `source`, and then lets something go wrong. */
function withFigure(
  name: string,
  source: string,
  mishap: (repository: Repository) => unknown,
): Part {
  return async (repository) => {
    const line = `draw ${source} -o ${name}/figure.svg`;
    repository.write(
      `${name}.chain`,
      'n=3 f=1\nα_j^i ~ α_{j+1}^i\nα_{n-1}^i ~ β_{n-1}^i\nβ_j^i ~ β_{j+1}^i\n',
    );
    repository.write(`${name}/figure.svg`, '');
    await repository.run(line);
    expect((await repository.record(`checks/${name}`, line)).exit).toBe(0);
    await mishap(repository);
    return [`${name}.chain`, `${name}/figure.svg`];
  };
}

function moving(name: string) {
  return ({ cwd }: Repository) => {
    mkdirSync(join(cwd, 'checks/week1'), { recursive: true });
    renameSync(join(cwd, 'checks', name), join(cwd, 'checks/week1', name));
  };
}

const PARTS: Record<string, Part> = {
  'a proof with prose': withFiles({ 'prose.chain': `# Outputs: 0, then 1\n${RIGHT}` }, [
    'prose.chain',
  ]),
  'a proof without a model': withFiles({ 'bare.chain': WITHOUT_MODEL }, ['bare.chain']),
  'a false proof': withFiles({ 'drafts/false.chain': WRONG }),
  'a part of a proof': withFiles({ 'part.chain': 'n=3 f=1\n000 ~ 000 p0@1-p2\n' }),
  'two files with one name': withFiles({
    'week1/my draft.txt': WRONG,
    'week2/my draft.txt': WRONG,
  }),
  'two names for one folder': withFiles({ 'a/b.txt': WRONG, 'a-b.txt': WRONG }),
  'a generated part': async ({ run, record }) => {
    const line = 'generate -n 3 -f 1 --count 6 -o start.chain';
    await run(line);
    await record('checks/start', line);
    return ['start.chain'];
  },
  'a changed size': withFigure('resized', 'resized.chain', ({ edit }) =>
    edit('resized.chain', (text) => text.replace('n=3', 'n=4')),
  ),
  'a deleted folder': withFigure('deleted', 'deleted.chain', ({ cwd }) =>
    rmSync(join(cwd, 'deleted'), { recursive: true }),
  ),
  'a moved scenario': withFigure('moved', 'moved.chain', moving('moved')),
  'a moved scenario without an input': withFigure('alone', '-n 3 -f 1', moving('alone')),
};

/** Prints the folder and the arguments of each call, with a null byte after each of them. */
const RECORDER = String.raw`sameview() { printf '%s\0' "$PWD" "$@"; echo; }`;

/** Lets a real shell interpret a line, and then runs its calls of sameview in this process. */
async function paste(line: string, cwd: string): Promise<void> {
  const calls = execFileSync('sh', ['-c', `${RECORDER}; ${line}`], { cwd, encoding: 'utf8' });
  for (const call of calls.split('\0\n').slice(0, -1)) {
    const [folder = '', ...words] = call.split('\0');
    const { exit, stderr } = await pipeline([words], folder);
    expect(exit, `${line}\n${stderr}`).toBe(0);
  }
}

/** Does what the first hint in the output of `scenarios` says. */
async function followFirstHint(output: string, { cwd, edit, run }: Repository): Promise<string> {
  let failed = '';
  for (const line of output.split('\n')) {
    failed = /^FAIL {2}(.+?) {2}/.exec(line)?.[1] ?? failed;
    const [, comment] = /(?:start (?:the file|it) with "|add the line: )(# [^"]*)/.exec(line) ?? [];
    const [, command] = /(?:record it with|, run): (.*)/.exec(line) ?? [];
    const [, field, manifest] = /set ("directory": ".*") in (.*)/.exec(line) ?? [];

    if (comment) {
      edit(failed, (text) => `${comment.replace('-n N -f F', '-n 3 -f 1')}\n${text}`);
    } else if (command) {
      await paste(command, cwd);
    } else if (field && manifest) {
      edit(manifest, (text) => text.replace(/"directory": ".*"/, field));
    } else if (line.endsWith('add --update')) {
      // Other scenarios may still fail.
      await run('scenarios --update');
    } else {
      continue;
    }
    return line;
  }
  throw new Error(`there is no hint to follow in:\n${output}`);
}

law([fc.subarray(Object.keys(PARTS), { minLength: 1, maxLength: 4 })], {
  numRuns: draws(40),
  examples: [[Object.keys(PARTS)]],
})(
  'the first hint leads to a green run, which breaking any right proof or figure turns red',
  async (names) => {
    const repository = repositoryIn(root);
    const guarded: string[] = [];
    for (const name of names) {
      guarded.push(...(await PARTS[name]!(repository)));
    }

    const followed: string[] = [];
    for (;;) {
      const { exit, text } = await repository.run('scenarios');
      if (exit === 0) {
        break;
      }
      expect(text).not.toContain('.gitignore');
      followed.push(await followFirstHint(text, repository));
      expect(followed.length, followed.join('\n')).toBeLessThanOrEqual(2 * names.length);
    }

    for (const path of guarded) {
      const intact = repository.read(path);
      repository.write(path, `${intact}000 ~ 111\n`);
      expect((await repository.run('scenarios')).exit, path).toBe(1);
      repository.write(path, intact);
    }
  },
);
