#!/usr/bin/env node
import { existsSync } from 'node:fs';
import module from 'node:module';
import { fileURLToPath } from 'node:url';

const main = new URL('../dist/app/cli/main.js', import.meta.url);

if (existsSync(main)) {
  // Node 22.8 and later can cache compiled code, and keep a separate cache for each release.
  module.enableCompileCache?.();
  await import(main.href);
} else {
  const root = fileURLToPath(new URL('..', import.meta.url));
  console.error(`sameview: this copy has not been built, or its build is out of date: ${root}
  hint: in a clone of the repository, run "npm ci" and then "npm run build"
  hint: if your package manager skipped the build, also run "npm pack" in that clone, and
    install the .tgz file instead`);
  process.exitCode = 2;
}
