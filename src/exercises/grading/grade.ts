import { type Diagnostic, diagnosticOf } from '../../input/diagnostic.js';
import type { Hints } from '../../lower-bound/chain/explain-fault.js';
import { shareOf } from '../points.js';
import type { FeedbackHints, Part } from './assignment.js';

/** What came of judging one answer. */
export interface Marking {
  /** `open`: a person has to look at it. */
  readonly status: 'right' | 'wrong' | 'open';
  readonly faults: (hints: Hints) => readonly Diagnostic[];
  /** The kinds of its mistakes, where the codes of its faults say too little. */
  readonly mistakes?: readonly string[];
  /** How many of its links or lines are right. */
  readonly tally?: {
    readonly unit: 'links' | 'lines';
    readonly right: number;
    readonly of: number;
  };
  /** What a wrong answer earns where parts count, from 0 to 1. */
  readonly share?: number;
  /** The conclusion of a right chain, sentence by sentence. */
  readonly proven?: readonly string[];
  /** The same text for answers that say the same. Left out where nothing was filled in. */
  readonly content?: string | undefined;
}

/** What came of one part for one student; without a part, of a file that fits none. */
export interface Grade extends Marking {
  readonly part: Part | undefined;
  /** The path of the file; undefined if there is none, or several. */
  readonly file?: string | undefined;
  /** Which file counts, and what was read as something else. */
  readonly notes?: readonly string[];
  /** True if there were several files. The first note says which one counts. */
  readonly isChosen?: boolean;
  /** The points that a person has set. */
  readonly override?: number | undefined;
}

/** An answer with one fault that has no place. */
export function marked(
  status: Marking['status'],
  code: Diagnostic['code'],
  message: string,
  hint?: string,
): Marking {
  return { status, faults: () => [diagnosticOf(code, undefined, message, hint)] };
}

/** The points that count; undefined while a person has to look. */
export function pointsOf(grade: Grade): number | undefined {
  return grade.override ?? computedPoints(grade);
}

export function computedPoints({ part, status, share = 0 }: Grade): number | undefined {
  if (part === undefined) return 0;
  if (status === 'open') return undefined;
  return shareOf(part.points, status === 'right' ? 1 : part.isPartial ? share : 0);
}

export function hasFault({ faults }: Marking, ...codes: readonly Diagnostic['code'][]): boolean {
  return faults('few').some((it) => codes.includes(it.code));
}

/** What is wrong, for the student, who is to find the rest. */
export function diagnosticsFor({ faults }: Grade, hints: FeedbackHints): readonly Diagnostic[] {
  const all = faults(hints === 'all' ? 'all' : 'few');
  const isSecret = ({ code }: Diagnostic) => code.startsWith('link.') || code === 'answer.wrong';
  const code = all.find(isSecret)?.code;
  if (hints !== 'none' || code === undefined) return all;
  const message =
    code === 'answer.wrong'
      ? 'there is a line that is not right'
      : 'there is a link that does not hold';
  return [...all.filter((it) => !isSecret(it)), diagnosticOf(code, undefined, message)];
}
