import { failuresName } from '../../model/failures/adversary.js';
import { isPlainConsensus } from '../../model/problem/question.js';
import type { DiagnosedChain } from '../../proof/advice/choose-advice.js';
import { isForbiddenGap, positionOf } from '../../proof/faults/faults.js';
import type { FinalVerdict } from '../../proof/verdict/judge.js';
import { provableRounds } from '../../similarity/generate/provable.js';
import { readableText } from '../../support/input/bytes.js';
import type { Input } from '../../support/input/input.js';
import type { Context } from '../framework/host/context.js';
import type { InputFile } from '../framework/input/input.js';
import { unusedName } from '../framework/output/unused-name.js';
import type { CheckGoal } from './goal.js';
import type { CheckerSettings } from './request.js';

/* With two or more rounds, the proof is an induction, which only a `.proof` file can state. */

const INDUCTION_WORD = /\b(?:lemma|claim|indu[ck]ti[ov]|base case|hypothesis)/i;

/**
 * Says how to start a proof with lemmas, if a draft shows that its author needs one. The sentence
 * has no full stop.
 */
export async function inductionPointer(
  context: Context,
  { input }: InputFile,
  chain: DiagnosedChain,
  verdict: FinalVerdict,
  goal: CheckGoal,
  { hints }: CheckerSettings,
): Promise<string | undefined> {
  if (hints === 'few' || !hasInduction(chain, input, goal)) {
    return undefined;
  }
  if (!isProofForFewerRounds(chain, verdict) && !hasGeneralGap(chain)) {
    const arguesInWords =
      verdict.word === 'invalid' && INDUCTION_WORD.test(readableText(input.head));
    if (!arguesInWords) {
      return undefined;
    }
  }

  const name = await unusedName(context.unwatchedFiles ?? context.files, 'mine.proof');
  return (
    `For an induction on the rounds, start with "sameview new proof -o ${name}", and read ` +
    '"The lemma for every f" in the manual (docs/general-proofs.md)'
  );
}

/** Whether the starter's proof fits the model, and has an inductive step there. */
function hasInduction({ model }: DiagnosedChain, input: Input, goal: CheckGoal): boolean {
  if (model === undefined) {
    // The reader has stopped above the model line, or the text is meant for every f.
    const faulty = goal.faulty ?? /\bf\s*=\s*(\d+)/.exec(readableText(input.head))?.[1];
    return faulty === undefined || Number(faulty) >= 2;
  }

  const isConsensus = model.problem === undefined || isPlainConsensus(model.problem);
  const rounds = goal.rounds ?? provableRounds(model);
  return isConsensus && failuresName(model) === 'crash' && rounds >= 2;
}

function isProofForFewerRounds(chain: DiagnosedChain, { shortfalls }: FinalVerdict): boolean {
  if (chain.status === 'rejected') {
    return chain.diagnosis.causes[0]?.needsInduction === true;
  }
  return chain.status === 'proof' && shortfalls.some(({ kind }) => kind === 'rounds');
}

/** Whether a gap has variables, so that it states a lemma which the author has not proved. */
function hasGeneralGap(chain: DiagnosedChain): boolean {
  switch (chain.status) {
    case 'sketch':
      return chain.sketch.gaps.some(({ at }) => at.variables !== undefined);
    case 'undecided':
      return chain.diagnostic.at?.variables !== undefined;
    case 'rejected': {
      const [fault] = chain.faulty.faults;
      return isForbiddenGap(fault) && positionOf(fault)?.variables !== undefined;
    }
    default:
      return false;
  }
}
