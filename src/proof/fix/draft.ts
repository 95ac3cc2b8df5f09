import type { Model } from '../../kernel/model/model.js';
import { readableText } from '../../support/input/bytes.js';
import type { FixEdit, Position } from '../../support/input/diagnostic.js';
import type { CheckedSource, RejectedChain } from '../check/checked-chain.js';
import { type ChainFault, positionOf } from '../faults/faults.js';

/** A rejected text, and the one error in it that is to be fixed. */
export interface FaultyDraft {
  readonly checked: RejectedChain;
  readonly source: CheckedSource;
  readonly model: Model;
  readonly fault: ChainFault;
  readonly at: Position;
  readonly lines: readonly string[];
}

/** A possible fix, which has not been tried yet. */
export interface FixCandidate {
  readonly edits: readonly FixEdit[];
  /** Asks whether the author meant this. */
  readonly question: string;
  /** The number of links or statements that it adds. */
  readonly added?: number;
}

/** A longer text was not written by hand. */
export const MAX_DRAFT_LINES = 2000;
const MAX_LINE_LENGTH = 10_000;
const MAX_BYTES = 200_000;

/** Undefined if the text is too long to search, or has no valid model. */
export function draftOf(checked: RejectedChain, fault: ChainFault): FaultyDraft | undefined {
  const { source, model } = checked;
  const at = positionOf(fault);
  const lines = linesIn(source);
  return source && model && at && lines && { checked, source, model, fault, at, lines };
}

export function linesIn(
  source: Pick<CheckedSource, 'text'> | undefined,
): readonly string[] | undefined {
  if (source === undefined || source.text.length > MAX_BYTES) return undefined;
  const lines = readableText(source.text).split('\n');
  const isTooLong =
    lines.length > MAX_DRAFT_LINES || lines.some((it) => it.length > MAX_LINE_LENGTH);
  return isTooLong ? undefined : lines;
}

/** A line without its comment. */
export function codeIn(line = ''): string {
  return line.split(/[#%]|\/\//, 1)[0]!.trimEnd();
}

const MODEL_LINE = /^\W*(?:n|f|rounds|failures|values|first)\s*=\s*\w/;

/** The number of the model line, or 0 if there is none. */
export function modelLineOf(lines: readonly string[]): number {
  return lines.findIndex((it) => MODEL_LINE.test(codeIn(it))) + 1;
}

/** The numbers of the lines that have steps, definitions or clauses. */
export function bodyLines(lines: readonly string[]): readonly number[] {
  const header = modelLineOf(lines);
  return lines.flatMap((it, i) =>
    i >= header && /^(?!\W*sameview).*\S/.test(codeIn(it)) ? i + 1 : [],
  );
}

/** Replaces what a pattern has matched in a line. */
export function replacing(line: number, match: RegExpExecArray, text: string): FixEdit {
  return { line, column: match.index + 1, length: match[0].length, text };
}

/** The first line that names p_n although the processes count from p0. */
export function lineNamingPn(
  lines: readonly string[],
  { model, first }: RejectedChain,
): number | undefined {
  if (first !== 0 || model === undefined) return undefined;
  const name = new RegExp(String.raw`(?<![a-z])p(?:_?${model.n}\b|_n\b|_\{(?:${model.n}|n)\})`);
  return bodyLines(lines).find((it) => name.test(codeIn(lines[it - 1])));
}
