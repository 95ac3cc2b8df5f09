import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { commandsOf } from '../../src/scenario/command-line.js';
import { pipeline } from '../app/cli/pipeline.js';
import { sameview } from '../app/cli/sameview.js';
import { PROGRAM, writerIn } from '../folder.js';

export const RIGHT = (await sameview('generate -n 3 -f 1')).stdout;
export const WRONG = RIGHT.replace('~p2 000 p0@1', '~p1 000 p0@1');
export const WITHOUT_MODEL = RIGHT.replace(/^.*\n.*\n/, '');

export type Repository = ReturnType<typeof repositoryIn>;

/** A new folder with these files, in which commands run. */
export function repositoryIn(parent: string, files: Record<string, string | object> = {}) {
  const cwd = realpathSync(mkdtempSync(join(parent, 'repository-')));
  const write = writerIn(cwd);
  for (const [path, text] of Object.entries(files)) {
    write(path, text);
  }

  const read = (path: string) => readFileSync(join(cwd, path), 'utf8');
  const runWords = async (...commands: readonly (readonly string[])[]) => {
    const { exit, stdout, stderr } = await pipeline(commands, cwd);
    return { exit, stdout, text: stdout + stderr };
  };
  const run = (line: string) => runWords(...commandsOf(line));
  return {
    cwd,
    read,
    write,
    run,
    has: (path: string) => existsSync(join(cwd, path)),
    edit: (path: string, change: (text: string) => string) => write(path, change(read(path))),
    record: (folder: string, line: string) =>
      runWords(['new', 'scenario', folder, '--force', '--', line]),
    scenario: (folder: string) => JSON.parse(read(`${folder}/scenario.json`)),
    /** Runs a line in a real shell, as a user who copies it from a hint does. */
    shell: (line: string) => {
      const script = `sameview() { "${process.execPath}" "${PROGRAM}" "$@"; }; ${line}`;
      return execFileSync('sh', ['-c', script], { cwd, encoding: 'utf8', stdio: 'pipe' });
    },
    /** Returns the names of the scenarios in the plan. */
    planned: async (): Promise<string[]> => {
      const { stdout } = await run('scenarios --list --json');
      return JSON.parse(stdout).scenarios.map(({ name }: { name: string }) => name);
    },
  };
}
