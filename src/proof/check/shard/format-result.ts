import { createHash } from 'node:crypto';
import { formatExecution } from '../../../model/notation/notation.js';
import { normalizeModel } from '../../../model/variant.js';
import { jsonDocument, sortedJson } from '../../../support/text/json.js';
import { formatShard, type ShardOutcome, type ShardResult } from './shard.js';

/**
 * Formats a shard's result file. Counts are strings, because JSON parsers may round large numbers.
 */
export function formatResult(result: ShardResult): string {
  const data = dataOf(result);
  return jsonDocument({ ...data, digest: digestOf(data) });
}

function dataOf({ tool, model, shard, generated, outcome }: ShardResult): object {
  return {
    format: 'sameview/shard',
    version: 1,
    tool,
    model: normalizeModel(model),
    shard: formatShard(shard),
    ...(generated && {
      generated: { strategy: generated.strategy, from: `${generated.from}`, to: `${generated.to}` },
    }),
    ...outcomeData(outcome),
  };
}

function outcomeData(outcome: ShardOutcome): object {
  const { kind: state } = outcome;
  if (outcome.kind === 'rejected')
    return { state, fault: { code: outcome.fault.code, message: outcome.fault.message } };
  return {
    state,
    links: `${outcome.links}`,
    start: formatExecution(outcome.start),
    end: formatExecution(outcome.end),
  };
}

/**
 * The digest of a result's data without its digest: SHA-256 of its canonical JSON (RFC 8785). It
 * detects accidental changes, not forgery.
 */
export function digestOf(data: object): string {
  // Sorting the keys is enough, because the only numbers in a result are small integers.
  return `sha256:${createHash('sha256').update(sortedJson(data)).digest('hex')}`;
}
