import { dirname } from 'pathe';
import type { AlgorithmFault } from '../../refute/algorithm/fault.js';
import type { PythonInterpreter } from '../external/python-host.js';
import { timeLimit } from '../stopwatch.js';
import type { PythonAssets } from './python-assets.js';

/*
 * Runs sameview's Python driver (`../external/sameview_driver/`) in Pyodide, a WebAssembly build of
 * Python. The driver calls the user's class on request.
 */

/** What all interpreters of a task have in common. */
export interface PyodideSetup {
  readonly assets: PythonAssets;
  /** The user's files by absolute path, and the working directory. */
  readonly files: ReadonlyMap<string, Uint8Array>;
  readonly directory: string;
  /** Time limit in milliseconds for each call. */
  readonly timeout: number;
}

/** The callbacks of the code that sends requests to an interpreter. */
export interface PyodideListener {
  /** Receives any output that bypasses `sys.stdout` and `sys.stderr`. */
  readonly onOutput: (text: string) => void;
  /** Called often while Python runs within the time limit. */
  readonly keepAlive?: () => void;
}

/**
 * The part of Pyodide's interface that is used here. Its own types are unavailable, because only
 * the build of sameview's website (`tools/site/python.ts`) depends on the package.
 */
interface Pyodide {
  readonly FS: {
    mkdirTree(path: string): void;
    writeFile(path: string, content: Uint8Array): void;
    chdir(path: string): void;
  };
  pyimport(name: 'sameview_driver.embedded'): {
    start(onCall: (number: number) => void, reply: (json: string) => void): (json: string) => void;
  };
  setInterruptBuffer(buffer: { 0: number }): void;
}

const SIGINT = 2;

/**
 * Starts an interpreter in this thread, which must be a module worker. Call the returned function
 * once, to attach a listener and get the interpreter.
 */
export async function startPyodide(
  { assets, files, directory, timeout }: PyodideSetup,
  hashSeed: number,
): Promise<(listener: PyodideListener) => PythonInterpreter> {
  let onLine = (_: string): void => undefined;
  const pyodide = await load(assets, hashSeed, (line) => onLine(line));
  for (const [path, content] of files) {
    pyodide.FS.mkdirTree(dirname(path));
    pyodide.FS.writeFile(path, content);
  }
  pyodide.FS.mkdirTree(directory);
  pyodide.FS.chdir(directory);
  const driver = pyodide.pyimport('sameview_driver.embedded');
  return ({ onOutput, keepAlive }) => {
    onLine = (line) => onOutput(`${line}\n`);
    let hasTimedOut: (() => boolean) | undefined;
    let onCall: ((number: number) => void) | undefined;
    let reply: string | undefined;
    const beginCall = (number: number): void => {
      hasTimedOut = timeLimit(timeout);
      onCall?.(number);
    };
    const answer = driver.start(beginCall, (json) => {
      [reply, hasTimedOut] = [json, undefined];
    });
    // Python polls this for signals. Another thread could only set it through shared memory, which
    // needs HTTP headers that a static host does not send.
    pyodide.setInterruptBuffer({
      get 0(): number {
        if (hasTimedOut?.()) {
          hasTimedOut = undefined;
          return SIGINT;
        }
        if (hasTimedOut) keepAlive?.();
        return 0;
      },
      set 0(_: number) {},
    });
    return {
      exchange(request, listener) {
        [reply, hasTimedOut, onCall] = [undefined, timeLimit(timeout), listener];
        try {
          answer(request);
          return reply!;
        } catch (error) {
          // At the time limit, the driver replies and then exits.
          return reply ?? exitFault(error);
        }
      },
      // The interpreter ends with its worker.
      stop: () => undefined,
    };
  };
}

async function load(
  assets: PythonAssets,
  hashSeed: number,
  print: (line: string) => void,
): Promise<Pyodide> {
  const [{ loadPyodide }, runtime] = await Promise.all([
    import(assets.loader) as Promise<{ loadPyodide(options: object): Promise<Pyodide> }>,
    import(assets.runtime) as Promise<{ readonly default: unknown }>,
  ]);
  return loadPyodide({
    // There is no option for the WebAssembly file, whose name is appended to this URL.
    indexURL: `${assets.wasm}#/`,
    createPyodideModule: runtime.default,
    lockFileURL: assets.lock,
    stdLibURL: assets.library,
    env: { PYTHONHASHSEED: String(hashSeed) },
    jsglobals: {},
    stdin: () => null,
    stdout: print,
    stderr: print,
  });
}

function exitFault(error: unknown): AlgorithmFault {
  const { status, message } = Object(error) as { status?: number; message?: string };
  const words = status === undefined ? `crashed (${message})` : `exited with code ${status}`;
  return {
    code: 'algorithm.exited',
    execution: undefined,
    call: undefined,
    error: `Python ${words}`,
  };
}
