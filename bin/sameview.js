#!/usr/bin/env node
// This file is CommonJS because Node 20 can cache the bytecode of a script, but not of ES modules.
// `tools/build/scripts.ts` writes a script and its cache for the commands that must start fastest.
const { existsSync, readFileSync } = require('node:fs');
const { join } = require('node:path');

const root = join(__dirname, '..');
const command = process.argv[2];

if (!existsSync(join(root, 'dist', 'cli', 'program.js'))) {
  console.error(`sameview: this copy has not been built: ${root}
  hint: in a clone of the repository, run "npm ci"
  hint: if your package manager skipped the build, run "npm ci" and "npm pack" in a clone, and
    install the .tgz file instead`);
  process.exitCode = 2;
} else if (command === 'generate' || command === 'check') {
  // The build saves the bytecode of this script after running it.
  exports.script = runScript(join(root, 'dist', 'cli', `${command}.cjs`));
} else {
  import('../dist/cli/program.js');
}

/**
 * @param {string} filename
 * @returns {import('node:vm').Script}
 */
function runScript(filename) {
  const { Script } = require('node:vm');
  const source = readFileSync(filename);
  const cachedData = bytecodeOf(source, `${filename}.cache`);
  const script = new Script(source.toString('latin1'), { filename, cachedData });
  script.runInThisContext()(require('node:module').createRequire(filename), filename);
  return script;
}

/**
 * The cached bytecode, if it is intact and was compiled from this source. V8 itself compares only
 * its own version and the length of the source, and it crashes on damaged data.
 * @param {Buffer} source
 * @param {string} path
 * @returns {Buffer | undefined}
 */
function bytecodeOf(source, path) {
  try {
    const { crc32 } = require('node:zlib');
    const cache = readFileSync(path);
    const bytecode = cache.subarray(0, -4);
    const checksum = cache.readUInt32LE(bytecode.length);
    return checksum === crc32(bytecode, crc32(source)) ? bytecode : undefined;
  } catch {
    return undefined;
  }
}
