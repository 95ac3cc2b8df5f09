import type { Crash, Execution } from '../../kernel/model/execution.js';

/**
 * Rewrites an execution so that no two processes crash in the same round, where possible. Other
 * processes cannot distinguish a round-k crash that reaches no process from a round-(k−1) crash
 * that reaches every process. In the textbook chain the rewrite is always possible: when a process
 * is silenced in round k or later, the other faulty processes failed in earlier rounds, except at
 * most one that failed in round k and no longer sends.
 */
export function onePerRound(execution: Execution): Execution {
  const { inputs, crashes } = execution;
  const latest = crashes.reduce((round, crash) => Math.max(round, crash.round), 0);
  let moved = crashes;
  for (let round = latest; round > 1; round--) {
    const here = moved.filter((crash) => crash.round === round);
    if (here.length < 2) continue;
    const staying = here.find(({ reaches }) => reaches.length > 0) ?? here.at(-1);
    const earlier = (crash: Crash): Crash => ({
      ...crash,
      round: round - 1,
      reaches: [...inputs.keys()].filter((q) => q !== crash.process),
    });
    moved = moved.map((crash) =>
      crash.round === round && crash !== staying && crash.reaches.length === 0
        ? earlier(crash)
        : crash,
    );
  }
  return moved === crashes ? execution : { ...execution, crashes: moved };
}
