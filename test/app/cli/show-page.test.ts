import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { openerOf } from '../../../src/app/cli/show-page.js';
import { testIo } from '../../io.js';
import { posixTest, slowTest } from '../../law.js';
import { WAIT } from '../../wait.js';
import { sameview } from './sameview.js';

beforeEach(() => {
  const [before, folder] = [process.cwd(), mkdtempSync(join(tmpdir(), 'sameview-page-'))];
  process.chdir(folder);
  return () => {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  };
});

test('explore without arguments writes the lesson’s file, even if no browser starts', async () => {
  const path = resolve('sameview.html');
  const result = await sameview('explore', {
    stdoutIsTerminal: true,
    env: { BROWSER: './missing' },
  });
  expect(result).toEqual({ exit: 0, stdout: expect.stringContaining(path), stderr: '' });
  expect(readFileSync(path, 'utf8')).toContain('"n":4,"f":2');
});

test('in a terminal, explore writes the proof page to sameview.html', async () => {
  const { exit, stdout } = await sameview('explore -n 3 -f 1', {
    stdoutIsTerminal: true,
    env: { BROWSER: 'none' },
  });
  expect([exit, stdout]).toEqual([0, expect.stringContaining(resolve('sameview.html'))]);
  expect(readFileSync('sameview.html', 'utf8')).toContain('"n":3,"f":1');
});

posixTest('the browser gets the path of the page', async () => {
  writeFileSync('browser', '#!/bin/sh\nprintf %s "$1" > opened\n', { mode: 0o755 });
  await sameview('explore', { stdoutIsTerminal: true, env: { BROWSER: './browser' } });
  await vi.waitFor(
    () => expect(readFileSync('opened', 'utf8')).toBe(resolve('sameview.html')),
    WAIT,
  );
});

test.each([
  ['linux', true, { DISPLAY: ':0' }, 'xdg-open'],
  ['linux', false, { DISPLAY: ':0' }, undefined],
  ['linux', true, {}, undefined],
  ['darwin', true, {}, 'open'],
  ['darwin', true, { BROWSER: 'none' }, undefined],
])(
  'on %s (terminal: %s) with the environment %o, the command that opens a page is %s',
  (platform, stdoutIsTerminal, env, it) => {
    expect(openerOf(testIo({ stdoutIsTerminal, env }), platform)).toBe(it);
  },
);

slowTest('with -o, advice on opening the file is printed only at a terminal', async () => {
  const terminal = {
    stdoutIsTerminal: true,
    stderrIsTerminal: true,
    env: { BROWSER: './missing' },
  };
  expect((await sameview('explore -o a.html', terminal)).stderr).toContain('Open it in a browser');
  expect(await sameview('explore -o b.html')).toEqual({ exit: 0, stdout: '', stderr: '' });
  expect((await sameview('explore -o -')).stdout).toMatch(/^<!DOCTYPE html>/);
});
