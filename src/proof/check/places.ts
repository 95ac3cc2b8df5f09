import type { Execution } from '../../kernel/model/execution.js';
import type { Definitions } from '../../model/notation/definitions.js';
import { executionOf } from '../../model/notation/instantiate.js';
import { asPattern, parseTyped } from '../../model/notation/parse.js';
import { type ExecutionPattern, formatPattern } from '../../model/notation/pattern.js';
import { isSame } from '../../model/notation/same-execution.js';
import { Reading } from '../../support/input/reading.js';
import { parseLeniently } from '../read/execution.js';

/** An execution of a chain: its index, counted from 0, or else itself or its label as typed. */
export type ChainPlace = bigint | string;

/** An execution with its index and its label. */
interface PlacedStep {
  readonly index: number | bigint;
  readonly execution: Execution;
  readonly label: string | undefined;
}

/** A test for the execution at a place. A name that has a meaning takes precedence over labels. */
export function isAt(place: ChainPlace, definitions: Definitions): (step: PlacedStep) => boolean {
  if (typeof place === 'bigint') return ({ index }) => BigInt(index) === place;
  const pattern = knownPattern(place, definitions);
  const wanted = pattern?.variables.length === 0 && executionOf(pattern, {}, definitions);
  if (wanted) return ({ execution }) => isSame(execution, wanted, definitions.model.rounds);
  const text = comparable(place);
  return ({ label }) => label !== undefined && comparable(label) === text;
}

/** The pattern that a text is, if its name has a meaning. */
export function knownPattern(text: string, definitions: Definitions): ExecutionPattern | undefined {
  const { model, first } = definitions;
  const { line, syntax } = parseLeniently(text, { model, reading: new Reading(false, first) });
  if (syntax.kind === 'invalid') return undefined;
  const pattern = asPattern(syntax, line.text.trim(), 0);
  return pattern.start.kind === 'name' && !definitions.has(pattern.start) ? undefined : pattern;
}

/** `F3`, `F_3` and `$F_{3}$` are the same label. */
function comparable(label: string): string {
  const parsed = parseTyped(label.replaceAll('$', '').trim());
  return parsed.kind === 'pattern' ? formatPattern(parsed.pattern) : label.trim();
}
