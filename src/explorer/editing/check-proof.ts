import type { Model } from '../../kernel/model/model.js';
import type { Proof } from '../../kernel/proof/proof.js';
import type { ProofAccepted } from '../../kernel/proof/verdict.js';
import { withForms, withLemmaFix, withReadingFix } from '../../proof/fix/lemmas/find-fix.js';
import { checkingProof } from '../../proof/lemmas/check.js';
import { explainVerdict } from '../../proof/lemmas/errors/explain.js';
import { readProofDraft } from '../../proof/lemmas/format/read.js';
import { proofErrorSentences } from '../../report/chain/error-sentences.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import type { Input } from '../../support/input/input.js';
import { runToEnd } from '../../support/work.js';

/** How long a check may block the page, in milliseconds. */
const SLICE_MS = 30;

/**
 * Checks a proof without blocking the page. `size` replaces the model that the proof declares. An
 * aborted check is reported as not finished.
 */
export async function checkEditedProof(
  input: Input,
  size: Partial<Model> | undefined,
  signal: AbortSignal,
): Promise<
  | { readonly verdict: 'accepted'; readonly proof: Proof<number>; readonly result: ProofAccepted }
  | {
      readonly verdict: 'error' | 'rejected' | 'not finished';
      readonly fault: Diagnostic;
      readonly sentences?: readonly string[];
      readonly findFix?: () => Promise<Diagnostic>;
    }
> {
  const read = await readProofDraft(input);
  const { n, f, rounds } = { ...read.model, ...size };
  const isSized = n !== undefined && f !== undefined && rounds !== undefined;
  const model = isSized ? { n, f, rounds } : undefined;
  if (read.kind === 'invalid')
    return { verdict: 'error', fault: withForms(read), findFix: () => withReadingFix(read, model) };
  if (model === undefined) return { verdict: 'error', fault: NO_MODEL };
  const work = checkingProof(read.proof, model);
  let step = work.next();
  while (!step.done) {
    await new Promise((resume) => setTimeout(resume));
    if (signal.aborted) return { verdict: 'not finished', fault: STOPPED };
    const end = Date.now() + SLICE_MS;
    while (!step.done && Date.now() < end) step = work.next();
  }
  const result = step.value;
  if (result.kind === 'accepted') return { verdict: 'accepted', proof: read.proof, result };
  const error = runToEnd(explainVerdict(read, model, result));
  const fault = error.diagnostic;
  if (result.kind === 'too-long') return { verdict: 'not finished', fault };
  return {
    verdict: 'rejected',
    fault,
    sentences: proofErrorSentences(error),
    findFix: async () => (await withLemmaFix(error, read, model)).diagnostic,
  };
}

const NO_MODEL: Diagnostic = {
  code: 'proof.no-model',
  at: undefined,
  message: 'the proof does not declare a model',
  hint: 'add a second line such as "n=4 f=2"',
};

const STOPPED: Diagnostic = { code: 'proof.too-large', at: undefined, message: 'check stopped' };
