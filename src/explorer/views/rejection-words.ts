import { capitalize } from '../../support/text/capitalize.js';
import type { PageRejection } from '../subject/subject.js';

/* The parts of a diagnostic as sentences. */

/** That the file is rejected, and where. */
export function rejectionSentence({ at, summary }: PageRejection): string {
  const place = at === undefined ? '' : ` at line ${at.line}`;
  return summary === undefined ? `Rejected${place}.` : `Rejected${place}: ${summary}.`;
}

/** Capitalises the first word, unless it is the name of a process or an execution. */
export function reasonSentence(reason: string): string {
  return withFullStop(reason).replace(/^[a-z]+ /, capitalize);
}

export function hintSentence(hint: string | undefined): string | undefined {
  return hint === undefined ? undefined : `Hint: ${withFullStop(hint)}`;
}

function withFullStop(text: string): string {
  return text.replace(/(?<![.?])$/, '.');
}
