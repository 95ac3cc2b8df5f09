import { type Invalid, invalid } from '../../input/diagnostic.js';
import { quote } from '../../words/quote.js';
import type { TraceHeader } from './event.js';
import type { LogRecord } from './record.js';

/** Names of events that only one protocol has, each with the fields that leave no doubt. */
type Signs = readonly { readonly name: RegExp; readonly fields: readonly RegExp[] }[];

const OF_PAXOS: Signs = [
  { name: /^(?:prepared?|promised?|proposed?|accept(?:ed)?|chosen)$/i, fields: [/^ballot$/i] },
];

const VOTE: Signs = [{ name: /vot|grant/i, fields: [/term$/i, /^(?:candidate|voted_?for|for$)/i] }];

const OF_RAFT: Signs = [
  ...VOTE,
  { name: /^lead$/, fields: [/^server$/, /^term$/] },
  { name: /^append$/, fields: [/^index$/, /^term$/] },
];

/**
 * Refuses a line in the words of the other protocol. Read as a promise, or passed over, the second
 * vote of a term would break no rule. `isEvent`: the mapping takes the line for an event.
 */
export function ofOtherProtocol(
  { protocol }: TraceHeader,
  { value, line, column }: LogRecord,
  name: string,
  isEvent: boolean,
): Invalid | undefined {
  if (protocol === 'multi-paxos' && isEvent) return undefined;
  const signs = protocol === 'raft' ? OF_PAXOS : isEvent ? VOTE : OF_RAFT;
  const sign = signs.find((it) => it.name.test(name));
  const keys = sign ? keysOf(value, 2) : [];
  if (!sign?.fields.every((field) => keys.some((key) => field.test(key)))) return undefined;
  const [other, own] = protocol === 'raft' ? ['Multi-Paxos', 'Raft'] : ['Raft', 'Multi-Paxos'];
  const ifMapped = isEvent ? ', or "protocol":"multi-paxos" if only the words are of Raft' : '';
  return invalid(
    'trace.protocol',
    { line, column },
    `${quote(name)} is an event of ${other} here, but the header is for ${own}`,
    protocol === 'raft'
      ? 'delete "protocol":"raft" from the header'
      : `write "protocol":"raft" in the header${ifMapped}`,
  );
}

function keysOf(value: unknown, levels: number): readonly string[] {
  if (levels === 0 || value === null) return [];
  if (typeof value === 'string') return value.match(/\b\w+(?="?[=:])/g) ?? [];
  return Object.entries(value as object).flatMap(([key, it]) =>
    it === undefined ? [] : [key, ...(COMMAND.test(key) ? [] : keysOf(it, levels - 1))],
  );
}

/** A command may have any words. */
const COMMAND = /^(?:value|command|cmd|op)$/i;
