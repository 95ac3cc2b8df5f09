import { type FaultyChain, judgeChain } from '../../../lower-bound/chain/chain-judge.js';
import type { ChainDemands } from '../../../lower-bound/chain/demands.js';
import { explainFaults } from '../../../lower-bound/chain/explain-fault.js';
import { type Shard, type ShardOutcome, WHOLE } from '../../../lower-bound/chain/shard/shard.js';
import type { CheckResult, RejectedFile } from '../../../present/chain/check-result.js';
import type { Context } from '../../context.js';
import { openFile, otherCommand, readFrom } from '../../input.js';
import { demandsFrom } from '../../options/demands.js';
import { type OrLying, withoutLying } from '../../options/model.js';
import { usageError } from '../../refusal.js';
import { version } from '../../version.js';
import { type CheckOptions, demandedOf } from './options.js';

/** Checks a file, which can be a part of a chain, and keeps the result if that is wanted. */
export async function checkFile(
  context: Context,
  path: string,
  options: OrLying<CheckOptions>,
): Promise<CheckResult> {
  refuseGeneratedOptions(options);
  const { shard, result: kept } = options;
  if (kept !== undefined) await context.files.assertWritable(kept);
  const result = await checkByFormat(context, path, options);
  if (kept !== undefined) await keepResult(context, result, shard ?? WHOLE, kept);
  return shard && result.kind === 'accepted'
    ? { ...result, verdict: { ...result.verdict, shard } }
    : result;
}

function refuseGeneratedOptions({ strategy, resume }: OrLying<CheckOptions>): void {
  if (strategy !== undefined)
    throw usageError('--strategy is for a chain that is generated here, with -n and -f');
  if (resume)
    throw usageError(
      '--resume is for a chain that is generated here, with -n and -f',
      'a file is read from its beginning',
    );
}

async function checkByFormat(
  context: Context,
  path: string,
  given: OrLying<CheckOptions>,
): Promise<CheckResult> {
  const opened = await openFile(context, path, readFrom(context, path, true));
  const { name: file, input } = opened;
  const other = otherCommand(opened, 'check');
  const expected = 'a chain, a proof or a list of simplices';
  if (other) return { kind: 'invalid', file, expected, diagnostic: other };
  const format = input.format?.name;
  input.reading.first = given.first ?? 0;
  const options = withoutLying(given);
  if (format === 'windows' || options === undefined)
    return (await import('../lying.js')).windowsResult(given, opened);
  if (format !== 'proof' && format !== 'simplices')
    return checkChainFile(file, input, { ...demandsFrom(options), claim: options.claim }, options);
  refuseChainOptions(options);
  if (format === 'proof') {
    const { checkProofFile } = await import('./proof-file.js');
    return checkProofFile(context, file, input, options.claim, options);
  }
  refuseProofOptions(options);
  const { checkSimplicesFile } = await import('./simplices-file.js');
  return checkSimplicesFile(file, input, options.hints === 'all');
}

function refuseChainOptions(options: CheckOptions): void {
  const demanded = demandedOf(options);
  if (demanded !== undefined)
    throw usageError(`${demanded} is for chains: other files do not list executions with links`);
  if ((options.failures ?? options.values) !== undefined)
    throw usageError(
      '--failures and --values are for chains: other files are about crashes and 0 and 1',
    );
}

function refuseProofOptions(options: CheckOptions): void {
  const { processes, faulty, rounds, claim, shard, result } = options;
  if ((processes ?? faulty ?? rounds) !== undefined)
    throw usageError('-n, -f and -r are for chains and proofs: simplices name their own model');
  if ((claim ?? shard ?? result) !== undefined)
    throw usageError(
      '--claim, --shard and --result are for chains: simplices have no ends or parts',
    );
}

/** The results that `merge` can use. */
type ShardVerdict = Extract<CheckResult, { readonly kind: 'accepted' }> | RejectedFile;

/** Keeps the result of a shard in a file for `merge`, if a chain was judged. */
async function keepResult(
  context: Context,
  result: CheckResult,
  shard: Shard,
  file: string,
): Promise<void> {
  if (result.kind !== 'accepted' && result.kind !== 'rejected') return;
  const { model } = result.kind === 'accepted' ? result.verdict : result;
  const [tool, outcome] = [version(), outcomeOf(result)];
  const { formatResult } = await import('../../../lower-bound/chain/shard/format-result.js');
  const text = formatResult({ tool, model, shard, generated: undefined, outcome });
  await context.files.resultFile(file).write(text);
}

function outcomeOf(result: ShardVerdict): ShardOutcome {
  if (result.kind === 'rejected') return { kind: 'rejected', fault: result.diagnostic };
  const { links, start, end } = result.verdict;
  return { kind: 'complete', links: BigInt(links), start, end };
}

/** Checks a chain while it is read. */
async function checkChainFile(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
  demands: ChainDemands,
  { hints, all }: CheckOptions,
): Promise<CheckResult> {
  const judgement = await judgeChain(chunks, demands, all);
  if (judgement.kind === 'accepted') return { ...judgement, file };
  const { model, faults, more, links, right, first } = judgement;
  const explained = explainFaults(judgement, demands, hints);
  const diagnostic = explained[0]!;
  if (model === undefined || (!all && !isJudged(judgement)))
    return { kind: 'invalid', file, diagnostic };
  const [fault] = faults;
  const rejected = hints === 'all' && fault.kind === 'rejected' ? fault.rejected : undefined;
  const result = {
    kind: 'rejected',
    file,
    model,
    diagnostic,
    rejected,
    links: right,
    first,
  } as const;
  return all ? { ...result, all: { diagnostics: explained, more, links } } : result;
}

/** An execution that does not fit the model is rejected; other bad data was not judged. */
function isJudged({ faults: [fault] }: FaultyChain): boolean {
  return fault.kind !== 'unreadable' || fault.diagnostic.code.startsWith('execution.');
}
