import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { ProofAccepted } from '../../kernel/proof/verdict.js';
import { allowsAnyCrashes, failuresName } from '../../model/failures/adversary.js';
import { textbookModelFor } from '../../similarity/generate/construction.js';
import { notBuilt } from '../../similarity/generate/strategy.js';
import { count } from '../../support/text/count.js';
import { oneChangeProof, textbookProof } from './textbook.js';

/**
 * A bound that follows from a proof with lemmas for binary consensus with crashes. The kernel
 * checks that proof, but the implication is trusted (docs/trust.md).
 */
export interface Corollary {
  readonly proof: string;
  /** The model in which the proof has to be checked. */
  readonly crashModel: Model;
  /** Why that is enough, with one sentence for each way in which the models differ. */
  readonly reasons: readonly string[];
  /** The accepted proof as a chain in the corollary's model. */
  readonly transfer: (accepted: ProofAccepted) => ProofAccepted;
}

/** Returns undefined unless the model's textbook chain is a chain for crashes, or part of one. */
export function corollaryFor(model: Model): Corollary | undefined {
  const smallest = allowsAnyCrashes(model) ? textbookModelFor(model) : undefined;
  if (smallest === undefined) return undefined;
  const { n, f, rounds } = smallest;
  const crashModel = { n, f, rounds };
  if (notBuilt('textbook', crashModel)) return undefined;
  const common = {
    crashModel,
    reasons: reasonsFor(model, crashModel),
    transfer: (accepted: ProofAccepted) => ({ ...accepted, model }),
  };
  switch (model.problem?.validity) {
    case 'sender':
      return { ...common, proof: oneChangeProof(crashModel, 'lowest') };
    case 'commit':
      return {
        ...common,
        proof: oneChangeProof(crashModel, 'highest'),
        transfer: ({ start, end, ...accepted }) => ({
          ...accepted,
          model,
          start: withOthersCommitting(start),
          end: withOthersCommitting(end),
        }),
      };
    default:
      return { ...common, proof: textbookProof(crashModel) };
  }
}

/** An input that is equal in all executions makes no views differ, whatever its value is. */
function withOthersCommitting({ inputs, crashes }: Execution): Execution {
  return { inputs: [...inputs].fill(1, 0, -1), crashes };
}

function reasonsFor(model: Model, { f, rounds }: Model): readonly string[] {
  const { values = 2, problem } = model;
  return [
    failuresName(model) !== 'crash' &&
      'The proof uses only crashes, which this failure model allows too.',
    values > 2 && `An algorithm for ${values} values must also work for the inputs 0 and 1.`,
    problem?.validity === 'sender' &&
      "The proof changes only the sender's input, which forces different decisions at its ends.",
    problem?.validity === 'commit' &&
      'The proof changes only the last vote, which decides the outcome if all others are commit.',
    problem?.uniform && 'Uniform agreement implies the agreement that the proof needs.',
    problem?.deadline &&
      `With up to ${count(f, 'crash')}, the correct processes must decide by round ${rounds}, ` +
        'which the proof rules out.',
  ].filter((it) => typeof it === 'string');
}
