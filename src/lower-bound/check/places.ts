import type { Execution } from '../../kernel/model/execution.js';
import type { Definitions } from '../../model/notation/definitions.js';
import { executionOf } from '../../model/notation/instantiate.js';
import { PatternFault, parsePattern } from '../../model/notation/parse-pattern.js';
import { type ExecutionPattern, formatPattern } from '../../model/notation/pattern.js';
import { isSame } from '../../model/notation/same-execution.js';

/** An execution of a chain: its index, counted from 0, or else a name or a label as typed. */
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
  const pattern = patternIn(text);
  return pattern?.start.kind === 'name' && !definitions.has(pattern.start) ? undefined : pattern;
}

function patternIn(text: string): ExecutionPattern | undefined {
  const pattern = parsePattern(text.replaceAll('$', '').trim());
  return pattern instanceof PatternFault ? undefined : pattern;
}

/** `F3`, `F_3` and `$F_{3}$` are the same label. */
function comparable(label: string): string {
  const pattern = patternIn(label);
  return pattern ? formatPattern(pattern) : label.trim();
}
