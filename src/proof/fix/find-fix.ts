import type { Diagnostic } from '../../support/input/diagnostic.js';
import { fixOf } from '../../support/input/fix.js';
import type { RejectedChain } from '../check/checked-chain.js';
import { type ChainFault, codeOf } from '../faults/faults.js';
import { draftOf, type FaultyDraft, type FixCandidate, lineNamingPn } from './draft.js';
import { missingLinks } from './missing-links.js';
import { nameLetters, slipsOn } from './slips.js';
import { otherConventions, otherSpellings } from './spellings.js';
import { relevanceTest, suspectLines } from './suspects.js';
import { FixTrials, OutOfWork } from './trials.js';
import { otherWitnesses } from './witnesses.js';

/*
 * Searches for an edit that removes an error from a draft. The candidates are only guesses, made
 * from the text as it was typed. What makes one a fix is that `checkChain` has checked the result.
 */

interface CandidateKind {
  readonly find: (trials: FixTrials) => Iterable<FixCandidate> | Promise<Iterable<FixCandidate>>;
  /** What must hold afterwards: the whole `proof`, a `sketch` of it, or only the `step`. */
  readonly repairs: 'step' | 'sketch' | 'proof';
  /** The units of work after which the remaining candidates of this kind are skipped. */
  readonly budget: number;
}

/** From the smallest edits to the largest. */
const CANDIDATES: readonly CandidateKind[] = [
  { find: ({ draft }) => otherWitnesses(draft), repairs: 'step', budget: 10_000 },
  { find: ({ draft }) => otherSpellings(draft), repairs: 'step', budget: 5_000 },
  { find: singleSlips, repairs: 'proof', budget: 22_000 },
  { find: ({ draft }) => otherConventions(draft), repairs: 'sketch', budget: 4_000 },
  { find: (it) => it.perform(missingLinks(it.draft), 1), repairs: 'step', budget: 15_000 },
];

/** No slip in a step causes these errors. */
const NOT_SLIPS = ['claim.model', 'claim.witness', 'claim.links', 'chain.empty', 'format.too-long'];

interface TriedFix extends Required<Pick<Diagnostic, 'hint' | 'fix'>> {
  readonly addsLinks: boolean;
}

/** The first candidate that completes the proof, or else the first that repairs its step. */
export async function findFix(
  checked: RejectedChain,
  fault: ChainFault,
): Promise<TriedFix | undefined> {
  const draft = draftOf(checked, fault);
  if (draft === undefined || NOT_SLIPS.includes(codeOf(fault))) return undefined;
  const offer = ({ edits, question, added }: FixCandidate, result: string): TriedFix => ({
    hint: `${question} ${result}`,
    fix: fixOf(draft.lines, edits),
    addsLinks: added !== undefined,
  });
  let repair: FixCandidate | undefined;
  for (const kind of CANDIDATES) {
    const { completing, repairing } = await tryKind(kind, new FixTrials(draft, kind.budget));
    if (completing) return offer(completing, 'The proof is then complete.');
    repair ??= repairing;
  }
  // If the numbering is the mistake, then repairing one step would lead away from the proof.
  if (lineNamingPn(draft.lines, checked)) return undefined;
  return repair && offer(repair, 'This step then holds.');
}

interface Passed {
  readonly completing?: FixCandidate;
  readonly repairing?: FixCandidate | undefined;
}

async function tryKind({ find, repairs }: CandidateKind, trials: FixTrials): Promise<Passed> {
  const isEnough = async (candidate: FixCandidate): Promise<boolean> =>
    repairs === 'step'
      ? trials.repairsStep(candidate)
      : repairs === 'sketch' && trials.completesSketch(candidate);
  let repairing: FixCandidate | undefined;
  try {
    for (const candidate of await find(trials)) {
      if (!(await trials.passesSpotCheck(candidate))) continue;
      if (await trials.completesProof(candidate)) return { completing: candidate };
      if (!repairing && (await isEnough(candidate))) repairing = candidate;
    }
  } catch (error) {
    if (!(error instanceof OutOfWork)) throw error;
  }
  return { repairing };
}

async function singleSlips(trials: FixTrials): Promise<Iterable<FixCandidate>> {
  const { draft } = trials;
  const text = draft.checked.statements && (await trials.statements([]));
  return relevantSlips(draft, suspectLines(draft, text?.groups.flat() ?? []));
}

function* relevantSlips(draft: FaultyDraft, suspects: readonly number[]): Generator<FixCandidate> {
  const letters = nameLetters(draft.lines);
  const isRelevant = relevanceTest(draft);
  for (const line of suspects)
    for (const slip of slipsOn(line, draft.lines, letters))
      if (isRelevant(slip.edits[0]!)) yield slip;
}
