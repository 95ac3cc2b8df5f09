import { groupBy } from '../../../../support/collections/groups.js';

/*
 * Older tracers keep only the low 64 bits of a 128-bit trace id, so one trace can appear under two
 * ids. Comparing only the low bits would merge traces that differ in the high bits. Instead, a
 * short id is matched to a full id when exactly one fits.
 */

/** Maps the index of each truncated span id, as `spanId` writes it, to that of its full form. */
export function fullIds(count: number, idAt: (index: number) => string): Map<number, number> {
  const indices = Array.from({ length: count }, (_, index) => index);
  const keyOf = (index: number): string => lowBits(idAt(index));
  const truncated = indices.filter((index) => isShort(idAt(index)));
  // Nearly every export uses only full ids, or only 64-bit ids.
  if (truncated.length === 0 || indices.every((index) => idAt(index).indexOf(' ') === 16))
    return new Map();
  const short = groupBy(truncated, keyOf);
  const full = groupBy(
    indices.filter((index) => !isShort(idAt(index))),
    keyOf,
  );
  const matches = new Map<number, number>();
  for (const [key, spellings] of short) {
    const candidates = full.get(key) ?? [];
    const [target] = candidates.length === 1 ? candidates : spellings;
    for (const index of spellings) if (index !== target) matches.set(index, target!);
  }
  return matches;
}

const ZEROS = '0'.repeat(16);

/** Exporters pad a 64-bit id to 32 digits, leave it at 16, or drop its leading zeros. */
function isShort(id: string): boolean {
  const length = id.indexOf(' ');
  return length <= 16 || (length === 32 && id.startsWith(ZEROS));
}

function lowBits(id: string): string {
  const length = id.indexOf(' ');
  return length < 16 ? ZEROS.slice(length) + id : id.slice(length - 16);
}
