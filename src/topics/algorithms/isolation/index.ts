/*
 * Loads and supervises user code. This file adds loading to what `src/topics/algorithms/analyses`
 * exports. Start at `isolate.ts`.
 *
 *   load/        finds the algorithm that a path or a package name refers to
 *   job/         what to do with it, and the confirmation of a counterexample in a fresh thread
 *   node/        a child process with time and memory limits, or the caller's own thread
 *   external/    algorithms in Python, and programs that speak the line protocol
 *   browser/     a web worker, modules that are kept in memory, and Python through Pyodide
 *   platform.ts  the interface that node/ and browser/ implement
 *
 * An algorithm that is given as a file runs under supervision. One that is given as an object
 * cannot leave its thread, so it runs there in time slices. Small jobs for bundled algorithms are
 * simply called.
 */

export * from '../analyses/index.js';
export { refuteIsolated, replayIsolated, valenceIsolated } from './isolate.js';
export { type Loaded, loadAlgorithm } from './load/load.js';
