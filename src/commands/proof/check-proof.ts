import type { Claim } from '../../kernel/chain/verdict.js';
import type { Model } from '../../kernel/model/model.js';
import type { ProofAccepted } from '../../kernel/proof/verdict.js';
import { checkingProof, explainVerdict } from '../../proof/lemmas/check.js';
import type { ReadProof } from '../../proof/lemmas/format/result.js';
import type { NotAccepted } from '../../report/chain/check-answer.js';
import { CommandError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { perform } from '../framework/host/perform.js';
import { modelOf } from '../model/model-of.js';

/** Checks a proof in a model, one case at a time. `file` is its name in diagnostics. */
export async function checkProof(
  context: Context,
  file: string,
  read: ReadProof,
  model: Model,
  claim?: Claim,
): Promise<{ readonly kind: 'accepted'; readonly verdict: ProofAccepted } | NotAccepted> {
  const work = checkingProof(read.proof, model, claim);
  const verdict = await perform(context, { doing: 'checked', unit: 'steps' }, work);
  if (verdict.kind === 'accepted') return { kind: 'accepted', verdict };
  const diagnostic = explainVerdict(read, model, verdict);
  return verdict.kind === 'too-long'
    ? { kind: 'incomplete', file, diagnostic }
    : { kind: 'rejected', file, diagnostic, model, links: 0 };
}

/** The options that choose the model in which a proof is checked. */
export interface ProofModelOptions {
  readonly processes?: number | undefined;
  readonly faulty?: number | undefined;
  readonly rounds?: number | undefined;
}

/**
 * The model given by the options, or else the one that the proof declares.
 * @throws CommandError if there is neither
 */
export async function proofModel(
  context: Context,
  written: Model | undefined,
  { processes, faulty, rounds }: ProofModelOptions,
  source: string,
): Promise<Model> {
  const [n, f] = [processes ?? written?.n, faulty ?? written?.f];
  if (n === undefined || f === undefined) {
    const message = 'the proof does not declare a model';
    const hint = 'pass -n and -f, for example -n 7 -f 5';
    throw new CommandError({ code: 'proof.no-model', at: undefined, message, hint }, source);
  }
  // As for a chain, -f also asks for f rounds, so that a file cannot choose an easier question.
  const own = faulty === undefined ? written?.rounds : undefined;
  const model = modelOf({ processes: n, faulty: f, rounds: rounds ?? own });
  if (rounds === undefined && written && ![written.f, model.rounds].includes(written.rounds))
    await context.note(
      `note: the proof states rounds=${written.rounds}, but -f ${f} selects rounds=${f}\n` +
        `  hint: add -r ${written.rounds} to keep the proof's rounds\n`,
    );
  return model;
}
