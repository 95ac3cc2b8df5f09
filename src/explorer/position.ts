import { abbreviated } from '../support/text/count.js';

/** Positions from `first` to `last`: links of a chain, or steps of a run. */
export interface PositionRange {
  readonly first: bigint;
  readonly last: bigint;
}

/** A position that is worth jumping to, with its name. */
export interface Milestone {
  readonly index: bigint;
  readonly name: string;
}

/** The position, or the nearest one in the range. */
export function clamp(position: bigint, { first, last }: PositionRange): bigint {
  return position < first ? first : position > last ? last : position;
}

/** How much of the range (0 to 1) lies before a position. */
export function shareBefore(position: bigint, range: PositionRange): number {
  const { first, last } = range;
  if (last === first) return 0;
  return Number(((clamp(position, range) - first) * 1_000_000n) / (last - first)) / 1_000_000;
}

/** Parses a position typed by the user: a number, a milestone name or a percentage. */
export function parsePosition(
  text: string,
  range: PositionRange,
  milestones: readonly Milestone[],
): bigint | undefined {
  const typed = text.trim().replace(/^[aα]\^?(?=\d+$)/iu, 'α^');
  const milestone = milestones.find(({ name }) => name === typed);
  return milestone?.index ?? parsePercent(typed, range) ?? parseNumber(typed, range);
}

/** Uses exact arithmetic, because ranges can exceed floating-point precision. */
function parsePercent(text: string, range: PositionRange): bigint | undefined {
  const [, whole, decimals = ''] = /^(\d{1,3})(?:\.(\d{1,30}))? ?%$/.exec(text) ?? [];
  if (whole === undefined || Number(whole) > 100) return undefined;
  const { first, last } = range;
  const scale = 10n ** BigInt(decimals.length + 2);
  return clamp(first + ((last - first) * BigInt(whole + decimals)) / scale, range);
}

function parseNumber(text: string, { first, last }: PositionRange): bigint | undefined {
  const digits = text.replace(/[ ,_']/g, '');
  if (!/^\d{1,2000}$/.test(digits)) return undefined;
  const position = BigInt(digits);
  return position < first || position > last ? undefined : position;
}

/**
 * Formats an execution or link number. A very long number keeps its first and last digits, because
 * the last digits distinguish it from its neighbours.
 */
export function positionText(position: bigint): string {
  const digits = String(position);
  return digits.length > 30 ? `${digits.slice(0, 6)}…${digits.slice(-6)}` : abbreviated(position);
}
