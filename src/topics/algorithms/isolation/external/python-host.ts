import type { AlgorithmFault } from '../../algorithm/fault.js';

/** Where Python runs: in child processes (`python-process.ts`) or in a web worker. */
export interface PythonHost {
  /** Whether an interpreter would find a file at this absolute path. */
  isFile(path: string): boolean;
  /**
   * Starts a new interpreter with this `PYTHONHASHSEED`.
   * @param onOutput receives any output that bypasses `sys.stdout` and `sys.stderr`
   * @throws AlgorithmFaultError
   */
  start(hashSeed: number, onOutput: (text: string) => void): PythonInterpreter;
  /** Shows the algorithm's output to the user. */
  print(text: string): void;
}

/**
 * An interpreter that runs the driver (`sameview_driver/`), and enforces the time limit of each
 * call.
 */
export interface PythonInterpreter {
  /**
   * Sends a request as JSON (see `dispatch.py`). Returns the reply, or the reason why none came.
   * @param onCall is told which call of a batch has begun. It may miss any but the last
   */
  exchange(request: string, onCall?: (number: number) => void): string | AlgorithmFault;
  stop(): void;
}
