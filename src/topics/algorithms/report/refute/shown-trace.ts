import type { Names } from '../../../../support/text/names.js';
import type { Phrase } from '../../algorithm/phrase.js';
import { shownText } from '../../engine/runtime/shown-text.js';
import type { TracedMessage, TracedRound } from '../../engine/runtime/simulator/trace.js';

/**
 * Prepares a trace for display. A message or state that has a more readable text (`shown` or
 * `shownState`) gets that text, with these names for its processes. A decided value gets its name.
 * Any other text is the user's, and is kept as it is.
 */
export function shownTrace(rounds: readonly TracedRound[], names: Names): readonly TracedRound[] {
  const named = (text: Phrase | undefined) =>
    text === undefined ? undefined : shownText(text, names);
  const messages = (all: readonly TracedMessage[]) =>
    all.map((it) => ({
      message: named(it.shownPhrase) ?? it.shown ?? it.message,
      peers: it.peers,
    }));
  return rounds.map(({ round, steps }) => ({
    round,
    steps: steps.map(({ sends, receives, state, shownState, statePhrase, decides, ...rest }) => ({
      ...rest,
      sends: messages(sends),
      receives: messages(receives),
      state: named(statePhrase) ?? shownState ?? state,
      decides: names.values?.find((_, value) => String(value) === decides) ?? decides,
    })),
  }));
}
