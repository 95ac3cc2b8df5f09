import { count } from '../../../support/text/count.js';
import { quote } from '../../../support/text/json.js';

/** The word "checkpoint" or "checkpointed", but not "checkpointer" or "checkpoint-interval". */
export const CHECKPOINT = /(?<![\w-])checkpoint(?:ed)?(?!\w|-[a-z])/i;

const FAILURE = /\b(?:fail(?:s|ed|ure)?|abort(?:s|ed|ing)?|skip(?:s|ped|ping)?|cancell?ed)\b/i;
const ERROR = /(?<!\b(?:no|without|0) )\berror\b|\btimed out\b/i;
const START = /\b(?:start(?:s|ed|ing)?|beg[iau]n(?:s|ning)?)\b/i;
const SUCCESS = /\b(?:saved|completed?|finished|done|succeeded|written|taken)\b/i;

const NO_SUCCESS = new RegExp(`\\bnot (?:be |been |yet )?${SUCCESS.source}`, 'i');

/** Whether the text of a checkpoint says that it only started, or that it did not take place. */
export function saysUnsaved(text: string): boolean {
  const hasFailed = [FAILURE, ERROR, NO_SUCCESS].some((words) => words.test(text));
  return hasFailed || (START.test(text) && !SUCCESS.test(text));
}

/** Names the events that are not taken for checkpoints because of their texts, if there are any. */
export function unsavedNotes(texts: readonly string[]): readonly string[] {
  if (texts.length === 0) return [];
  return [
    `skipped ${count(texts.length, 'checkpoint event')} that may not have saved anything: ` +
      `${distinctTexts(texts)}; to choose the checkpoints yourself, use --checkpoint-event`,
  ];
}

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
