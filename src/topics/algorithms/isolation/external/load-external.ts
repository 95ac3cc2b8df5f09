import type { Algorithm } from '../../algorithm/algorithm.js';
import { commandOf } from '../load/modules.js';
import { readReference } from '../load/reference.js';
import { loadProgram } from './exec.js';
import type { ExternalOptions } from './options.js';
import { loadPython } from './python.js';
import { processHost } from './python-process.js';

/*
 * Algorithms in other languages. Each runs in a child process and is wrapped as an ordinary
 * `Algorithm`, so the searches need no changes.
 *
 *   python.ts         a Python class, run by the driver in sameview_driver/
 *   python-plain.ts   its plain runs
 *   python-host.ts    where its interpreters run, which can also be a web worker
 *   exec.ts           any program that speaks the line protocol of protocol.ts
 *   program.ts        blocking input and output for a child process
 */

/** See `Platform`. */
export function loadExternal(
  reference: string,
  directory: string,
  options: ExternalOptions,
): Algorithm {
  const command = commandOf(reference);
  if (command !== undefined) return loadProgram(command, directory, options);
  const host = processHost(directory, options);
  return loadPython(readReference(reference, directory), directory, options, host);
}
