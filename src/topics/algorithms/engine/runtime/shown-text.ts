import { visible } from '../../../../support/text/escape.js';
import type { Names } from '../../../../support/text/names.js';
import { type Phrase, phraseText } from '../../algorithm/phrase.js';

/** Maximum number of characters in a state or message that an algorithm displays itself. */
export const MAX_TEXT_LENGTH = 4000;

/** The readable text of a state or message, on one line of limited length. */
export function shownText(shown: Phrase, names: Names): string {
  const whole = phraseText(shown, names);
  return visible(whole.length > MAX_TEXT_LENGTH ? `${whole.slice(0, MAX_TEXT_LENGTH)}…` : whole);
}
