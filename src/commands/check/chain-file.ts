import { forcedValue } from '../../kernel/chain/problem.js';
import type { Rejected } from '../../kernel/chain/verdict.js';
import { type Model, modelFault } from '../../kernel/model/model.js';
import { checkChain } from '../../proof/check/check-chain.js';
import {
  type CheckedChain,
  deadEndsOf,
  diagnosticsOf,
  NUMBER_FROM_ONE,
  type RejectedChain,
} from '../../proof/check/checked-chain.js';
import type { CheckPool } from '../../proof/check/parallel/task.js';
import { isUnparsed } from '../../proof/faults/faults.js';
import { NO_MODEL } from '../../proof/read/text.js';
import type { Answer } from '../../report/answer.js';
import { withWarnings } from '../../report/answer.js';
import {
  allFaultsAnswer,
  faultAnswer,
  firstFaultAnswer,
  provenAnswer,
  withSizeNamed,
} from '../../report/chain/check-answer.js';
import { NEEDS_STANDARD_VALIDITY } from '../../report/chain/conclusion.js';
import { sketchAnswer } from '../../report/chain/sketch.js';
import { withReading } from '../../report/chain/statements.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import { usageError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { perform } from '../framework/host/perform.js';
import type { InputFile } from '../framework/input/input.js';
import { requirementsFrom } from '../options/requirements.js';
import { withBetweenHint } from './between-hint.js';
import { allowsGaps, type CheckFile, type CheckOptions, poolFor } from './options.js';
import { saveResult } from './result-file.js';
import { unprovenWarnings } from './unproven.js';

/** Checks a chain, or a shard of one, while reading it. */
export const checkChainFile: CheckFile = async (source, options, context) => {
  const file = source.name;
  const { claim, shard, all } = options;
  const { requirements, ends } = requirementsFrom(options);
  const pool = await poolForFile(context, source, options);
  const checked = await checkChain(source.input, {
    requirements: { ...requirements, claim },
    ends,
    processes: options.size,
    all,
    gaps: allowsGaps(options) ? 'check' : 'reject',
    perform: (task, work) => perform(context, task, work),
    pool,
  }).finally(() => pool?.close());
  if (checked.model?.problem && (shard ?? options.result) !== undefined)
    throw usageError('a chain that states a problem cannot be checked in shards');
  if (
    checked.statements &&
    !checked.statements.isOneChain &&
    (shard ?? options.result) !== undefined
  )
    throw usageError(
      '--shard and --result require a chain that is written out',
      `run "sameview expand ${source.quoted}" first`,
    );
  const valid =
    checked.status === 'sketch' ? checked.sketch : 'verdict' in checked && checked.verdict;
  const warnings = valid ? unprovenWarnings(source, valid, options) : [];
  const answer = withWarnings(await answerFor(context, file, checked, options), warnings);
  const isResized = checked.requirements.replacesN && options.size === undefined;
  return isResized ? withSizeNamed(answer, options.processes!) : answer;
};

async function answerFor(
  context: Context,
  file: string,
  checked: CheckedChain,
  options: CheckOptions,
): Promise<Answer> {
  const { shard, question } = options;
  const { statements } = checked;
  if (checked.status === 'undecided')
    return faultAnswer({ kind: 'incomplete', file, diagnostic: checked.diagnostic });
  if (checked.status === 'rejected')
    return withReading(
      await rejectedAnswer(context, file, checked, options),
      statements,
      options.why,
    );
  const { model, first } = checked;
  const chain = checked.status === 'sketch' ? checked.sketch : checked.verdict;
  if (chain.kind === 'sketch') return sketchAnswer(file, chain, { statements, why: options.why });
  await saveResult(context, options, model, chain);
  return provenAnswer(file, { ...chain, shard, question, statements }, first, options.why);
}

async function rejectedAnswer(
  context: Context,
  file: string,
  checked: RejectedChain,
  options: CheckOptions,
): Promise<Answer> {
  const { hints, all } = options;
  const { faulty, gaps, model, first } = checked;
  const diagnostics = await diagnosticsOf(checked, hints);
  const [fault] = faulty.faults;
  const diagnostic = withModelOptions(diagnostics[0]);
  if (model === undefined || (!all && isUnparsed(faulty)))
    return faultAnswer({ kind: 'invalid', file, expected: 'a chain', diagnostic });
  if (all) return allFaultsAnswer(file, faulty, diagnostics);
  await saveResult(context, options, model, diagnostic);
  const step = hints === 'all' && fault.kind === 'rejected' && !fault.isGap ? fault : undefined;
  const hinted = await withAdvice(context, diagnostic, step?.rejected, { ...checked, model });
  const result = { file, diagnostic: hinted, model, links: faulty.right };
  const form = checked.statements?.isPath ? 'statements' : gaps.length > 0 ? 'sketch' : 'chain';
  return firstFaultAnswer({ ...result, form }, step, first);
}

/** Adds the hints that name a command or an option, unless the cause is known to lie elsewhere. */
async function withAdvice(
  { isPage, shell }: Context,
  diagnostic: Diagnostic,
  rejected: Rejected | undefined,
  checked: RejectedChain & { readonly model: Model },
): Promise<Diagnostic> {
  const [deadEnd] = await deadEndsOf(checked);
  if (deadEnd || diagnostic.hint === NUMBER_FROM_ONE) return diagnostic;
  const hinted = isPage ? diagnostic : withBetweenHint(diagnostic, rejected, checked, shell);
  const advice = validityHint(rejected, checked.model);
  if (advice === undefined) return hinted;
  const lacksLinks = hinted.hint && hinted.hint === checked.statements?.breakOff();
  return { ...hinted, hint: lacksLinks ? `${hinted.hint}; ${advice}` : advice };
}

/** The library's diagnostics do not mention options. */
function withModelOptions(diagnostic: Diagnostic): Diagnostic {
  const hint = `${diagnostic.hint}, or pass -n and -f`;
  return diagnostic.message === NO_MODEL ? { ...diagnostic, hint } : diagnostic;
}

/** Standard validity allows more ends than the textbook's α^0 and α^n. */
function validityHint(rejected: Rejected | undefined, model: Model): string | undefined {
  if (model.problem || !rejected?.execution || !rejected.fault.code.startsWith('claim.'))
    return undefined;
  const standard = { ...model, problem: { validity: 'unanimous' } } as const;
  const forced = modelFault(standard) ? undefined : forcedValue(standard, rejected.execution);
  if (rejected.fault.code === 'claim.end')
    return forced === 1 ? `the chain ${NEEDS_STANDARD_VALIDITY}` : undefined;
  const hint =
    'under standard validity (--problem consensus), either end may be any execution whose ' +
    'inputs are all equal';
  return forced === undefined ? undefined : hint;
}

/** The file size in bytes above which threads save more time than they take to start. */
const PARALLEL_THRESHOLD_BYTES = 32e6;

async function poolForFile(
  context: Context,
  { path }: InputFile,
  options: CheckOptions,
): Promise<CheckPool | undefined> {
  // A pipe stays on one thread, so that an error is reported without waiting for much more input.
  const status = path === '-' ? undefined : await context.files.status(path).catch(() => undefined);
  const isLarge = status?.kind === 'file' && status.size >= PARALLEL_THRESHOLD_BYTES;
  return isLarge ? poolFor(context, options) : undefined;
}
