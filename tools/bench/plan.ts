import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

/*
 * `npm run bench -- plan` times `draw` on the bundled proofs for n=8 and f=6, whose chains are too
 * long to visit. It exits with 1 if either is too slow.
 */

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const LIMIT_SECONDS = 3;

for (const proof of ['examples/lemmas/by-hand.proof', 'examples/lemmas/shorter.proof']) {
  const command = `bin/sameview.js draw ${proof} -n 8 -f 6 --format svg`.split(' ');
  const start = performance.now();
  const figure = execFileSync(process.execPath, command, { cwd: ROOT, stdio: 'pipe' });
  const seconds = (performance.now() - start) / 1000;
  console.log(`${proof}: ${seconds.toFixed(2)} s`);
  if (seconds > LIMIT_SECONDS || !figure.includes('Step 7')) process.exitCode = 1;
}
