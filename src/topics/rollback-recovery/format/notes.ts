import { count } from '../../../support/text/count.js';
import { quote } from '../../../support/text/json.js';

/** Names the spans that are no checkpoints because of their status, if there are any. */
export function failedSpanNotes(names: readonly string[]): readonly string[] {
  const spans = count(names.length, 'checkpoint span');
  return names.length > 0 ? [`skipped ${spans} with an error status: ${distinctTexts(names)}`] : [];
}

function distinctTexts(texts: readonly string[]): string {
  return listFirst([...new Set(texts.map((text) => quote(text.trim())))]);
}

/** A note with the number of checkpoint events and their distinct texts. */
export function checkpointNote(texts: readonly string[]): string {
  if (texts.length === 0) return 'no checkpoint events found';
  return `found ${count(texts.length, 'checkpoint event')}: ${distinctTexts(texts)}`;
}

/** Maximum number of lines or texts shown in a note; the rest are only counted. */
export const MAX_SHOWN = 3;

/** Lists the first few texts, and how many more there are. */
export function listFirst(texts: readonly string[], more = 0): string {
  const rest = Math.max(0, texts.length - MAX_SHOWN) + more;
  const first = texts.slice(0, MAX_SHOWN).join(', ');
  return rest === 0 ? first : `${first} and ${rest} more`;
}
