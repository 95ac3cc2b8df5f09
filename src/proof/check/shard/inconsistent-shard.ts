import type { Execution } from '../../../kernel/model/execution.js';
import { briefExecution, formatExecution } from '../../../model/notation/notation.js';
import { describeModel } from '../../../model/variant.js';
import { at, type Chain } from '../../../similarity/chain/chain.js';
import { length } from '../../../similarity/chain/derivation.js';
import { notBuilt, STRATEGIES, type Strategy } from '../../../similarity/generate/strategy.js';
import type { Diagnostic } from '../../../support/input/diagnostic.js';
import type { ReadShard } from './read.js';
import { formatShard, type Generated, type Similar } from './shard.js';

/** A result and the file that it came from. */
export interface FiledShard extends Omit<ReadShard, 'kind'> {
  readonly file: string;
}

/** Finds the first result that belongs to a different chain or split than the others. */
export function findInconsistentShard(
  sorted: readonly FiledShard[],
): { readonly file: string; readonly diagnostic: Diagnostic } | undefined {
  const generated = sorted.find(({ result }) => result.generated !== undefined);
  for (const [i, shard] of sorted.entries()) {
    const diagnostic =
      splitMismatch(shard, sorted[0]!) ??
      strategyMismatch(shard, generated) ??
      outOfPlace(shard, sorted[i - 1]);
    if (diagnostic) return { file: shard.file, diagnostic };
  }
  return generated && chainMismatch(sorted, generated);
}

/** Rejects a result whose model or shard count differs from the first result's. */
function splitMismatch(
  { result: { model, shard }, at }: FiledShard,
  { result: first, file }: FiledShard,
): Diagnostic | undefined {
  const [words, others] = [model, first.model].map(describeModel);
  if (words !== others)
    return {
      code: 'merge.model',
      at: at('model'),
      message: `this result is for ${words}, but ${file} is for ${others}`,
    };
  if (shard.of === first.shard.of) return undefined;
  return {
    code: 'merge.count',
    at: at('shard'),
    message: `this is one of ${shard.of} shards, but ${file} is one of ${first.shard.of}`,
  };
}

/**
 * Shards from files may be mixed with generated ones, but all generated shards must use the same
 * strategy.
 */
function strategyMismatch(
  { result: { generated }, at }: FiledShard,
  first: FiledShard | undefined,
): Diagnostic | undefined {
  const expected = first?.result.generated?.strategy;
  if (generated === undefined || generated.strategy === expected) return undefined;
  const message =
    `this result is for the ${generated.strategy} chain, but ` +
    `${first?.file} is for the ${expected} chain`;
  return { code: 'merge.chain', at: at('generated', 'strategy'), message };
}

/** Rejects a duplicate shard, or one that does not start where the previous one ends. */
function outOfPlace(
  { result, at }: FiledShard,
  previous: FiledShard | undefined,
): Diagnostic | undefined {
  const { shard, generated } = result;
  const before = previous?.result.shard.index ?? 0n;
  const name = formatShard(shard);
  if (shard.index === before)
    return {
      code: 'merge.duplicate',
      at: at('shard'),
      message: `this is shard ${name}, and so is ${previous?.file}`,
      hint: 'remove one of the two files',
    };
  const expected = previous === undefined ? 0n : previous.result.generated?.to;
  if (
    shard.index !== before + 1n ||
    generated === undefined ||
    expected === undefined ||
    generated.from === expected
  )
    return undefined;
  const message =
    `shard ${name} starts at execution ${generated.from} of the chain instead of ` + `${expected}`;
  return { code: 'merge.range', at: at('generated', 'from'), message };
}

/** Whether the checked links begin and end at the expected executions of the chain. */
export function matchesChain(
  chain: Chain,
  { from, to }: Generated,
  { links, start, end }: Similar,
): boolean {
  if (links > to - from || to > length(chain.derivation)) return false;
  return isAt(chain, from, start) && isAt(chain, from + links, end);
}

function isAt(chain: Chain, index: bigint, execution: Execution): boolean {
  return formatExecution(execution) === formatExecution(at(chain, index).execution);
}

/**
 * Finds the first complete result that disagrees with its generated chain. All results have the
 * same model and strategy as `first`.
 */
function chainMismatch(shards: readonly FiledShard[], first: FiledShard) {
  const chain = chainOf(first);
  if ('code' in chain) return { file: first.file, diagnostic: chain };
  const mismatched = shards.find(({ result: { generated, outcome } }) => {
    if (generated === undefined || outcome.kind !== 'complete') return false;
    return !matchesChain(chain, generated, outcome);
  });
  return mismatched && { file: mismatched.file, diagnostic: endsMismatch(mismatched) };
}

function chainOf({ result: { generated, model }, at }: FiledShard): Chain | Diagnostic {
  const strategy = generated!.strategy;
  const place = at('generated', 'strategy');
  if (!isStrategy(strategy))
    return { code: 'merge.chain', at: place, message: `unknown strategy ${strategy}` };
  const fault = notBuilt(strategy, model);
  return fault ? { ...fault, at: place } : STRATEGIES[strategy](model);
}

function isStrategy(name: string): name is Strategy {
  return Object.hasOwn(STRATEGIES, name);
}

function endsMismatch({ result, at }: FiledShard): Diagnostic {
  const { start, end } = result.outcome as Similar;
  const { from, strategy } = result.generated!;
  const message =
    `this shard leads from ${briefExecution(start)} to ${briefExecution(end)}, but from ` +
    `execution ${from} onwards the ${strategy} chain has different executions`;
  return { code: 'merge.ends', at: at('start'), message, hint: 'check the shard again' };
}
