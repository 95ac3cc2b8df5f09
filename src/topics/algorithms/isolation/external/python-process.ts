import { statSync } from 'node:fs';
import { once } from '../../../../support/collections/lazy.js';
import type { AlgorithmFault } from '../../algorithm/fault.js';
import { timeLimit } from '../stopwatch.js';
import { CallCell } from './call-cell.js';
import { startPython } from './find-python.js';
import type { ExternalOptions } from './options.js';
import { exitText, type NoLineReason, type Program } from './program.js';
import type { PythonHost, PythonInterpreter } from './python-host.js';

/** The driver enforces the time limit itself, unless a C function holds the interpreter's lock. */
const GRACE_MS = 1000;

/** Runs each interpreter in a child process. See `serve.py`. */
export function processHost(directory: string, options: ExternalOptions): PythonHost {
  return {
    isFile: (path) => statSync(path, { throwIfNoEntry: false })?.isFile() === true,
    start(hashSeed, onOutput) {
      const program = startPython(directory, options, hashSeed);
      program.onStderr = onOutput;
      return interpreterIn(program, options);
    },
    print: (text) => void process.stderr.write(text),
  };
}

function interpreterIn(program: Program, options: ExternalOptions): PythonInterpreter {
  const { timeout, onFileAccess } = options;
  const exchange: PythonInterpreter['exchange'] = (request, onCall) => {
    program.write(`${request}\n`);
    for (;;) {
      const read = program.read(timeLimit(timeout + GRACE_MS));
      if (typeof read === 'string') return faultOf(program, read);
      if (read.line.startsWith('{')) return read.line;
      if (read.line.startsWith('[')) {
        const [kind, path] = JSON.parse(read.line);
        onFileAccess?.({ kind, path });
      } else {
        onCall?.(Number(read.line));
      }
    }
  };
  const sharedCell = once(() => CallCell.create((path) => exchange(JSON.stringify(path))));
  return {
    exchange(request, onCall) {
      const cell = onCall && sharedCell();
      cell?.clear();
      const reply = exchange(request, onCall);
      const lastCall = cell?.read();
      if (lastCall !== undefined) onCall?.(lastCall);
      return reply;
    },
    stop: () => program.stop('process'),
  };
}

function faultOf({ exit }: Program, why: NoLineReason): AlgorithmFault {
  const where = { execution: undefined, call: undefined };
  if (why === 'timeout') return { code: 'algorithm.time', ...where };
  if (!exit || exit.signal === 'SIGKILL') return { code: 'algorithm.memory', ...where };
  return { code: 'algorithm.exited', ...where, error: `Python ${exitText(exit)}` };
}
