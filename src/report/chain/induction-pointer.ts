import { failuresName } from '../../model/failures/adversary.js';
import { isPlainConsensus } from '../../model/problem/question.js';
import type { DiagnosedChain } from '../../proof/advice/choose-advice.js';
import { isForbiddenGap, positionOf } from '../../proof/faults/faults.js';
import type { Goal } from '../../proof/verdict/goal.js';
import type { FinalVerdict } from '../../proof/verdict/judge.js';
import { provableRounds } from '../../similarity/generate/provable.js';
import { readableText } from '../../support/input/bytes.js';
import type { Input } from '../../support/input/input.js';

/* With two or more rounds, the proof is an induction, which only a `.proof` file can state. */

export const STARTER_FILE = 'mine.proof';

const INDUCTION_WORD = /\b(?:lemma|claim|indu[ck]ti[ov]|base case|hypothesis)/i;

/** A text with its verdict, and the goal that it was judged by. */
export interface JudgedText {
  readonly input: Input;
  readonly verdict: FinalVerdict;
  readonly goal: Goal;
}

/** Whether a draft shows that its author needs a proof with lemmas. */
export function needsInduction(
  chain: DiagnosedChain,
  { input, verdict, goal }: JudgedText,
): boolean {
  if (!hasInduction(chain, input, goal)) {
    return false;
  }
  const arguesInWords = verdict.word === 'invalid' && INDUCTION_WORD.test(startOf(input));
  return isProofForFewerRounds(chain, verdict) || hasGeneralGap(chain) || arguesInWords;
}

/** Says how to start a proof with lemmas in the file `name`. The sentence has no full stop. */
export function pointerToInduction(name = STARTER_FILE): string {
  return (
    `For an induction on the rounds, start with "sameview new proof -o ${name}", and read ` +
    '"The lemma for every f" in the manual (docs/general-proofs.md)'
  );
}

/** Whether the starter's proof fits the model, and has an inductive step there. */
function hasInduction({ model }: DiagnosedChain, input: Input, goal: Goal): boolean {
  if (model === undefined) {
    // The reader has stopped above the model line, or the text is meant for every f.
    const faulty = goal.faulty ?? /\bf\s*=\s*(\d+)/.exec(startOf(input))?.[1];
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

function startOf({ head }: Input): string {
  return readableText(head);
}
