import { type Invalid, invalid, type Position } from '../../../support/input/diagnostic.js';
import { quote } from '../../../support/text/json.js';

/**
 * Returns an error if a name has a replacement character or a NUL. A program may print anything
 * into its log, so invalid bytes are replaced, but that could make two different names equal.
 */
export function damagedName(names: readonly string[], at: () => Position): Invalid | undefined {
  const damaged = names.find((name) => /[\0\ufffd]/.test(name));
  if (damaged === undefined) return undefined;
  const message = `the name ${quote(damaged)} has an unreadable character`;
  return invalid('format.encoding', at(), message, 'save the file as UTF-8');
}
