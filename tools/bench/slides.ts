import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/*
 * `npm run bench -- slides [CHECKOUT]` times pdflatex on the slides of the proof. With another
 * checkout, which must be built, it alternates between their slides and also prints the ratio.
 */

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const SIZES = ['-n 4 -f 1', '-n 5 -f 1', '-n 4 -f 2'];
const RUNS = 3;

const checkouts = [ROOT, ...process.argv.slice(2, 3)];
const folder = mkdtempSync(join(tmpdir(), 'sameview-slides-'));
try {
  for (const size of SIZES) {
    const runs = Array.from({ length: RUNS }, () => checkouts.map((it) => secondsFor(it, size)));
    const [own, other] = checkouts.map((_, i) => median(runs.map((run) => run[i]!)));
    const ratio = other ? `, which is ${(own! / other).toFixed(2)} of ${other.toFixed(1)} s` : '';
    console.log(`${size}: ${own!.toFixed(1)} s${ratio}`);
  }
} finally {
  rmSync(folder, { recursive: true });
}

function secondsFor(checkout: string, size: string): number {
  const command = `draw ${size} --format beamer --standalone -o slides.tex`.split(' ');
  execFileSync(process.execPath, [resolve(checkout, 'bin/sameview.js'), ...command], {
    cwd: folder,
  });
  const start = performance.now();
  execFileSync('pdflatex', ['-interaction=batchmode', 'slides.tex'], { cwd: folder });
  return (performance.now() - start) / 1000;
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]!;
}
