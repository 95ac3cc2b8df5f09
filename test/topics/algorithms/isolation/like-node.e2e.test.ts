/*
 * The oracle for the loader. Each generated project is compiled by tsc, if it is TypeScript, and
 * run by plain Node. If Node can run it, the loader must export the same values from its source.
 */

import { spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { expect } from 'vitest';
import { exportsOf } from '../../../../src/topics/algorithms/isolation/load/exports.js';
import { importModule } from '../../../../src/topics/algorithms/isolation/node/import-module.js';
import { sharedFolder, writerIn } from '../../../folder.js';
import { draws, law, premise } from '../../../law.js';
import { type Project, projects } from './projects.js';

const root = sharedFolder();

// With `node -e`, `exports` and `require` would be global.
const printer = writerIn(root)(
  'print.cjs',
  'console.log(JSON.stringify(require(process.argv[2]).result));',
);

law([projects], { numRuns: draws(240) })(
  'a project exports what it does with tsc and Node',
  async (project) => {
    const expected = resultInNode(project);
    if (!premise(expected !== undefined)) return;

    // Sloppy code in an earlier project has set this variable.
    Reflect.deleteProperty(globalThis, 'shared');
    const options = { translations: new Map() };
    const { exports } = await importModule(`./${project.main}`, written(project), options);
    expect(JSON.stringify(exportsOf(exports)['result'])).toBe(expected);
  },
);

function written({ files }: Project): string {
  const folder = mkdtempSync(join(root, 'project-'));
  const save = writerIn(folder);
  for (const [path, content] of Object.entries(files)) {
    save(path, content);
  }
  return folder;
}

/** The project's result as JSON, or undefined if Node cannot run it. */
function resultInNode(project: Project): string | undefined {
  const folder = written(project);
  if (project.tsconfig !== undefined) compile(join(folder, project.tsconfig));

  const main = join(folder, project.main.replace(/ts$/, 'js'));
  const { status, stdout } = spawnSync(process.execPath, [printer, main]);
  return status === 0 ? String(stdout).trim() : undefined;
}

/** Writes each output file next to its source, without checking types. */
function compile(tsconfig: string): void {
  const config = ts.getParsedCommandLineOfConfigFile(
    tsconfig,
    { noLib: true, noCheck: true, types: [] },
    { ...ts.sys, onUnRecoverableConfigFileDiagnostic: () => undefined },
  );
  if (config === undefined) throw new Error(`tsc cannot read ${tsconfig}`);
  expect(config.errors).toEqual([]);
  ts.createProgram(config.fileNames, config.options).emit();
}
