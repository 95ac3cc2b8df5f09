import type { FaultyDraft, FixCandidate } from './draft.js';
import { missingLinks } from './missing-links.js';
import { OwnNotation } from './own-notation.js';
import { slipsIn } from './slips.js';
import { misspelledWord, otherConventions, otherSpellings } from './spellings.js';
import type { Surveyor } from './surveyor.js';
import { suspectTerms } from './suspects.js';
import type { FixTrials } from './trials.js';
import { otherWitnesses } from './witnesses.js';

/** The guesses at what the author of a draft has meant. None of them has been tried yet. */
export class Candidates {
  readonly word: FixCandidate | undefined;
  /** The edits that keep the author's executions, so it is enough that they repair their step. */
  readonly repairs: readonly FixCandidate[];
  /** The edits that add links. They take work to find, so `findInsertions` sets them. */
  insertions: readonly FixCandidate[] = [];
  readonly #notation: OwnNotation;

  constructor(readonly draft: FaultyDraft) {
    this.#notation = new OwnNotation(draft);
    this.word = misspelledWord(draft);
    this.repairs = this.word
      ? [this.word]
      : [...otherWitnesses(this.#notation), ...otherSpellings(this.#notation)];
  }

  *smallEdits({ statements, original }: Surveyor): Generator<FixCandidate> {
    yield* this.repairs;
    const isRead = original.unreadable.length === 0;
    yield* slipsIn(this.#notation, suspectTerms(this.draft, isRead ? statements : []));
  }

  conventions(): readonly FixCandidate[] {
    return otherConventions(this.#notation);
  }

  async findInsertions(trials: FixTrials): Promise<readonly FixCandidate[]> {
    this.insertions = await trials.perform(missingLinks(this.#notation), 2);
    return this.insertions;
  }
}
