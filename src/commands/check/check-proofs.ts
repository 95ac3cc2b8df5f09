import type { CheckedSize } from '../../model/size-range.js';
import type { CheckAnswer } from '../../report/answer.js';
import { type Answer, combineAnswers, listedAnswers } from '../../report/answer.js';
import { faultAnswer } from '../../report/chain/check-answer.js';
import type { CheckReport } from '../../report/chain/check-report.js';
import { usageError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import type { OrByzantine } from '../model/model-of.js';
import { impliedProcesses } from '../model/model-of.js';
import { type FoundProof, findProof, proofIn } from '../proof/find-proof.js';
import { withUnreadInputNote } from '../proof/standard-input.js';
import { checkChainFile } from './chain-file.js';
import type { CheckOptions } from './options.js';
import {
  noteImpliedProcesses,
  noteOmittedSizes,
  type RangeOptions,
  rereadable,
  sizesOf,
  withSize,
} from './size-range.js';

type GivenOptions = Omit<OrByzantine<CheckOptions>, keyof RangeOptions> & RangeOptions;

/** The answer for everything that was checked, with one report for each file and size. */
interface CheckedProofs extends Answer {
  readonly reports: readonly CheckReport[];
}

/**
 * The command `check`, which the library calls too. Without a path, it checks a generated chain.
 * @throws CommandError
 */
export async function checkProofs(
  context: Context,
  named: readonly string[],
  given: GivenOptions,
): Promise<CheckedProofs> {
  const { paths, hasFolder } = await withFoldersListed(context, named);
  assertShardable(context, paths, given);
  const sizes = sizesOf(given);
  const omission = await noteOmittedSizes(context, given, sizes);
  const options = {
    ...given,
    processes: sizes?.[0]?.n ?? given.processes,
    faulty: sizes?.[0]?.f ?? given.faulty,
  } as OrByzantine<CheckOptions>;
  const answers: Answer[] = [];
  const reports: CheckReport[] = [];
  for (const path of paths.length > 0 ? paths : [undefined]) {
    if (path !== undefined) await prepareForFile(context, options);
    const found = await findProof(context, 'check', path, options);
    if (path === undefined && found.file) await prepareForFile(context, options);
    const answer = await (sizes
      ? checkSizes(context, found, sizes, options)
      : checkFound(context, found, options).then((it) => ({ ...it, reports: [it.data] })));
    await noteImpliedProcesses(context, given, found, answer.reports);
    reports.push(...answer.reports);
    answers.push(found.file ? answer : withUnreadInputNote(answer, context));
  }
  const combine = hasFolder ? listedAnswers : combineAnswers;
  return { ...combine(answers as [Answer, ...Answer[]]), reports, omission };
}

/** Replaces each folder with the proofs in it. */
async function withFoldersListed(
  context: Context,
  named: readonly string[],
): Promise<{ readonly paths: readonly string[]; readonly hasFolder: boolean }> {
  const lists: (readonly string[])[] = [];
  let hasFolder = false;
  for (const path of named) {
    const status = await context.files.status(path).catch(() => undefined);
    const isFolder = path !== '-' && status?.kind === 'folder';
    lists.push(isFolder ? await (await import('./folder.js')).proofsIn(context, path) : [path]);
    hasFolder ||= isFolder;
  }
  return { paths: lists.flat(), hasFolder };
}

/** @throws CommandError if --shard or --result does not fit the rest of the command line */
function assertShardable(context: Context, paths: readonly string[], options: GivenOptions): void {
  if ((options.shard ?? options.result) === undefined) return;
  if (sizesOf(options))
    throw usageError('--shard and --result accept only one number of processes and failures');
  if (options.result === '-')
    throw usageError(
      '--result needs a file, not standard output',
      'name the file after the shard, as in --result out/3.json',
    );
  context.assertApplicable('shard');
  if (paths.length > 1) throw usageError('--shard and --result accept only one input file');
}

async function prepareForFile(context: Context, options: GivenOptions): Promise<void> {
  const { files } = context;
  context.assertApplicable('file');
  if (options.result === undefined) return;
  await files.assertWritable(options.result);
  // Opening it now reveals whether another command writes to it during this check.
  await files.resultFile(options.result);
}

async function checkSizes(
  context: Context,
  proof: FoundProof<OrByzantine<CheckOptions>>,
  sizes: readonly CheckedSize[],
  requested: OrByzantine<CheckOptions>,
): Promise<CheckedProofs> {
  const options = proof.kind === 'chain' ? proof.options : requested;
  const reopen = proof.file && (await rereadable(proof.file));
  const answers: CheckAnswer[] = [];
  const noted = new Set<unknown>();
  const note: Context['note'] = async (text) => {
    if (!noted.has(text)) await context.note(text);
    noted.add(text);
  };
  for (const size of sizes) {
    const file = await reopen?.();
    const skipsFix = answers.some(({ outcome }) => outcome !== 'holds');
    const sized = withSize({ ...options, skipsFix }, size, proofIn(file, 'check', options));
    answers.push(await checkFound({ ...context, note }, proofIn(file, 'check', sized), sized));
  }
  const { sizesAnswer } = await import('../../report/chain/sizes-answer.js');
  return { ...sizesAnswer(answers, sizes, options), reports: answers.map((it) => it.data) };
}

/** Each kind of proof has its own checker, which is loaded only if it is needed. */
async function checkFound(
  context: Context,
  found: FoundProof<OrByzantine<CheckOptions>>,
  given: OrByzantine<CheckOptions>,
): Promise<CheckAnswer> {
  switch (found.kind) {
    case 'chain':
      return checkChainFile(found.file, found.options, context);
    case 'lemmas':
      return (await import('./proof-file.js')).check(found.file, found.options, context);
    case 'simplices':
      return (await import('./simplices-file.js')).check(found.file, found.options, context);
    case 'windows':
      return (await import('../byzantine.js')).check(context, found.file, given);
    case 'generated':
      return (await import('./generated-chain.js')).checkGeneratedChain(context, found.options);
    case 'other': {
      const { file, diagnostic } = found;
      const expected = 'a chain, a proof, simplices or windows';
      return faultAnswer({ kind: 'invalid', file: file.name, expected, diagnostic });
    }
    case 'none': {
      const { faulty = 1, processes = impliedProcesses(faulty) } = given;
      const generated = `sameview check -n ${processes} -f ${faulty}`;
      throw usageError(
        'nothing to check: pass a file, or -n and -f',
        `try "sameview check FILE", or "${generated}" for a generated chain`,
      );
    }
  }
}
