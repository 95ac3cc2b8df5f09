import { editDistance } from '../../../support/text/closest.js';
import { quote } from '../../../support/text/json.js';
import type { TraceHeader } from './event.js';
import { EVENT_FIELDS } from './paxos/shapes.js';
import { RAFT_FIELDS } from './raft/shapes.js';

/** The fields of an item in a promise's `accepted` list. */
const REPORT_KEYS = ['accepted.slot', 'accepted.ballot', 'accepted.value'];

/** Maximum number of unknown keys that are named. */
const MAX_NAMED = 10;

/** Returns a sentence for each key in the mapping's `fields` that no event of the protocol has. */
export function unknownFieldRemarks({ protocol, mapping }: TraceHeader): readonly string[] {
  const isRaft = protocol === 'raft';
  const eventKeys = Object.entries(isRaft ? RAFT_FIELDS : EVENT_FIELDS).flatMap(
    ([kind, { fields }]) =>
      Object.keys(fields)
        .filter((field) => field !== 'event')
        .flatMap((field) => [field, `${kind}.${field}`]),
  );
  const known = [...new Set([...eventKeys, ...(isRaft ? [] : REPORT_KEYS)])];

  const unknown = Object.keys(mapping?.fields ?? {}).filter((key) => !known.includes(key));
  return unknown.slice(0, MAX_NAMED).map((key) => {
    const [nearest = ''] = known.toSorted((a, b) => editDistance(key, a) - editDistance(key, b));
    return (
      `The unknown key ${quote(key)} in the mapping's "fields" is ignored. ` +
      `The nearest known key is ${quote(nearest)}.`
    );
  });
}
