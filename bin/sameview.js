#!/usr/bin/env node
// This file is CommonJS because Node 20 can cache the bytecode of a script, but not of ES modules.
const { existsSync } = require('node:fs');
const { join } = require('node:path');
const { runScript } = require('./run-script.js');

const root = join(__dirname, '..');
const command = process.argv[2];

if (!existsSync(join(root, 'dist', 'cli', 'program.js'))) {
  console.error(`sameview: this copy has not been built: ${root}
  hint: in a clone of the repository, run "npm ci"
  hint: if your package manager skipped the build, run "npm ci" and "npm pack" in a clone, and
    install the .tgz file instead`);
  process.exitCode = 2;
} else if (['generate', 'check', 'refute'].includes(command)) {
  // The build saves the bytecode of this script after running it.
  exports.script = runScript(join(root, 'dist', 'cli', `${command}.cjs`)).script;
} else {
  import('../dist/cli/program.js');
}
