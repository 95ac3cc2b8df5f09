// Runs `npm ci` if a dependency is missing, so that `npm test` also works in a fresh clone.
// Nothing may be installed yet, so this file imports only from Node.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';

const { dependencies, devDependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
const needed = Object.keys({ ...dependencies, ...devDependencies });

if (!needed.every((name) => existsSync(`node_modules/${name}/package.json`))) {
  console.log('Installing the dependencies first, with "npm ci".');
  // On Windows, npm is a script that only a shell can start.
  const { status } = spawnSync('npm ci --include=dev', { shell: true, stdio: 'inherit' });
  process.exitCode = status ?? 1;
}
