import { expect, test } from 'vitest';
import { programOf } from '../../../src/topics/teaching/algorithms/program.js';
import { MAX_TEXT_MIB } from '../../../src/topics/teaching/submissions/read-files.js';
import type { NamedFile } from '../../../src/topics/teaching/submissions/submission.js';

function fileOf(name: string, size: number): NamedFile {
  const read = async () => ({ kind: 'bytes', bytes: new Uint8Array(size) });
  return { name, place: name, path: `ada/${name}`, read } as NamedFile;
}

test('large data files do not displace the settings of a program', async () => {
  const main = fileOf('flood.ts', 1);
  const data = fileOf('data.json', MAX_TEXT_MIB * 2 ** 20);
  const settings = ['package.json', 'tsconfig.json'];
  const program = await programOf(main, [data, main, ...settings.map((name) => fileOf(name, 1))]);
  expect([...(program?.files.keys() ?? [])]).toEqual(['flood.ts', ...settings]);
});
