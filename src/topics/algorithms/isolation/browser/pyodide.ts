import { dirname } from 'pathe';
import type { AlgorithmFault } from '../../algorithm/fault.js';
import type { PythonInterpreter } from '../external/python-host.js';
import { timeLimit } from '../stopwatch.js';
import { type PythonAssets, tellPage } from './python-assets.js';

/*
 * Runs sameview's Python driver (`../external/sameview_driver/`) in Pyodide, a WebAssembly build of
 * Python. The driver calls the user's class on request.
 *
 * Every task gets new interpreters. Restoring a snapshot of a new interpreter's memory is several
 * times faster than starting one. Pyodide's interface for that is unstable, so any failure leads to
 * a normal start. A snapshot includes the hash seed, so there is one for each seed.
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
  runPython(code: string): void;
  makeMemorySnapshot(): Uint8Array<ArrayBuffer>;
  setInterruptBuffer(buffer: { 0: number }): void;
  setStdout(options: { batched(line: string): void }): void;
  setStderr(options: { batched(line: string): void }): void;
}

/** The interpreters that were started in advance, and have not been taken. */
let spares: { readonly seed: number; readonly started: Promise<Pyodide> }[] | undefined;

/** Starts the interpreters that the next task is likely to need. */
export function prepareInterpreters(assets: PythonAssets): void {
  spares ??= assets.seeds.map((seed) => ({ seed, started: cleanInterpreter(assets, seed) }));
  // The task reports a failure.
  for (const { started } of spares) started.catch(() => undefined);
}

export function preparedSeeds(): readonly number[] {
  return spares?.map(({ seed }) => seed) ?? [];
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
  const index = preparedSeeds().indexOf(hashSeed);
  const [prepared] = index < 0 ? [] : spares!.splice(index, 1);
  const pyodide = await (prepared?.started ?? cleanInterpreter(assets, hashSeed));
  for (const [path, content] of files) {
    pyodide.FS.mkdirTree(dirname(path));
    pyodide.FS.writeFile(path, content);
  }
  pyodide.FS.mkdirTree(directory);
  pyodide.FS.chdir(directory);
  const driver = pyodide.pyimport('sameview_driver.embedded');
  return ({ onOutput, keepAlive }) => {
    const output = { batched: (line: string) => onOutput(`${line}\n`) };
    pyodide.setStdout(output);
    pyodide.setStderr(output);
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

/** A new interpreter that has imported the driver. */
async function cleanInterpreter(assets: PythonAssets, hashSeed: number): Promise<Pyodide> {
  const snapshot = assets.snapshots.get(hashSeed);
  try {
    if (snapshot)
      return await load(assets, hashSeed, { _loadSnapshot: await snapshot.arrayBuffer() });
    const pyodide = await load(assets, hashSeed, { _makeSnapshot: true });
    pyodide.runPython('import sameview_driver.embedded');
    const made = new Blob([pyodide.makeMemorySnapshot()]);
    assets.snapshots.set(hashSeed, made);
    tellPage(assets, { snapshot: [hashSeed, made] });
    return pyodide;
  } catch {
    return load(assets, hashSeed, {});
  }
}

async function load({ urls }: PythonAssets, hashSeed: number, options: object): Promise<Pyodide> {
  const [{ loadPyodide }, runtime] = await Promise.all([
    import(urls.loader) as Promise<{ loadPyodide(options: object): Promise<Pyodide> }>,
    import(urls.runtime) as Promise<{ readonly default: unknown }>,
  ]);
  return loadPyodide({
    // There is no option for the WebAssembly file, whose name is appended to this URL.
    indexURL: `${urls.wasm}#/`,
    createPyodideModule: runtime.default,
    lockFileURL: urls.lock,
    stdLibURL: urls.library,
    env: { PYTHONHASHSEED: String(hashSeed) },
    jsglobals: {},
    stdin: () => null,
    ...options,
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
