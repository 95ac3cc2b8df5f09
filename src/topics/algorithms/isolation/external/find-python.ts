import { createRequire } from 'node:module';
import { join } from 'node:path';
import { quote } from '../../../../support/text/json.js';
import { AlgorithmFaultError } from '../../algorithm/fault.js';
import { timeLimit } from '../stopwatch.js';
import type { ExternalOptions } from './options.js';
import { Program } from './program.js';

/** The folder that contains the driver, `sameview_driver`, which calls the user's Python class. */
const DRIVER = join(createRequire(import.meta.url).resolve('#python-driver'), '..', '..');

/** Prints the version, imports the driver and prints "ready". Must also parse as Python 2. */
const BOOTSTRAP = [
  'import sys',
  "sys.stdout.write('sameview %d.%d\\n' % sys.version_info[:2])",
  'sys.stdout.flush()',
  'sys.version_info >= (3, 9) or sys.exit()',
  'sys.path[:] = [it for it in sys.path if it] + [sys.argv[1]]',
  // The driver's bytecode is cached as usual, but nothing is written next to the user's files.
  'sys.dont_write_bytecode = False',
  'from sameview_driver.serve import main',
  'sys.dont_write_bytecode = True',
  'sys.path.pop()',
  "sys.stdout.write('ready\\n')",
  'sys.stdout.flush()',
  'main()',
].join('; ');
/** The time that an interpreter gets to start, regardless of the algorithm's limit. */
const START_TIMEOUT_MS = 20_000;

/** The commands to try, in order: the active virtual or conda environment, then the PATH. */
export function pythonCandidates(env: NodeJS.ProcessEnv, platform: string): readonly string[] {
  const isWindows = platform === 'win32';
  const { VIRTUAL_ENV: venv, CONDA_PREFIX: conda } = env;
  return [
    ...(venv ? [isWindows ? `${venv}\\Scripts\\python.exe` : `${venv}/bin/python`] : []),
    // Conda for Windows has no python3, so that name would find another installation.
    ...(conda && isWindows ? [`${conda}\\python.exe`] : []),
    'python3',
    'python',
    'py',
  ];
}

/**
 * Starts the driver in the first interpreter that works and is recent enough. That skips the
 * placeholder on Windows that only points to the Microsoft Store.
 * @throws AlgorithmFaultError if there is none
 */
export function startPython(directory: string, options: ExternalOptions, hashSeed = 0): Program {
  const { python, timeout, memory, keepAlive } = options;
  const candidates = python ? [python] : pythonCandidates(process.env, process.platform);
  const args = ['-B', '-c', BOOTSTRAP, DRIVER, `${timeout / 1000}`, `${memory}`];
  if (options.onFileAccess) args.push('report-files');
  // A fixed seed makes sets of strings iterate in the same order in every run.
  const env = { ...process.env, PYTHONHASHSEED: String(hashSeed) };
  let tooOld: string | undefined;
  for (const command of candidates) {
    const program = new Program(
      { command, args, cwd: directory, env, progress: /\d\n/ },
      keepAlive,
    );
    const [major, minor] = versionOf(program);
    if (major === 3 && minor! >= 9) {
      // Importing the driver is slow on a cold disk, and must not use up the algorithm's time.
      program.read(timeLimit(START_TIMEOUT_MS));
      return program;
    }
    program.stop('process');
    if (major !== undefined) tooOld ??= `${quote(command)} is Python ${major}.${minor}`;
  }
  const missing = python
    ? `cannot start the Python interpreter ${quote(python)}`
    : `cannot find Python (tried ${candidates.join(', ')})`;
  throw new AlgorithmFaultError({
    code: 'algorithm.unloadable',
    reason: tooOld === undefined ? missing : `${tooOld}, which is too old`,
    hint: 'install Python 3.9 or later, or give the path of an interpreter with --python',
  });
}

/** Skips anything that a wrapper script prints first. Empty if the program is not Python. */
function versionOf(program: Program): readonly number[] {
  const hasTimedOut = timeLimit(START_TIMEOUT_MS);
  for (
    let read = program.read(hasTimedOut);
    typeof read !== 'string';
    read = program.read(hasTimedOut)
  ) {
    const version = /^sameview (\d+)\.(\d+)$/.exec(read.line);
    if (version) return version.slice(1).map(Number);
  }
  return [];
}
