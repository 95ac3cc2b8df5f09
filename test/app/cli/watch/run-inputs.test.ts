import { mkdtempSync, readdirSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { DiskFiles } from '../../../../src/app/cli/files/disk-files.js';
import { LogFiles } from '../../../../src/app/cli/watch/log-files.js';
import { observedFiles } from '../../../../src/app/cli/watch/observed-files.js';
import { RunInputs } from '../../../../src/app/cli/watch/run-inputs.js';
import { exists, type Files } from '../../../../src/commands/framework/host/files.js';
import { emptyFolder, writerIn } from '../../../folder.js';
import { testIo } from '../../../io.js';
import { draws } from '../../../law.js';

const folder = emptyFolder();
const write = writerIn(folder);

function startRun(logs = new LogFiles()): { inputs: RunInputs; files: Files } {
  const inputs = new RunInputs((path) => logs.includes(path));
  inputs.startRun();
  return { inputs, files: observedFiles(new DiskFiles(testIo()), (it) => inputs.add(it)) };
}

/** Writes a file with a fixed modification time, as `cp -p` does. */
function save(path: string, text: string): void {
  writeFileSync(path, text);
  utimesSync(path, 1000, 1000);
}

const EDITS: Readonly<Record<string, (path: string) => void>> = {
  overwrite: (path) => save(path, 'new'),
  remove: (path) => rmSync(path, { force: true }),
  replace: (path) => {
    save(`${path}.new`, 'new');
    renameSync(`${path}.new`, path);
  },
};

test('an edit outdates a run if and only if the run could have seen it', async () => {
  const names = ['a', 'b', 'c'];
  const scenes = fc.record({
    present: fc.subarray(names),
    read: fc.subarray(names),
    isListed: fc.boolean(),
    edited: fc.constantFrom(...names),
    edit: fc.constantFrom(...Object.keys(EDITS)),
  });
  const law = fc.asyncProperty(scenes, async ({ present, read, isListed, edited, edit }) => {
    const root = mkdtempSync(join(folder, 'run-'));
    for (const name of present) save(join(root, name), 'old');
    const { inputs, files } = startRun();
    for (const name of read) await files.readWhole(join(root, name)).catch(() => undefined);
    if (isListed) await files.list(root);
    expect(inputs.haveChanged()).toBe(false);

    EDITS[edit]!(join(root, edited));

    const hasOtherNames = readdirSync(root).length !== present.length;
    const hasOtherContent = edit !== 'remove' || present.includes(edited);
    const isVisible = (isListed && hasOtherNames) || (read.includes(edited) && hasOtherContent);
    expect(inputs.haveChanged()).toBe(isVisible);
  });
  await fc.assert(law, { numRuns: draws(400) });
});

test('a run is not outdated by its own output file, even while it is being written', async () => {
  const { inputs, files } = startRun();
  const figure = join(folder, 'figure.svg');
  await files.list(folder);
  await exists(files, figure);

  await files.write(figure, async (sink) => {
    await sink.write('<svg/>');
    expect(inputs.haveChanged()).toBe(false);
  });
  expect(inputs.haveChanged()).toBe(false);
});

test('a run is not outdated by a copy of what it prints', async () => {
  const logs = new LogFiles();
  const { inputs, files } = startRun(logs);
  await files.readWhole(write('log', ''));
  await logs.observed(testIo().stdout).write('accepted\n');

  write('log', 'accepted\nrejected\n');
  expect(inputs.haveChanged()).toBe(false);
  write('log', 'sameview/chain 1\n');
  expect(inputs.haveChanged()).toBe(true);
});

test('an edit counts even if it comes before another process reports the file', () => {
  const { inputs } = startRun();
  const access = { kind: 'read', path: write('helper.py', 'old') } as const;
  inputs.addReported(access);

  inputs.startRun();
  write('helper.py', 'new');
  inputs.addReported(access);
  expect(inputs.haveChanged()).toBe(true);
});
