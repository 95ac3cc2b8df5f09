import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { expect, test } from 'vitest';
import { check, draw, generate, view } from '../../../src/index.js';
import { emptyFolder, ROOT } from '../../folder.js';
import { sameview } from '../cli/sameview.js';

const folder = emptyFolder();
const saved = async (size: string) =>
  JSON.parse((await sameview(`generate ${size} --format json`)).stdout);

test.each([1, 2])(
  'a chain for f=%i has the command’s names, and can be saved as JSON',
  async (f) => {
    const steps = JSON.parse(JSON.stringify([...generate({ n: 4, f })]));
    const json = await saved(`-n 4 -f ${f}`);
    const nameOf = ({ name }: { name: string }) => name;
    expect(steps.map(nameOf)).toEqual(json.executions.map(nameOf));
    for (const proof of [steps, json])
      expect(await check(proof)).toMatchObject({
        provesBound: true,
        model: { n: 4, f, rounds: f },
      });
    expect(await draw(steps)).toBe(await draw(json));
    expect((await check(steps.toSpliced(1, 3))).verdict).toBe('rejected');
    expect((await check(steps, { claim: 'bound' })).verdict).toBe('invalid');
  },
);

test('a key is a misspelling only if the real option would take its value', () => {
  for (const own of [{ value: 1 }, { failure: 'p0' }, { round: 'last' }])
    expect(view('000', 0, { f: 1, ...own })).toEqual(view('000', 0, { f: 1 }));
  for (const typo of [{ value: 3 }, { failure: 'send-omission' }])
    expect(() => view('000', 0, { f: 1, ...typo })).toThrow('unknown option');
});

test.each([
  ['esm', 'app.mjs'],
  ['cjs', 'app.cjs'],
] as const)('the five functions work in a bundle for Node in %s', async (format, name) => {
  const contents = `import { check, draw, generate, similar, view } from 'sameview';
    const chain = generate({ n: 3, f: 1 });
    const json = ${JSON.stringify(await saved('-n 3 -f 1'))};
    Promise.all([check(chain), check(json), draw(chain, { format: 'svg' })]).then(([a, b, svg]) =>
      console.log(a.verdict, b.verdict, svg.includes('<svg'),
        similar('000', '100').similar, view('100', 0).input));`;
  const outfile = join(folder, name);
  buildSync({
    stdin: { contents, resolveDir: ROOT },
    // The project's own configuration would lead to the sources, and not to the built package.
    tsconfigRaw: {},
    bundle: true,
    platform: 'node',
    format,
    outfile,
    logLevel: 'error',
  });
  const env = { NO_COLOR: '1' };
  expect(execFileSync(process.execPath, [outfile], { env }).toString()).toBe(
    'accepted accepted true false 1\n',
  );
});
