import type { FixEdit } from '../../support/input/diagnostic.js';
import { replacing } from '../fix/draft.js';
import type { DraftSpan, DraftTerm, DraftToken } from '../fix/draft-terms.js';

/** A crash such as `p0@1-p2,p3`, as its author has typed it. */
export interface WrittenCrash {
  readonly span: DraftSpan;
  readonly process: DraftToken;
  readonly round: DraftToken;
  /** The `:` or `-` before the list. */
  readonly sign: DraftToken | undefined;
  /** The text of the list. */
  readonly listed: string;
}

/** The crashes of a term that is on one line. It does not have those that come with a name. */
export function writtenCrashes({ body, tokens }: DraftTerm): readonly WrittenCrash[] {
  if (tokens.some(({ line }) => line !== body.line)) return [];
  const typed = (from: number, to: number): string =>
    body.typed.slice(from - body.from, to - body.from);
  const startOf = (process: DraftToken): number =>
    body.from + typed(body.from, process.from).search(/\S*$/);
  const starts = [...tokens.keys()].filter(
    (i) => tokens[i]!.kind === 'process' && tokens[i + 1]?.kind === 'round',
  );

  return starts.flatMap((start, k) => {
    const [process, round, sign] = tokens.slice(start, starts[k + 1]);
    if (!typed(process!.to, round!.from).includes('@')) return [];
    const next = tokens[starts[k + 1] ?? tokens.length];
    const from = startOf(process!);
    const text = typed(from, next ? startOf(next) : body.to).trimEnd();
    const span = { line: body.line, from, to: from + text.length, typed: text };
    const listed = sign ? typed(sign.to, span.to).trim() : '';
    return { span, process: process!, round: round!, sign, listed };
  });
}

/** Removes a crash with the space before it. */
export function removingCrash({ span }: WrittenCrash): FixEdit {
  return replacing({ ...span, from: span.from - 1 }, '');
}
