import { type Invalid, invalid } from '../../../support/input/diagnostic.js';
import { editDistance } from '../../../support/text/closest.js';
import { quote } from '../../../support/text/json.js';
import { replicationCode } from '../codes.js';
import type { TraceHeader } from './event.js';
import type { EventShapes } from './fields.js';
import { EVENT_FIELDS } from './paxos/shapes.js';
import { RAFT_FIELDS } from './raft/shapes.js';
import { fault, type TraceFault } from './rule.js';

/** The fields of an item in a promise's `accepted` list. */
const REPORT_KEYS = ['accepted.slot', 'accepted.ballot', 'accepted.value'];

/** Rejects a key in the mapping's `fields` that no event of the protocol has. */
export function unknownFieldFault(header: TraceHeader): TraceFault | undefined {
  const eventKeys = Object.entries(shapesOf(header)).flatMap(([kind, { fields }]) =>
    Object.keys(fields)
      .filter((field) => field !== 'event')
      .flatMap((field) => [field, `${kind}.${field}`]),
  );
  const known = [...eventKeys, ...(header.protocol === 'raft' ? [] : REPORT_KEYS)];
  const key = Object.keys(header.mapping?.fields ?? {}).find((key) => !known.includes(key));
  if (key === undefined) return undefined;

  const [nearest = ''] = known.toSorted((a, b) => editDistance(key, a) - editDistance(key, b));
  const message = `unknown key ${quote(key)}; the nearest known key is ${quote(nearest)}`;
  return fault('trace.mapping', ['mapping', 'fields', key], message);
}

/**
 * Notices a mapped `value` that the log never has. Commands are optional in some events, so a
 * misspelt source would otherwise keep them from being compared.
 */
export class MappedValues {
  /** The key in the mapping that gives the value of each kind of event. */
  readonly #keyOfKind = new Map<string, string>();
  /** For each key, the first line that should have had a value, until some line has one. */
  readonly #firstMisses = new Map<string, number | 'found'>();
  readonly #sources: Readonly<Record<string, string>>;

  constructor(header: TraceHeader) {
    this.#sources = header.mapping?.fields ?? {};
    for (const [kind, { fields }] of Object.entries(shapesOf(header))) {
      const key = [`${kind}.value`, 'value'].find((key) => key in this.#sources);
      if (key && 'value' in fields) this.#keyOfKind.set(kind, key);
    }
  }

  observe(event: { readonly event?: string }, line: number): void {
    const key = this.#keyOfKind.get(event.event ?? '');
    if (key === undefined) return;
    if ('value' in event) this.#firstMisses.set(key, 'found');
    else if (!this.#firstMisses.has(key)) this.#firstMisses.set(key, line);
  }

  /** The error for the whole log, once it has been read. */
  error(): Invalid | undefined {
    for (const [key, line] of this.#firstMisses) {
      if (line === 'found') continue;
      return invalid(
        replicationCode('trace.mapping'),
        { line, column: 1 },
        `the mapping reads ${quote(key)} from ${quote(this.#sources[key])}, which no event has`,
        `correct it in "mapping.fields", or remove ${quote(key)} if the log has no commands`,
      );
    }
    return undefined;
  }
}

function shapesOf({ protocol }: TraceHeader): EventShapes {
  return protocol === 'raft' ? RAFT_FIELDS : EVENT_FIELDS;
}
