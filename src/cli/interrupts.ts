import { Interrupted } from '../commands/framework/context.js';

/** Ctrl-C, the request to end, and a terminal that was closed; with their numbers. */
const SIGNALS = { SIGINT: 2, SIGTERM: 15, SIGHUP: 1 } as const;

type Signal = keyof typeof SIGNALS;

/**
 * Milliseconds in which a second signal is the first one once more: npx, npm and "timeout" hand on
 * what the terminal or they themselves have sent to the whole group already.
 */
const ECHO = 1000;

/**
 * Gives `Io.holdInterrupts`: while it holds, a signal only aborts `abort`, so that the command can
 * tidy up. A second signal ends the process without waiting for that.
 */
export function interruptsOf(abort: AbortController): () => () => Promise<void> {
  let holders = 0;
  const interrupt = (signal: Signal): void => {
    const { reason } = abort.signal;
    if (reason instanceof Interrupted && performance.now() - reason.time > ECHO) endBy(reason);
    abort.abort(new Interrupted(signal));
  };
  const signals = Object.keys(SIGNALS) as Signal[];
  return () => {
    if (holders++ === 0) for (const it of signals) process.on(it, interrupt);
    return async () => {
      // A signal that has come, but was not noticed yet, would be lost.
      await yieldToEventLoop();
      if (--holders === 0) for (const it of signals) process.off(it, interrupt);
    };
  };
}

/**
 * Ends the process by the signal, as if it had not been held: an exit code alone would not end the
 * loop of a shell in which the program runs.
 */
export function endBy({ signal }: Interrupted): never {
  process.removeAllListeners(signal);
  try {
    process.kill(process.pid, signal);
  } catch {
    // Windows does not know every signal.
  }
  // The first process of a container does not end by a signal.
  process.exit(128 + SIGNALS[signal]);
}

/** Lets signals, closed pipes and whatever else is waiting be noticed. */
export async function yieldToEventLoop(): Promise<void> {
  await new Promise((resolve) => setImmediate(resolve));
}
