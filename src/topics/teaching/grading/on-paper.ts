/*
 * The oldest worksheets (edition 1) had no forms for short answers, which stayed on paper, and
 * required no minimum number of links. Only their chains are graded.
 */

import { list } from '../../../support/text/list.js';
import type { Assignment } from './assignment.js';
import type { Grade } from './grade.js';
import type { Gradebook } from './gradebook.js';

/** The assignment without its short answers. */
export function onlyChains(assignment: Assignment): Assignment {
  const parts = assignment.parts.filter((part) => part.kind !== 'form');
  const others = assignment.parts.filter((part) => part.kind === 'form').map((part) => part.name);
  const warning =
    `Not graded: ${list(others)}. No answer forms were submitted, so short answers are ` +
    `assumed to be on paper. Use --edition 2 to grade them.`;
  return { ...assignment, parts, variants: [parts], warnings: others.length > 0 ? [warning] : [] };
}

/** Marks an assignment that may be such a worksheet. Only the submissions can tell. */
export function possiblyOnPaper(assignment: Assignment): Assignment {
  const parts = assignment.parts.map((part) =>
    part.kind === 'chain' && part.requirements.links !== undefined
      ? { ...part, mayLackMinimum: true }
      : part,
  );
  return { ...assignment, parts, variants: [parts], mayBeOnPaper: true };
}

/** Whether a graded class turns out to have had such a worksheet: nobody submitted a form. */
export function wasOnPaper({ assignment, students }: Gradebook): boolean {
  const { parts, mayBeOnPaper = false } = assignment;
  const isForm = (grade: Grade): boolean => grade.tally?.unit === 'lines';
  const isMixed =
    parts.some((part) => part.kind === 'chain') && parts.some((part) => part.kind === 'form');
  return mayBeOnPaper && isMixed && !students.some(({ grades }) => grades.some(isForm));
}
