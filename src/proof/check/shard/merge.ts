import type { Accepted, Claim } from '../../../kernel/chain/verdict.js';
import { isUnanimous } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { allPropose } from '../../../model/failures/omissions.js';
import type { Explanation } from '../../../model/notation/explain-execution.js';
import { briefExecution, formatExecution } from '../../../model/notation/notation.js';
import { notProvable } from '../../../similarity/generate/provable.js';
import type { Code } from '../../../support/input/codes.js';
import { type Diagnostic, diagnosticOf } from '../../../support/input/diagnostic.js';
import { explainClaimFault } from '../../faults/explain-rejection.js';
import type { Lack } from '../../faults/faults.js';
import { areOppositeEnds, mayProveBackwards } from '../../requirements/backwards-proof.js';
import { claimOf } from '../../requirements/requirements.js';
import { type FiledShard, findInconsistentShard } from './inconsistent-shard.js';
import {
  formatRanges,
  formatShard,
  type Origin,
  type Range,
  rangesWithout,
  type Similar,
} from './shard.js';

/** The verdict on a chain whose length may exceed a safe integer. */
export interface AcceptedLong extends Omit<Accepted, 'links'> {
  readonly links: bigint;
}

/** What all shards prove together. The `results` were trusted, and no link was rechecked. */
export interface Merged extends AcceptedLong {
  readonly results: number;
}

/**
 * The result of merging. `invalid`: the results do not come from one split of one chain.
 * `rejected`: they do, but the chain is invalid or does not prove the claim.
 */
export type MergeResult = Merged | Unmerged | Incomplete;

type Unmerged = Problem &
  (
    | { readonly kind: 'invalid' }
    | {
        readonly kind: 'rejected';
        readonly model: Model;
        /** Set if nothing in the chain is known to be false, and it only lacks this. */
        readonly lack?: Lack;
      }
  );

/**
 * The `missing` shards must be checked or completed first. `like` is a result for the same chain.
 */
export interface Incomplete extends Problem {
  readonly kind: 'incomplete';
  readonly missing: readonly Range[];
  readonly like: Origin;
}

/** An error, and the file that contains it, if any. */
interface Problem {
  readonly file: string | undefined;
  readonly diagnostic: Diagnostic;
}

/**
 * Merges the results for shards (separately checked parts of a chain) into a verdict on the whole
 * chain. This is sound if every result is true and every shard ends where the next one starts,
 * because valid chains with a common end form a valid chain. Since a result can be forged,
 * everything that can be checked without the links is checked too: shard numbers and origins, the
 * ends of generated shards, and whether the bound can hold at all.
 */
export function merge(shards: readonly FiledShard[], claim?: Claim): MergeResult {
  const sorted = shards.toSorted((a, b) => Number(a.result.shard.index - b.result.shard.index));
  const [first] = sorted;
  if (first === undefined) return { kind: 'invalid', file: undefined, diagnostic: NO_RESULTS };
  const inconsistent = findInconsistentShard(sorted);
  if (inconsistent) return { kind: 'invalid', ...inconsistent };
  return (
    findRejected(sorted) ??
    findGap(sorted) ??
    findUnfinished(sorted) ??
    finalVerdict(first.result.model, sorted, claim)
  );
}

const NO_RESULTS: Diagnostic = {
  code: 'merge.empty',
  at: undefined,
  message: 'no shard results found',
};

/** A shard is saved with a gap only if the rest of it is valid, so any other fault comes first. */
function findRejected(sorted: readonly FiledShard[]): MergeResult | undefined {
  let firstGap: MergeResult | undefined;
  for (const filed of sorted) {
    const { outcome, shard } = filed.result;
    if (outcome.kind !== 'rejected') continue;
    const { code, message: reason } = outcome.fault;
    if (code !== 'claim.gap') {
      const message = `shard ${formatShard(shard)} was rejected: ${code}: ${reason}`;
      return rejectedAt(filed, 'fault', 'merge.rejected', { message });
    }
    const message = `shard ${formatShard(shard)} has a gap: ${reason}`;
    firstGap ??= rejectedAt(filed, 'fault', code, { message });
  }
  return firstGap;
}

/** The codes that say what a chain lacks, and not that something in it is false. */
const LACKS: Partial<Record<Code, Lack>> = {
  'claim.gap': 'gap',
  'merge.gap': 'gap',
  'claim.start': 'ends',
  'claim.end': 'ends',
};

function rejectedAt(
  { file, at, result: { model } }: FiledShard,
  field: string,
  code: Code,
  explanation: Explanation,
): MergeResult {
  const diagnostic = { code, at: at(field), ...explanation };
  const lack = LACKS[code];
  return { kind: 'rejected', file, diagnostic, model, ...(lack && { lack }) };
}

