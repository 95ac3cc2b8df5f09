import { execFile } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { launchBrowser } from '../../browser.js';
import { packedLinks } from '../../docs/packed-links.js';
import { ROOT } from '../../folder.js';
import { sameview } from '../cli/sameview.js';

/* The manual's example, in a project that has the packed package and no configuration. */

const EXAMPLE = /^```ts bound.test.ts\n(.*?)^```/ms.exec(
  readFileSync(`${ROOT}docs/library.md`, 'utf8'),
)![1]!;
const project = mkdtempSync(join(tmpdir(), 'sameview-package-'));
const write = (name: string, text: string) => writeFileSync(join(project, name), text);

const run = (program: string, ...words: string[]) =>
  promisify(execFile)(program, words, {
    cwd: project,
    maxBuffer: 1e8,
    env: { PATH: process.env['PATH'], NO_COLOR: '1' },
  });

/** The files that npm puts into the package, as paths from its root. */
let packedFiles: readonly string[];

beforeAll(async () => {
  const modules = join(project, 'node_modules');
  mkdirSync(join(modules, 'sameview'), { recursive: true });
  const { stdout } = await run('npm', 'pack', ROOT, '--ignore-scripts', '--json');
  const [{ filename, files }] = JSON.parse(stdout);
  packedFiles = files.map((file: { path: string }) => file.path);
  await run('tar', '-xzf', filename, '-C', 'node_modules/sameview', '--strip-components=1');
  for (const name of readdirSync(`${ROOT}node_modules`).filter((it) => !it.startsWith('.')))
    symlinkSync(`${ROOT}node_modules/${name}`, join(modules, name));
  write('package.json', '{}');
  write('bound.test.ts', EXAMPLE);
});

afterAll(() => rmSync(project, { recursive: true }));

test('each link leads to its section, and in the README and the manual to a packed file', () => {
  const { links, dead } = packedLinks(packedFiles);
  expect(links.length).toBeGreaterThan(200);
  expect(dead).toEqual([]);
});

test('the example passes under Vitest, and has types', async () => {
  expect((await run(`${ROOT}node_modules/.bin/vitest`, 'run')).stdout).toMatch(/Tests +1 passed/);
  const strict = ['--noEmit', '--strict', '--skipLibCheck', '--module', 'nodenext'];
  await run(`${ROOT}node_modules/.bin/tsc`, ...strict, 'bound.test.ts');
});

/** Stands in for Vitest, and hands every assertion of the page over to this test. */
const RECORDER = `const found = [];
const expect = (actual) => new Proxy({}, { get: (_, is) => (to) => found.push([actual, is, to]) });
const test = (_, body) => { window.done = body().then(() => found); };
Object.assign(window, { check, draw, generate, similar, view });`;

test('Vite builds the example without a warning, and it passes in Chromium', async (context) => {
  write('page.ts', EXAMPLE.replace(/.*'vitest';/, RECORDER));
  write('index.html', '<!doctype html><script type="module" src="/page.ts"></script>');
  const output = await run(`${ROOT}node_modules/.bin/vite`, 'build', '--logLevel', 'warn');
  expect(output).toEqual({ stdout: '', stderr: '' });
  // Vite warns from 500 kB on, and some of its versions join all the scripts that load at first.
  const scripts = readFileSync(join(project, 'dist/index.html'), 'utf8').match(/assets[^"]+/g)!;
  const sizes = scripts.map((it) => readFileSync(join(project, 'dist', it)).length);
  expect(sizes.reduce((sum, it) => sum + it)).toBeLessThan(500_000);
  const browser = await launchBrowser(context);
  context.onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.route('**', (route) =>
    route.fulfill({ path: join(project, 'dist', new URL(route.request().url()).pathname) }),
  );
  await page.goto('http://localhost/index.html');
  const found: [unknown, 'toEqual', unknown][] = await page.evaluate('done');
  expect(found).toHaveLength(5);
  for (const [actual, matcher, expected] of found) expect(actual)[matcher](expected);
  for (const options of ['--format json', '--format proof', '--failures byzantine']) {
    const proof = JSON.stringify((await sameview(`generate -n 3 -f 1 ${options}`)).stdout);
    expect(await page.evaluate(`check(${proof})`)).toMatchObject({ provesBound: true });
  }
});
