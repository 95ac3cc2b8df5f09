import { visible } from '../../support/text/escape.js';
import { list } from '../../support/text/list.js';

/** Maximum number of names in a hint. */
export const MAX_KNOWN_NAMES = 5;

/** Whether a label is a name, and not a remark such as "lose p0→p3 in round 2". */
export function isName(label: string | undefined): label is string {
  return label !== undefined && /^\S{1,30}$/.test(label);
}

/** Lists the first few distinct names, for the hint about an unknown one. */
export function someNames(names: readonly string[]): string {
  return list([...new Set(names)].slice(0, MAX_KNOWN_NAMES).map((name) => visible(name)));
}
