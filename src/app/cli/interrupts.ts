import { Interrupted } from '../../commands/framework/host/context.js';

/** The signal numbers for Ctrl-C, a termination request and a closed terminal. */
const SIGNALS = { SIGINT: 2, SIGTERM: 15, SIGHUP: 1 } as const;

type Signal = keyof typeof SIGNALS;

/**
 * A second signal within this many milliseconds counts as a duplicate. npx, npm and `timeout`
 * forward signals that the whole process group has already received.
 */
const DUPLICATE_WINDOW_MS = 1000;

/**
 * Implements `Io.holdInterrupts`. While interrupts are held, a signal only aborts `abort`, so the
 * command can clean up. A second signal ends the process immediately.
 */
export function createInterruptHolder(abort: AbortController): () => () => Promise<void> {
  let holders = 0;
  const interrupt = (signal: Signal): void => {
    const { reason } = abort.signal;
    if (reason instanceof Interrupted && performance.now() - reason.time > DUPLICATE_WINDOW_MS)
      exitWithSignal(reason);
    abort.abort(new Interrupted(signal));
  };
  const signals = Object.keys(SIGNALS) as Signal[];
  return () => {
    if (holders++ === 0) for (const it of signals) process.on(it, interrupt);
    return async () => {
      // Otherwise a pending signal would be lost.
      await yieldToEventLoop();
      if (--holders === 0) for (const it of signals) process.off(it, interrupt);
    };
  };
}

/**
 * Re-raises the signal to end the process. An exit code alone would not stop a shell loop that
 * runs the program.
 */
export function exitWithSignal({ signal }: Interrupted): never {
  process.removeAllListeners(signal);
  try {
    process.kill(process.pid, signal);
  } catch {
    // Windows does not support every signal.
  }
  // PID 1 in a container ignores signals that it does not handle.
  process.exit(128 + SIGNALS[signal]);
}

/** Signals a child process and its group. Windows has no groups, so only the child gets it. */
export function killGroup(leader: number, signal: 'SIGTERM' | 'SIGKILL'): void {
  try {
    process.kill(process.platform === 'win32' ? leader : -leader, signal);
  } catch {
    // They have all ended.
  }
}

/** Lets pending events run, such as signals and closed pipes. */
export async function yieldToEventLoop(): Promise<void> {
  await new Promise((resolve) => setImmediate(resolve));
}
