import { whyNoProof } from '../../similarity/generate/provable.js';
import { once } from '../../support/collections/lazy.js';
import type { FixEdit } from '../../support/input/diagnostic.js';
import { editedLines } from '../../support/input/fix.js';
import { mayLackLink } from '../check/checked-chain.js';
import { codeOf } from '../faults/faults.js';
import type { FinalVerdict } from '../verdict/judge.js';
import type { FixBudget } from './budget.js';
import { isConvincing } from './convincing.js';
import {
  draftOf,
  type FaultyDraft,
  type FixCandidate,
  isForAnySize,
  lineNamingPn,
  tokensOf,
} from './draft.js';
import { verdictAfter } from './edit-verdict.js';
import { EditGate } from './gate.js';
import { missingLinks } from './missing-links.js';
import { OUTCOMES } from './outcomes.js';
import { OwnNotation } from './own-notation.js';
import type { ScoredDraft } from './scored-draft.js';
import { DraftScorer } from './scorer.js';
import type {
  CandidateGroup,
  EditedDraft,
  EditProgress,
  EditTrial,
  Fixable,
  FixOffer,
  ScoredTrial,
} from './search.js';
import { slipsIn } from './slips.js';
import { misspelledWord, otherConventions, otherSpellings } from './spellings.js';
import { suspectTerms } from './suspects.js';
import { FixTrials, type TrialTest } from './trials.js';
import { otherWitnesses } from './witnesses.js';

/** The candidates for an error in a chain, and how each of them is tried and scored. */
export class FixableChain implements Fixable<ScoredDraft> {
  readonly maxFinalists = 3;
  readonly hasOneStepPerLine = false;
  /** Whether the gate has refused an edit that completes the proof. */
  hasRefusedCompletion = false;
  readonly #notation: OwnNotation;
  readonly #word: FixCandidate | undefined;
  /** The edits that keep the author's executions, so it is enough that they repair their step. */
  readonly #repairs: readonly FixCandidate[];
  /** The edits that add links. They take work to find, so they are kept for the repair. */
  #insertions: readonly FixCandidate[] = [];
  readonly #gate: EditGate;
  readonly #trials: FixTrials;
  /** The trials with one more process, if the draft is written for any n. */
  readonly #larger: FixTrials | undefined;
  readonly #scorer = once(() => DraftScorer.of(this.#trials));

