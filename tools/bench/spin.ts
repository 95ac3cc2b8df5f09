import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Measured, measure, secondsOfChildren } from './measure.js';

/** A Promela model of this folder, and how to compile its search. */
export interface SpinModel {
  readonly file: string;
  readonly compile: readonly string[];
  /** The nodes of each process's tree; 1 where the model has none. */
  readonly treeSize: (n: number, rounds: number) => number;
}

export function fullTree(n: number, rounds: number): number {
  return Array.from({ length: rounds + 1 }, (_, k) => n ** k).reduce((sum, level) => sum + level);
}

export function isInstalled(): boolean {
  return ['spin', 'gcc'].every((program) => spawnSync(program, ['--version']).error === undefined);
}

/** Compiles a model, and searches all of it or up to a counterexample. */
export async function search(
  model: SpinModel,
  n: number,
  rounds: number,
  limit: number,
  mebibytes: number,
  f = n - 2,
): Promise<Measured> {
  const folder = mkdtempSync(join(tmpdir(), 'sameview-bench-'));
  try {
    const size = model.treeSize(n, rounds);
    const defined = [`-DN=${n}`, `-DF=${f}`, `-DR=${rounds}`, `-DSIZE=${size}`];
    const source = fileURLToPath(new URL(`promela/${model.file}`, import.meta.url));
    const quiet = { cwd: folder, stdio: 'ignore' } as const;
    const start = secondsOfChildren();
    execFileSync('spin', [...defined, '-a', source], quiet);
    const flags = [
      '-O2',
      '-DSAFETY',
      `-DMEMLIM=${mebibytes}`,
      `-DVECTORSZ=${size * n + 1024}`,
      ...model.compile,
    ];
    execFileSync('gcc', [...flags, '-o', 'pan', 'pan.c'], quiet);
    const compileSeconds = secondsOfChildren() - start;
    return { ...(await measure('./pan', ['-m100000'], folder, limit)), compileSeconds };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
