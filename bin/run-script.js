// Runs a script with the cached bytecode that `tools/build/scripts.ts` has written for it.
const { readFileSync } = require('node:fs');

exports.runScript = runScript;

/**
 * @param {string} filename
 * @returns {{ script: import('node:vm').Script, exports: object }}
 */
function runScript(filename) {
  const { Script } = require('node:vm');
  const source = readFileSync(filename);
  const cachedData = bytecodeOf(source, `${filename}.cache`);
  const script = new Script(source.toString('latin1'), { filename, cachedData });
  const module = { exports: {} };
  const ownRequire = require('node:module').createRequire(filename);
  // Code with cached bytecode cannot use import() itself.
  script.runInThisContext()(ownRequire, filename, module, (url) => import(url));
  return { script, exports: module.exports };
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
