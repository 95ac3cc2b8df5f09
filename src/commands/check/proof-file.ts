import type { Model } from '../../kernel/model/model.js';
import { withLemmaFix, withReadingFix } from '../../proof/fix/lemmas/find-fix.js';
import { readProofDraft } from '../../proof/lemmas/format/read.js';
import type { ReadProof } from '../../proof/lemmas/format/result.js';
import { type CheckAnswer, withWarnings } from '../../report/answer.js';
import { faultAnswer, provenAnswer } from '../../report/chain/check-answer.js';
import { proofErrorAnswer } from '../../report/chain/proof-error.js';
import type { Context } from '../framework/host/context.js';
import type { InputFile } from '../framework/input/input.js';
import { assertTextbookAnswers } from '../model/question.js';
import { type CheckedProof, checkProof, proofModel, requestedModel } from '../proof/check-proof.js';
import type { CheckerSettings } from './request.js';
import type { ChainRequirement } from './requirement.js';
import { warningsFor } from './warnings.js';

/** The answer for a proof with lemmas, and what it is based on, unless the file is unreadable. */
interface ProofAnswer extends CheckAnswer {
  readonly checked?: CheckedProof & { readonly model: Model };
}

/**
 * Checks a proof with lemmas in the required model, or else in its own.
 * @throws CommandError if an option does not apply to it, or there is no valid model
 */
export async function checkProofFile(
  context: Context,
  file: InputFile,
  requirement: ChainRequirement,
  settings: CheckerSettings,
): Promise<ProofAnswer> {
  context.assertApplicable('proofFile');
  assertTextbookAnswers(requirement.question, 'a proof');

  const read = await readProofDraft(file.input);
  if (read.kind === 'invalid') {
    const diagnostic = settings.searchesFix
      ? await withReadingFix(read, requestedModel(read.model, requirement))
      : read.diagnostic;
    return faultAnswer({ kind: 'invalid', file: file.name, expected: 'a proof', diagnostic });
  }

  const model = await proofModel(context, read.model, requirement, file.name);
  const checked = { ...(await checkProof(context, read, model, requirement.claim)), model };
  return { ...(await answerFor(file, read, checked, requirement, settings)), checked };
}

async function answerFor(
  file: InputFile,
  read: ReadProof,
  checked: NonNullable<ProofAnswer['checked']>,
  requirement: ChainRequirement,
  { hints, searchesFix, why }: CheckerSettings,
): Promise<CheckAnswer> {
  const { shard, question, claim } = requirement;

  switch (checked.kind) {
    case 'accepted': {
      const answer = provenAnswer(file.name, { ...checked.verdict, shard, question }, 0, why);
      return withWarnings(answer, warningsFor(file, checked.verdict, requirement));
    }
    case 'rejected': {
      const { model, diagnostic, symptom = diagnostic } = checked;
      if (hints === 'few') {
        return proofErrorAnswer(file.name, model, { diagnostic: symptom });
      }
      const error = searchesFix ? await withLemmaFix(checked, read, model, claim) : checked;
      return proofErrorAnswer(file.name, model, error);
    }
    case 'incomplete':
      return faultAnswer({ kind: 'incomplete', file: file.name, diagnostic: checked.diagnostic });
  }
}
