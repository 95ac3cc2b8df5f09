import { withLemmaFix, withReadingFix } from '../../proof/fix/lemmas/find-fix.js';
import { readProofDraft } from '../../proof/lemmas/format/read.js';
import { withWarnings } from '../../report/answer.js';
import { faultAnswer, provenAnswer } from '../../report/chain/check-answer.js';
import { proofErrorAnswer } from '../../report/chain/proof-error.js';
import { assertTextbookAnswers } from '../model/question.js';
import { checkProof, proofModel, requestedModel } from '../proof/check-proof.js';
import type { CheckFile } from './options.js';
import { saveResult } from './result-file.js';
import { unprovenWarnings } from './unproven.js';

/** Reads a proof and checks it in the model given by the options, or else in its own model. */
export const check: CheckFile = async (source, options, context) => {
  const { name: file, input } = source;
  context.assertApplicable('proofFile');
  assertTextbookAnswers(options.question, 'a proof');
  const read = await readProofDraft(input);
  if (read.kind === 'invalid') {
    const diagnostic =
      options.hints === 'few' || options.skipsFix
        ? read.diagnostic
        : await withReadingFix(read, requestedModel(read.model, options));
    return faultAnswer({ kind: 'invalid', diagnostic, file, expected: 'a proof' });
  }
  const model = await proofModel(context, read.model, options, file);
  const result = await checkProof(context, read, model, options.claim);
  if (result.kind !== 'accepted') {
    const { kind, diagnostic, symptom = diagnostic } = result;
    if (kind === 'incomplete') return faultAnswer({ kind, file, diagnostic });
    await saveResult(context, options, model, diagnostic);
    if (options.hints === 'few') return proofErrorAnswer(file, model, { diagnostic: symptom });
    const advised = options.skipsFix
      ? result
      : await withLemmaFix(result, read, model, options.claim);
    return proofErrorAnswer(file, model, advised);
  }
  await saveResult(context, options, model, result.verdict);
  const { shard, question, why } = options;
  const answer = provenAnswer(file, { ...result.verdict, shard, question }, 0, why);
  return withWarnings(answer, unprovenWarnings(source, result.verdict, options));
};
