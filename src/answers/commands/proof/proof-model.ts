import type { Model } from '../../../kernel/model/model.js';
import { modelOf } from '../../options/model.js';
import { Refusal } from '../../refusal.js';

/** The options that choose the model in which a proof is checked. */
export interface ProofModelOptions {
  readonly processes?: number | undefined;
  readonly faulty?: number | undefined;
  readonly rounds?: number | undefined;
}

/** The model from the options, else the one that the proof names. @throws Refusal without either */
export function proofModel(
  written: Model | undefined,
  { processes, faulty, rounds }: ProofModelOptions,
  source: string,
): Model {
  const [n, f] = [processes ?? written?.n, faulty ?? written?.f];
  if (n === undefined || f === undefined) {
    const message = 'the proof names no model: it holds for every n and f that its lemmas allow';
    const hint = 'choose one, as in -n 7 -f 5';
    throw new Refusal({ code: 'proof.no-model', at: undefined, message, hint }, source);
  }
  // The rounds of the proof belong to its own n and f.
  const isAsWritten = processes === undefined && faulty === undefined;
  const own = isAsWritten ? written?.rounds : undefined;
  return modelOf({ processes: n, faulty: f, rounds: rounds ?? own });
}
