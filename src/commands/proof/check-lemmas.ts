import type { Claim } from '../../kernel/chain/verdict.js';
import type { Model } from '../../kernel/model/model.js';
import { modelFault } from '../../kernel/model/model.js';
import type { ProofAccepted } from '../../kernel/proof/verdict.js';
import { defaultRounds } from '../../model/failures/whole-bound.js';
import { checkingProof } from '../../proof/lemmas/check.js';
import { idleLoopHint } from '../../proof/lemmas/errors/asides.js';
import { explainVerdict, type ProofError } from '../../proof/lemmas/errors/explain.js';
import { lemmasEvidence } from '../../proof/lemmas/evidence.js';
import type { ParsedProof } from '../../proof/lemmas/format/result.js';
import type { ProofEvidence } from '../../proof/verdict/evidence.js';
import { type Goal, isPartEnough } from '../../proof/verdict/goal.js';
import { CommandError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { perform } from '../framework/host/perform.js';
import { impliedProcesses, modelError, withProcessesHint } from '../model/model-of.js';

/** The verdict on a proof with lemmas, or its error in words. */
type CheckedLemmas = { readonly evidence: ProofEvidence } & (
  | { readonly kind: 'accepted'; readonly verdict: ProofAccepted }
  | (ProofError & { readonly kind: 'rejected' })
  | (ProofError & { readonly kind: 'incomplete' })
);

/** Checks a proof in a model, one case at a time. */
export async function checkLemmas(
  context: Context,
  read: ParsedProof,
  model: Model,
  claim?: Claim,
): Promise<CheckedLemmas> {
  const work = checkingProof(read.proof, model, claim);
  const verdict = await perform(context, { doing: 'checked', unit: 'steps' }, work);
  const evidence = lemmasEvidence(read, model, verdict);
  if (verdict.kind === 'accepted') {
    if (verdict.idleLoop && verdict.claim !== 'bound' && claim === undefined) {
      await context.note(`note: ${idleLoopHint(verdict.idleLoop, read)}\n`);
    }
    return { kind: 'accepted', verdict, evidence };
  }

  const error = await perform(
    context,
    { doing: 'explaining' },
    explainVerdict(read, model, verdict),
  );
  return {
    ...error,
    evidence,
    diagnostic: withProcessesHint(error.diagnostic, model),
    kind: verdict.kind === 'too-long' ? 'incomplete' : 'rejected',
  };
}

/** The options that choose the model in which a proof is checked. */
export type ProofModelOptions = Pick<Goal, 'processes' | 'faulty' | 'rounds' | 'asksFor'>;

/** The model given by the options, or else the one that the proof declares. It may be invalid. */
export function requestedModel(
  written: Model | undefined,
  options: ProofModelOptions,
): Model | undefined {
  const { processes, faulty, rounds } = options;
  const f = faulty ?? written?.f;
  const n = processes ?? written?.n ?? impliedProcesses(f);
  if (n === undefined || f === undefined) {
    return undefined;
  }

  const usual = { n, f, rounds: f };
  const impliedRounds = isPartEnough(options) ? f : defaultRounds(usual);

  // As for a chain, -f also asks for its rounds, so that a file cannot choose an easier question.
  const hasOtherSize = faulty !== undefined || (!isPartEnough(options) && processes !== undefined);
  const writtenRounds = hasOtherSize ? undefined : written?.rounds;
  return { n, f, rounds: rounds ?? writtenRounds ?? impliedRounds };
}

/**
 * The model in which a proof is checked.
 * @throws CommandError if the requested model is missing or invalid
 */
export async function proofModel(
  context: Context,
  written: Model | undefined,
  options: ProofModelOptions,
  source: string,
): Promise<Model> {
  const model = requestedModel(written, options);
  if (model === undefined) {
    const message = 'the proof does not declare a model';
    const hint = 'pass -n and -f, for example -n 7 -f 5';
    throw new CommandError({ code: 'proof.no-model', at: undefined, message, hint }, source);
  }
  const fault = modelFault(model);
  if (fault) {
    // The default rounds follow from n, so they cannot tell whether n is too small.
    const intended = { ...model, rounds: options.rounds ?? model.f };
    throw new CommandError(withProcessesHint(modelError(fault, model).diagnostic, intended));
  }

  const { n, f, rounds } = model;
  const hasUnusualRounds = written && written.rounds !== written.f;
  const mayKeepRounds = options.rounds === undefined && options.asksFor !== 'finished-proof';
  if (hasUnusualRounds && written.rounds !== rounds && mayKeepRounds) {
    const option = options.faulty === undefined ? `-n ${n}` : `-f ${f}`;
    await context.note(
      `note: the proof states rounds=${written.rounds}, but ${option} selects rounds=${rounds}\n` +
        `  hint: add -r ${written.rounds} to keep the proof's rounds\n`,
    );
  }
  return model;
}
