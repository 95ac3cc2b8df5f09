import type { Model } from '../../kernel/model/model.js';
import { firstErrorOf } from '../../proof/advice/diagnosis.js';
import { checkChain } from '../../proof/check/check-chain.js';
import type { ValidChain } from '../../proof/check/checked-chain.js';
import { evidenceOf } from '../../proof/check/evidence.js';
import { expansionOf, keepAll, MAX_WRITTEN } from '../../proof/check/expansion.js';
import { type FalseStep, falseStepOf } from '../../proof/faults/false-step.js';
import { isUnparsed } from '../../proof/faults/faults.js';
import { expand } from '../../proof/lemmas/expand.js';
import { tooLargeToExpand } from '../../proof/lemmas/expansion-limit.js';
import { readProofDraft } from '../../proof/lemmas/format/read.js';
import { fileVerdict } from '../../proof/verdict/file-verdict.js';
import type { FinalVerdict } from '../../proof/verdict/judge.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { type Diagnostic, diagnosticOf } from '../../support/input/diagnostic.js';
import { grouped } from '../../support/text/count.js';
import { LimitReached } from '../../support/work.js';
import { fileGoal } from '../check/goal.js';
import { CommandError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { perform } from '../framework/host/perform.js';
import type { InputFile } from '../framework/input/input.js';
import type { StatedModel } from '../model/model-of.js';
import { assertTextbookAnswers, type QuestionOptions } from '../model/question.js';
import { modelRequirements } from '../options/requirements.js';
import { checkLemmas, proofModel } from '../proof/check-lemmas.js';
import type { ProofFile } from '../proof/find-proof.js';
import { renumberingOf } from '../proof/renumbering.js';

/** A valid chain without gaps, and the status of the file that describes it. */
export interface DescribedChain {
  readonly chain: Chain;
  readonly status: ValidChain['status'];
  readonly verdict: FinalVerdict;
  /** The executions that the file writes out, with their labels. */
  readonly steps: ValidChain['steps'];
  /** The number of the first process in the file. */
  readonly first?: number | undefined;
  readonly statements?: ValidChain['statements'];
  readonly definitions?: ValidChain['definitions'];
  readonly gaps?: ValidChain['gaps'];
}

/** Why a file describes no chain. */
export interface MissingChain {
  readonly diagnostic: Diagnostic;
  readonly falseStep?: FalseStep | undefined;
}

type Expanded = DescribedChain | MissingChain;

interface FileOptions extends StatedModel, QuestionOptions {
  readonly first?: number | undefined;
}

/** The chain that a proof with lemmas describes, or a chain file with its gaps filled. */
export function describedChain(
  context: Context,
  { kind, file }: ProofFile,
  options: FileOptions,
): Promise<Expanded> {
  return (kind === 'lemmas' ? expandProof : expandSketch)(context, file, options);
}

async function expandProof(
  context: Context,
  { name, input }: InputFile,
  options: FileOptions,
): Promise<Expanded> {
  context.assertApplicable('proofFile');
  assertTextbookAnswers(options.question, 'a proof with lemmas');
  const read = await readProofDraft(input);
  if (read.kind === 'invalid') throw new CommandError(read.diagnostic, name);
  const model = await proofModel(context, read.model, options, name);
  assertExpandable(model);
  const result = await checkLemmas(context, read, model);
  const first = options.first ?? (input.reading.first || undefined);
  if (result.kind !== 'accepted') {
    const { diagnostic, details } = result;
    if (!details?.instance.standings) return { diagnostic };
    const { reached, next, fault } = details.instance;
    const executions = [reached, next!] as const;
    return { diagnostic, falseStep: { model, first, executions, witness: fault.processes[0] } };
  }
  const status = result.verdict.claim === 'bound' ? 'proof' : 'unfinished';
  const verdict = await fileVerdict(result.evidence, input.reading, fileGoal(options));
  return { chain: expand(read.proof, result.verdict), status, verdict, steps: [], first };
}

async function expandSketch(
  context: Context,
  { name, input }: InputFile,
  options: FileOptions,
): Promise<Expanded> {
  const checked = await checkChain(input, {
    requirements: modelRequirements(options),
    gaps: 'decide',
    keep: keepAll,
    perform: (task, work) => perform(context, task, work),
  }).catch((error) => {
    throw error instanceof LimitReached ? new CommandError(TOO_MANY, name) : error;
  });
  if (checked.status === 'undecided') return { diagnostic: checked.diagnostic };
  if (checked.status !== 'rejected') {
    const verdict = await fileVerdict(await evidenceOf(checked), input.reading, fileGoal(options));
    return { ...checked, verdict, chain: expansionOf(checked) };
  }
  const diagnostic = await firstErrorOf(checked, renumberingOf(checked));
  if (isUnparsed(checked.faulty)) throw new CommandError(diagnostic, name);
  return { diagnostic, falseStep: falseStepOf(checked.faulty) };
}

const TOO_MANY = diagnosticOf(
  'chain.too-large',
  undefined,
  `cannot expand a file with more than ${grouped(MAX_WRITTEN)} executions`,
  'expand only the part that has gaps',
);

/** @throws CommandError */
export function assertExpandable(model: Model): void {
  const diagnostic = tooLargeToExpand(model);
  if (diagnostic) throw new CommandError(diagnostic);
}