  /** @param isExcluded says which candidates would contradict what is known about the error */
  constructor(
    readonly draft: FaultyDraft,
    readonly budget: FixBudget,
    readonly isExcluded: (candidate: FixCandidate) => boolean = () => false,
  ) {
    this.#notation = new OwnNotation(draft);
    this.#word = misspelledWord(draft);
    this.#repairs = this.#word
      ? [this.#word]
      : [...otherWitnesses(this.#notation), ...otherSpellings(this.#notation)];
    this.#gate = new EditGate(draft);
    this.#trials = new FixTrials(draft, budget);
    this.#larger = isForAnySize(draft)
      ? new FixTrials(draft, budget, draft.model.n + 1)
      : undefined;
  }

  /** The small edits are many, so they get the largest share. */
  guesses(): readonly CandidateGroup<EditTrial<ScoredDraft>>[] {
    const { fault } = this.draft;
    const startsPiece = fault.kind === 'unreadable' && fault.startsPiece;
    const check = this.#check.bind(this);
    const score = this.#score.bind(this);
    return [
      { share: 0.2, attempt: check, candidates: () => (startsPiece ? this.#repairs : []) },
      { share: 0.7, attempt: score, candidates: async () => this.#slips(await this.#scorer()) },
      { share: 0.4, attempt: score, candidates: () => otherConventions(this.#notation) },
      // Inserted links would hide a typo, so they come last.
      { share: 0.4, attempt: check, candidates: () => this.#findInsertions() },
    ];
  }

  *#slips(scorer: DraftScorer): Generator<FixCandidate> {
    yield* this.#repairs;
    yield* slipsIn(this.#notation, suspectTerms(this.draft, scorer));
  }

  async #findInsertions(): Promise<readonly FixCandidate[]> {
    this.#insertions = await this.#trials.perform(missingLinks(this.#notation), 2);
    return this.#insertions;
  }

  /** Scores the edited draft, and checks it in full only if it may be complete. */
  async #score(candidate: FixCandidate): Promise<EditTrial<ScoredDraft> | undefined> {
    const scorer = await this.#scorer();
    const result = this.isExcluded(candidate) ? undefined : await scorer.score(candidate.edits);
    if (result === undefined) {
      return undefined;
    }

    const completion = this.#mayBeComplete(result) ? await this.#check(candidate) : undefined;
    const isRanked =
      !candidate.mustComplete &&
      scorer.isProgress(result) &&
      !(candidate.isTypo && scorer.original.isRetracedBy(result));
    return isRanked ? { ...completion, candidate, result } : completion;
  }

  #mayBeComplete({ falseSigns, connectsEnds, model }: ScoredDraft): boolean {
    const hasOtherEnds = Boolean(
      model.problem || model.values || this.draft.checked.requirements.to,
    );
    // The scorer does not know that a neighbour's clause can rescue a statement.
    const mayHold = falseSigns === 0 || tokensOf(this.draft, 'bound').length > 0;
    return mayHold && (connectsEnds || hasOtherEnds);
  }

  /** Returns a trial if the candidate completes the proof and passes the gate. */
  async #check(candidate: FixCandidate): Promise<EditTrial<ScoredDraft> | undefined> {
    if (this.isExcluded(candidate) || !(await this.#trials.completesProof(candidate))) {
      return undefined;
    }
    const larger = this.#larger;
    const isGeneral = larger && (await larger.completesProof(candidate));
    const sizes = [this.draft.model.n, ...(isGeneral ? [larger.model.n] : [])];

    const objection = await this.#gate.objectionTo(candidate.edits, sizes);
    if (objection) {
      this.hasRefusedCompletion ||= objection.kind !== 'skipped';
      return undefined;
    }
    return { candidate, completes: isGeneral || !larger ? 'every-size' : 'one-size' };
  }

  /** Only trials that get further have a score, so what remains is to ask the gate. */
  async progressOf({ candidate }: ScoredTrial<ScoredDraft>): Promise<EditProgress> {
    // If no proof exists, a false step is hardly a slip, and the usual hint says why.
    if (whyNoProof(this.draft.model)) {
      return 'refused';
    }
    // There may be many trials, and the gate reads the whole text for each of them.
    this.#trials.spendOnReading(editedLines(this.draft.lines, candidate.edits));
    return (await this.#gate.admits(candidate.edits)) ? 'further' : 'refused';
  }

  async outcomeOf(trial: ScoredTrial<ScoredDraft>): Promise<string | undefined> {
    const scorer = await this.#scorer();
    const outcome = scorer.achievement(trial.result);
    if (!outcome || !isConvincing(trial, this.draft, scorer.original, this.#repairs)) {
      return undefined;
    }
    // The scorer knows only which signs hold, so a full check must confirm that the error is gone.
    const wholeStep = outcome === OUTCOMES.stepHolds;
    const isKept =
      (await this.#trials.removesError(trial.candidate, { wholeStep })) &&
      (!wholeStep || (await this.#trials.passesInRange('repairsStep', trial.candidate)));
    return isKept ? outcome : undefined;
  }

  async after({
    candidate,
  }: ScoredTrial<ScoredDraft>): Promise<EditedDraft<ScoredDraft> | undefined> {
    const edited = await this.#trials.check(candidate.edits, { all: false });
    if (edited.status !== 'rejected' || edited.source === undefined) {
      return undefined;
    }

    const { options, goal } = this.draft.source;
    const source = { ...edited.source, options, goal };
    const next = draftOf({ ...edited, source }, edited.faulty.faults[0]);
    const keepsError = !(await this.#trials.removesError(candidate));
    return next && { draft: new FixableChain(next, this.budget), keepsError };
  }

  /** The edits that keep the author's executions, even if they are not the only way on. */
  repairs(): readonly CandidateGroup<FixOffer<ScoredDraft>>[] {
    const { fault } = this.draft;
    const trials = this.#trials;
    const group = (
      candidates: readonly FixCandidate[],
      test: TrialTest,
      outcome: string,
    ): CandidateGroup<FixOffer<ScoredDraft>> => ({
      // The other groups must leave about half of the budget for a misspelled word.
      share: this.#word && outcome !== OUTCOMES.wordIsRead ? 0.3 : 1,
      candidates: () => candidates.filter((candidate) => !this.isExcluded(candidate)),
      attempt: async (candidate) =>
        (await trials[test](candidate)) &&
        (await this.#gate.admits(candidate.edits)) &&
        (await trials.passesInRange(test, candidate))
          ? { candidate, outcome }
          : undefined,
    });

    // A misspelled word is corrected even if its step is then false.
    const respelling = group(this.#word ? [this.#word] : [], 'removesError', OUTCOMES.wordIsRead);
    if (mayLackLink({ code: codeOf(fault) }) || (fault.kind === 'rejected' && fault.isGap)) {
      return [respelling];
    }

    const namesPn = lineNamingPn(this.draft) !== undefined;
    const conventions = otherConventions(this.#notation).filter((it) => !it.mustComplete);
    return [
      group(namesPn ? [] : this.#repairs, 'repairsStep', OUTCOMES.stepHolds),
      group(conventions, 'repairsAll', OUTCOMES.allHold),
      group(namesPn ? [] : this.#insertions, 'repairsStep', OUTCOMES.stepHolds),
      respelling,
    ];
  }

  completesRange(candidate: FixCandidate): Promise<boolean> {
    return this.#trials.passesInRange('completesProof', candidate);
  }

  verdictAfter(edits: readonly FixEdit[]): Promise<FinalVerdict> {
    return verdictAfter(this.draft, edits);
  }
}
