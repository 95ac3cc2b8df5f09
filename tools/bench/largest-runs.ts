import { appendFileSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { LARGEST_RUNS, type LargeInput } from './largest-run-inputs.js';
import { measure } from './measure.js';

/*
 * `npm run bench -- largest-runs [NAME…]` runs `recover --json` on inputs at and beyond the limits
 * for runs, logs and span exports. It exits with 1 unless each gets its expected outcome within the
 * heap that Node has by default on a machine with 4 GB of memory.
 */

const PROGRAM = fileURLToPath(new URL('../../bin/sameview.js', import.meta.url));
const HEAP = '--max-old-space-size=1900';
const MAX_SECONDS = 300;

const names = process.argv.slice(2);
const inputs = LARGEST_RUNS.filter(({ name }) => names.length === 0 || names.includes(name));

for (const input of inputs) {
  const folder = mkdtempSync(join(tmpdir(), 'sameview-runs-'));
  try {
    await tryInput(input, folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function tryInput(input: LargeInput, folder: string): Promise<void> {
  const { name, options = [], diagnostic } = input;
  write(join(folder, name), input.parts());

  const args = [HEAP, PROGRAM, 'recover', name, ...options, '--json', '-o', 'result.json'];
  const measured = await measure(process.execPath, args, folder, MAX_SECONDS);
  const { seconds, mebibytes = 0, output } = measured;

  // The result is renamed into place once it is complete.
  const passes = diagnostic ? output.includes(diagnostic) : existsSync(join(folder, 'result.json'));
  const cost = `${seconds.toFixed(0)} s, ${mebibytes.toFixed(0)} MiB`;
  console.log(
    `${passes ? 'ok  ' : 'FAIL'}  ${name.padEnd(26)}${diagnostic ?? 'analysed'}, ${cost}`,
  );
  if (!passes) {
    console.log(output.slice(0, 400));
    process.exitCode = 1;
  }
}

/** Writes in batches, because some files are longer than a string can be. */
function write(path: string, parts: Iterable<string>): void {
  let batch = '';
  for (const part of parts) {
    batch += part;
    if (batch.length > 1_000_000) {
      appendFileSync(path, batch);
      batch = '';
    }
  }
  appendFileSync(path, batch);
}
