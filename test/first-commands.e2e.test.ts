import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { emptyFolder, ROOT, writerIn } from './folder.js';

const folder = emptyFolder();
const write = writerIn(folder);
const read = (file: string) => JSON.parse(readFileSync(ROOT + file, 'utf8'));

/** Runs the first step of `npm test` with an npm that only prints its arguments. */
function firstStep(installed: readonly string[], npmExit = 0) {
  write('package.json', { dependencies: { a: '1' }, devDependencies: { '@b/c': '1' } });
  for (const name of installed) write(`node_modules/${name}/package.json`, {});
  chmodSync(write('npm', `#!/bin/sh\necho "ran npm $*"\nexit ${npmExit}\n`), 0o755);

  const [, script] = read('package.json').scripts.test.split(' ');
  const env = { PATH: folder };
  return spawnSync(process.execPath, [ROOT + script], { cwd: folder, env, encoding: 'utf8' });
}

test.each([[[]], [['a']], [['@b/c']]])(
  'npm test installs first if it finds only %j',
  (installed) => {
    const stdout = expect.stringContaining('ran npm ci');
    expect(firstStep(installed)).toMatchObject({ status: 0, stdout });
  },
);

test('npm test asks for the development dependencies, which npm may be set to omit', () => {
  expect(firstStep(['a']).stdout).toContain('--include=dev');
});

test('npm test does not install again', () => {
  expect(firstStep(['a', '@b/c'])).toMatchObject({ status: 0, stdout: '' });
});

test('npm test stops if the installation fails', () => {
  expect(firstStep([], 7).status).toBe(7);
});

test('every install script is allowed or denied, so that npm prints no warning', () => {
  const packages = Object.entries<{ hasInstallScript?: true }>(read('package-lock.json').packages);
  const withScripts = packages.flatMap(([path, { hasInstallScript }]) =>
    hasInstallScript ? path.replace(/.*node_modules\//, '') : [],
  );
  expect(Object.keys(read('package.json').allowScripts)).toEqual(withScripts);
});
