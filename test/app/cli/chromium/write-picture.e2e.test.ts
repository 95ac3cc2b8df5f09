import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { sharedFolder } from '../../../folder.js';
import { posixTest } from '../../../law.js';
import { tool } from '../../../tool.js';
import { WAIT } from '../../../wait.js';
import { Running } from '../running.js';
import { sameview } from '../sameview.js';

const folder = sharedFolder();
afterEach(() => void vi.unstubAllEnvs());

test('Chromium makes a PNG and a PDF, of the same size as the diagram', async (context) => {
  const env = { CHROMIUM: tool('Chromium', context) };
  const svg = (await sameview("draw '000 p0@1' --format svg --width 10cm --scale 2")).stdout;
  const [width, height] = [...svg.matchAll(/ (?:width|height)="([\d.]+)"/g)].map((it) => +it[1]!);
  for (const name of ['a.png', 'a.pdf']) {
    const line = `draw '000 p0@1' --width 10cm --scale 2 -o ${join(folder, name)}`;
    expect(await sameview(line, { env })).toEqual({ exit: 0, stdout: '', stderr: '' });
  }
  const png = readFileSync(join(folder, 'a.png'));
  expect(png.subarray(1, 4).toString()).toBe('PNG');
  expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual(
    [width!, height!].map((it) => 2 * Math.ceil(it)),
  );
  const pdf = readFileSync(join(folder, 'a.pdf'), 'latin1');
  expect(pdf).not.toMatch(/Date \(D:/);
  expect(pdf.match(/\/Type *\/Page\b/g)?.length).toBe(1);
  const [, points] = /MediaBox *\[0 0 ([\d.]+)/.exec(pdf) ?? [];
  expect(Number(points)).toBeCloseTo(width! * 0.75, -0.5);
});

test('rendering leaves no temporary file, even if interrupted', async (context) => {
  vi.stubEnv('CHROMIUM', tool('Chromium', context));
  const temporary = join(folder, 'temporary');
  mkdirSync(temporary);
  vi.stubEnv('TMPDIR', temporary);
  // From version 22 on, Node keeps its compile cache there on purpose.
  vi.stubEnv('NODE_DISABLE_COMPILE_CACHE', '1');
  const draw = () => new Running(['draw', '000', '-o', 'c.png'], folder);
  expect([await draw().status, readdirSync(temporary)]).toEqual([0, []]);
  const drawing = draw();
  // Chromium creates this folder for its socket, and only later records where it is.
  const files = () => readdirSync(temporary, { recursive: true }).join();
  await vi.waitFor(() => expect(files()).toMatch(/org\.chromium|com\.google|Singleton/), WAIT);
  expect(readdirSync(temporary)).toEqual([expect.stringMatching(/^sameview-/)]);
  const { status } = await drawing.interrupt('SIGTERM');
  expect([status, readdirSync(temporary)]).toEqual(['SIGTERM', []]);
});

test('an unusable temporary folder is named in the error', async () => {
  vi.stubEnv('TMPDIR', '/nowhere');
  const world = { env: { CHROMIUM: process.execPath } };
  const { exit, stderr } = await sameview(`draw 000 -o ${join(folder, 'b.png')}`, world);
  expect([exit, stderr]).toEqual([
    2,
    expect.stringContaining('cannot write /nowhere: no such file or folder'),
  ]);
});

test('a broken browser is skipped, or else its message is shown', async (context) => {
  const bin = join(folder, 'bin');
  mkdirSync(bin);
  writeFileSync(join(bin, 'chromium'), '#!/bin/sh\necho no snap >&2\nexit 1\n', { mode: 0o755 });
  const draw = () => sameview(`draw 000 -o ${join(folder, 'd.png')}`, { env: { PATH: bin } });
  expect(await draw()).toMatchObject({
    exit: 2,
    stderr: expect.stringMatching(/no snap.*CHROMIUM/s),
  });
  symlinkSync(tool('Chromium', context), join(bin, 'google-chrome'));
  expect(await draw()).toMatchObject({ exit: 0, stderr: '' });
});

posixTest('a browser that cannot print has reached a limit, and writes no file', async () => {
  const CHROMIUM = join(folder, 'refusing.cjs');
  const script = `#!${process.execPath}
    const fs = require('node:fs');
    fs.createReadStream('', { fd: 3, encoding: 'utf8' }).on('data', (call) => {
      const { id, method } = JSON.parse(call.slice(0, -1));
      const reply = /print|capture/.test(method)
        ? { error: { message: 'Printing failed' } }
        : { result: { frameTree: { frame: {} } } };
      fs.writeSync(4, JSON.stringify({ id, ...reply }) + '\\0');
    });`;
  writeFileSync(CHROMIUM, script, { mode: 0o755 });

  for (const [command, name, hint] of [
    ['draw 000', 'refused.png', '.svg'],
    ['worksheet', 'refused.pdf', '--split'],
  ] as const) {
    const { exit, stderr } = await sameview(`${command} -o ${join(folder, name)}`, {
      env: { CHROMIUM },
    });
    expect([exit, stderr]).toEqual([3, expect.stringMatching(`picture.too-large[^]*${hint}`)]);
    expect(readdirSync(folder)).not.toContain(name);
  }
});

test('without Chromium, the error says what to install', async () => {
  const world = { env: { CHROMIUM: join(folder, 'missing') } };
  const { exit, stderr } = await sameview(`draw 000 -o ${join(folder, 'b.png')}`, world);
  expect(exit).toBe(2);
  expect(stderr).toContain('needs Chrome, Edge or Chromium, and none was found');
  expect(stderr).toContain('apt-get install chromium');
});

test.each(['draw 000', 'recover -', 'replicate duel', 'worksheet --seed 7 --edition 3 --salt tea'])(
  '%s writes its default format for an unknown extension, with a note',
  async (command) => {
    const stdin = 'p0: [] a!\np1: a?\n';
    const written = async (name: string) => {
      // A worksheet would keep a copy of another command's output, and say so.
      const path = join(mkdtempSync(join(folder, 'output-')), name);
      const { exit, stderr } = await sameview(`${command} -o ${path}`, { stdin });
      const start = readFileSync(path, 'utf8').slice(0, 60);
      return { exit, stderr, start };
    };
    const plain = await written('a.txt');
    expect(plain).toMatchObject({ exit: 0, stderr: '' });
    const note = /\/a\.xyz: note: writing \w+ format, because \.xyz selects no format/;
    expect(await written('a.xyz')).toEqual({ ...plain, stderr: expect.stringMatching(note) });
  },
);

test('an explicit --format allows any extension', async () => {
  const file = join(folder, 'forced.jpg');
  expect(await sameview(`draw 000 --format svg -o ${file}`)).toMatchObject({ exit: 0, stderr: '' });
  expect(readFileSync(file, 'utf8')).toContain('<svg');
});
