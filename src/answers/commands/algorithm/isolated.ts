import type { Limits } from '../../../lower-bound/refute/limits.js';
import { sourceOf } from '../../../lower-bound/refute/reference.js';
import type { Context } from '../../context.js';
import { ALGORITHMS, type LimitOptions } from '../../options/algorithm.js';
import { Supervisor } from '../../perform.js';
import { UserOutputSanitizer } from '../../user-output-sanitizer.js';

/**
 * Runs user code within limits. Standard output is for the result, so what the code prints goes to
 * standard error. `total` is how many executions it runs, where that is known.
 */
export async function performIsolated<T>(
  context: Context,
  algorithm: string,
  { timeout, memory }: LimitOptions,
  run: (limits: Limits) => Promise<T>,
  total?: number,
): Promise<T> {
  const { files } = context;
  if (!ALGORITHMS.includes(algorithm))
    await files.assertRunnable(algorithm, sourceOf(algorithm, files.directory));
  const supervisor = new Supervisor(context, {
    doing: 'tried',
    unit: 'executions',
    ...(total === undefined ? {} : { total }),
  });
  const printed = new UserOutputSanitizer((text) => void context.note(text));
  // At Ctrl-C the command reports how far it came. This thread is idle, so it gets every signal.
  const release = context.holdInterrupts();
  try {
    return await run({
      timeout: timeout * 1000,
      memory,
      signal: context.signal,
      log: (text) => printed.add(text),
      progress: (begun) => void supervisor.look(begun[begun.unit], begun.unit),
    });
  } finally {
    printed.end();
    await supervisor.end();
    await release();
  }
}
