import type { TracedMessage, TracedRound } from '../../refute/runtime/simulator/trace.js';

/**
 * Prepares a trace for display. A message or state that has a more readable text (`shown` or
 * `shownState`) gets that text, with its processes numbered from `first`. Any other text is the
 * user's, and is kept as it is.
 */
export function shownTrace(rounds: readonly TracedRound[], first = 0): readonly TracedRound[] {
  const renumbered = (text: string | undefined) =>
    text?.replace(/\bp(\d+)/g, (_, p) => `p${Number(p) + first}`);
  const messages = (all: readonly TracedMessage[]) =>
    all.map(({ message, shown, peers }) => ({ message: renumbered(shown) ?? message, peers }));
  return rounds.map(({ round, steps }) => ({
    round,
    steps: steps.map(({ sends, receives, state, shownState, ...rest }) => ({
      ...rest,
      sends: messages(sends),
      receives: messages(receives),
      state: renumbered(shownState) ?? state,
    })),
  }));
}