/** Finds a shard that does not start where the previous one ends. */
function findGap(sorted: readonly FiledShard[]): MergeResult | undefined {
  for (const [i, filed] of sorted.entries()) {
    const { result } = filed;
    const before = sorted[i - 1];
    if (before === undefined || before.result.shard.index + 1n !== result.shard.index) continue;
    const [ended, following] = [before.result.outcome, result.outcome];
    if (
      ended.kind !== 'complete' ||
      following.kind === 'rejected' ||
      formatExecution(ended.end) === formatExecution(following.start)
    )
      continue;
    const message =
      `shard ${formatShard(result.shard)} begins with ` +
      `${briefExecution(following.start)}, but the ` +
      `previous shard (${before.file}) ends with ${briefExecution(ended.end)}`;
    const hint = 'start each shard with the last execution of the previous shard';
    return rejectedAt(filed, 'start', 'merge.gap', { message, hint });
  }
  return undefined;
}

/** Finds the shards whose results are missing or partial. */
function findUnfinished(sorted: readonly FiledShard[]): MergeResult | undefined {
  const like = sorted[0]!.result;
  const { of } = like.shard;
  const indices = (shards: readonly FiledShard[]): bigint[] =>
    shards.map(({ result }) => result.shard.index);
  const partial = sorted.filter(({ result }) => result.outcome.kind === 'partial');
  const withoutResult = rangesWithout(indices(sorted), of);
  const missing = rangesWithout(
    indices(sorted.filter(({ result }) => result.outcome.kind !== 'partial')),
    of,
  );
  const [firstPartial] = partial;
  if (withoutResult.length > 0) {
    const also = firstPartial === undefined ? '' : `; ${partial.length} more only partly checked`;
    const message = `no result for shard ${formatRanges(withoutResult, 20)} of ${of}${also}`;
    const diagnostic = diagnosticOf('merge.missing', undefined, message);
    return { kind: 'incomplete', file: undefined, diagnostic, missing, like };
  }
  if (firstPartial === undefined) return undefined;
  const others = partial.length > 1 ? `, and so are ${partial.length - 1} more` : '';
  const message = `shard ${formatShard(firstPartial.result.shard)} is only partly checked${others}`;
  const diagnostic = diagnosticOf('merge.partial', firstPartial.at('state'), message);
  return { kind: 'incomplete', file: firstPartial.file, diagnostic, missing, like };
}

/**
 * The verdict on a full set of complete, adjoining shards. The chain proves the claim `bound` if
 * validity forces different decisions at its ends. Otherwise it proves only `similar`: that the
 * ends are connected. `claim` is the one that the caller requires, if any.
 */
function finalVerdict(
  model: Model,
  sorted: readonly FiledShard[],
  claim: Claim | undefined,
): MergeResult {
  const first = sorted[0]!;
  const last = sorted.at(-1)!;
  const outcomes = sorted.map(({ result }) => result.outcome as Similar);
  const [{ start }, { end }] = [outcomes[0]!, outcomes.at(-1)!];
  const mayBeBackwards = mayProveBackwards(model, start, { claim });
  const provesBackwards = mayBeBackwards && areOppositeEnds(model, start, end);
  const proven = provesBackwards ? 'bound' : claimOf(model, start, end);
  if (claim === 'bound' && proven !== 'bound' && mayBeBackwards) {
    const wanted = briefExecution(allPropose(model.n, 0));
    const message = `the chain ends at ${briefExecution(end)}, not at ${wanted}`;
    return rejectedAt(last, 'end', 'claim.end', { message });
  }
  if (claim === 'bound' && proven !== 'bound')
    return isUnanimous(start, 0)
      ? rejectedAt(last, 'end', 'claim.end', explainClaimFault('claim.end', end, model))
      : rejectedAt(first, 'start', 'claim.start', explainClaimFault('claim.start', start, model));
  const impossible = proven === 'bound' ? notProvable(model) : undefined;
  if (impossible) return impossibleResult(impossible, last);
  const links = outcomes.reduce((sum, outcome) => sum + outcome.links, 0n);
  const results = sorted.length;
  return { kind: 'accepted', claim: claim ?? proven, model, links, start, end, results };
}

/** No chain has these endpoints, so at least one result is wrong. */
function impossibleResult({ code, message }: Diagnostic, { file, at }: FiledShard): MergeResult {
  const diagnostic = { code, at: at('end'), message: `one of the results is wrong: ${message}` };
  return { kind: 'invalid', file, diagnostic };
}
