import { type Model, modelFault } from '../../kernel/model/model.js';
import { defaultRounds } from '../../model/failures/whole-bound.js';
import { whyNoProof } from '../../similarity/generate/provable.js';
import { once } from '../../support/collections/lazy.js';
import type { FixEdit } from '../../support/input/diagnostic.js';
import { editedLines, fixOf } from '../../support/input/fix.js';
import { type Input, openInput } from '../../support/input/input.js';
import type { Reading } from '../../support/input/reading.js';
import { checkAgain } from '../check/check-again.js';
import type { CheckedChain, CheckedSource } from '../check/checked-chain.js';
import type { ChainCheckOptions } from '../check/options.js';
import { type ChainFault, codeOf } from '../faults/faults.js';
import { asksForBound, suppliedModel } from '../requirements/requirements.js';
import { readStatements } from '../statements/read-statements.js';
import { FixBudget } from './budget.js';
import { codeIn } from './draft.js';
import { type DraftSpan, type DraftTerm, type DraftTerms, draftTerms } from './draft-terms.js';
import { mistakenLetter, usesOf } from './model-letters.js';
import { countsFromOne, mentionsOfP0 } from './numbering.js';
import { losesAnything, type Tally, tallyOf } from './tally.js';

/** A chain that is to be edited, and the model in which it was checked. */
interface EditedChain {
  readonly source: CheckedSource;
  readonly lines: readonly string[];
  readonly model: Model;
  /** The error that the edit is for, if there is one. */
  readonly fault?: ChainFault;
}

/** Why an edit may not be offered. */
export type Objection =
  | { readonly kind: 'loses-comment' | 'skipped' | 'vacuous' }
  /** The edited text would aim at a bound that no chain can prove. */
  | { readonly kind: 'unprovable' }
  /** The author counts from p1, and the edit names p0. */
  | { readonly kind: 'names-p0' }
  /** The author takes n, f or r for a variable, and the edit shifts it to fit its fixed value. */
  | { readonly kind: 'bends-index' }
  /** In this model, the edited text fails, says less, or says more that is false. */
  | { readonly kind: 'harms'; readonly model: Model };

/** A size at which an edit must do no harm, and what the text amounts to there before the edit. */
interface Baseline {
  readonly model: Model;
  readonly options: ChainCheckOptions;
  /** Undefined if the text cannot be read at this size, or is too large to count. */
  readonly tally: () => Promise<Tally | undefined>;
}

/** The share of a budget that one size may use. It is smallest in a range, which has many sizes. */
const SHARES = { whole: 1, larger: 0.5, inRange: 0.25 } as const;

/** Decides whether an edit to a chain may be offered, be it a fix, a guess or a next line. */
export class EditGate {
  readonly #own: Baseline;
  readonly #larger: Baseline | undefined;
  readonly #asked = once(() => this.#askedSizes());
  readonly #draft = once(() => draftTerms(this.chain.lines, this.chain.source));
  readonly #mistakenLetter = once(() => mistakenLetter(this.#draft(), this.chain.model));
  readonly #countsFromOne = once(() => countsFromOne({ ...this.#draft(), ...this.chain }));
  /** The other sizes share a budget, because a range may have a thousand of them. */
  readonly #budget = new FixBudget();

  constructor(readonly chain: EditedChain) {
    const { source, model } = chain;
    const larger = { ...model, n: Math.max(model.n + 1, model.f + 2) };
    this.#own = this.#baseline(model, source.options, new FixBudget(), SHARES.whole);
    this.#larger = modelFault(larger)
      ? undefined
      : this.#baseline(larger, optionsFor(source.options, larger), this.#budget, SHARES.larger);
  }

  /** Whether there is no objection to some edits. */
  async admits(edits: readonly FixEdit[], completeFor: readonly number[] = []): Promise<boolean> {
    return (await this.objectionTo(edits, completeFor)) === undefined;
  }

  /**
   * An edit must keep every comment and the author's conventions, and make nothing false, vacuous,
   * skipped or unreadable. That must hold at each size that was asked for, and at a larger one if
   * the text has variables.
   * @param completeFor the numbers of processes for which the edited text is known to be a proof
   */
  async objectionTo(
    edits: readonly FixEdit[],
    completeFor: readonly number[] = [],
  ): Promise<Objection | undefined> {
    const { lines, source } = this.chain;
    const edited = editedLines(lines, edits);
    const input = await this.#open(edited);
    const { text } = await readStatements(input, suppliedModel(source.options));
    const editedDraft = draftTerms(edited, source);
    const objection =
      objectionToText(lines, edits, input.reading) ??
      this.#objectionToModel(editedDraft) ??
      (await this.#objectionToNotation(edits, editedDraft));
    if (objection) return objection;

    const tally = await tallyOf(text, source.options, new FixBudget(), SHARES.whole);
    if (await this.#isVacuous(editedDraft, tally)) return { kind: 'vacuous' };

    const sizes = [this.#own, ...(tally?.hasVariables && this.#larger ? [this.#larger] : [])];
    for (const size of sizes.filter(({ model }) => !completeFor.includes(model.n))) {
      if (await this.#losesAt(size, edited, size === this.#own ? tally : undefined))
        return { kind: 'harms', model: size.model };
    }
    return this.#objectionInRange(edited);
  }

  /** Where the bound cannot be proven, an edit may only make the text readable. */
  #objectionToModel({ model = this.chain.model }: DraftTerms): Objection | undefined {
    const { source, fault } = this.chain;
    const isRespelling = fault !== undefined && codeOf(fault) === 'format.syntax';
    const isInVain = asksForBound(source.options.requirements ?? {}) && whyNoProof(model);
    return isInVain && !isRespelling ? { kind: 'unprovable' } : undefined;
  }

  /** An edit must not rely on a meaning of the notation that its author evidently does not use. */
  async #objectionToNotation(
    edits: readonly FixEdit[],
    edited: DraftTerms,
  ): Promise<Objection | undefined> {
    if (this.#bendsIndex(edits, edited)) return { kind: 'bends-index' };

    const addsP0 = mentionsOfP0(edited) > mentionsOfP0(this.#draft());
    return addsP0 && (await this.#countsFromOne()) ? { kind: 'names-p0' } : undefined;
  }

  /** Whether an edit changes an index with a mistaken letter, and does not rename it throughout. */
  #bendsIndex(edits: readonly FixEdit[], edited: DraftTerms): boolean {
    const mistaken = this.#mistakenLetter();
    if (mistaken === undefined) return false;

    const isEdited = ({ line, from, to }: DraftSpan): boolean =>
      edits.some(
        (edit) => edit.line === line && edit.column <= to && from < edit.column - 1 + edit.length,
      );
    return usesOf(mistaken, this.#draft()).some(isEdited) && usesOf(mistaken, edited).length > 0;
  }

  /** Whether an edit adds `X ~ X`, or empties a statement. A complete proof is no excuse. */
  async #isVacuous(edited: DraftTerms, after: Tally | undefined): Promise<boolean> {
    const repetitions = repetitionsIn(edited);
    if (repetitions > 0 && repetitions > repetitionsIn(this.#draft())) return true;
    if (!after || after.emptyStatements === 0) return false;
    return after.emptyStatements > ((await this.#own.tally())?.emptyStatements ?? 0);
  }

  /**
   * Finds the first requested size at which an edit does harm. It compares the verdicts as well as
   * the tallies, because a size may be too large to count.
   */
  async #objectionInRange(edited: readonly string[]): Promise<Objection | undefined> {
    for (const { standing, ...size } of await this.#asked()) {
      const falls = standing > 0 && standingOf(await this.#check(edited, size.options)) < standing;
      if (falls || (await this.#losesAt(size, edited))) return { kind: 'harms', model: size.model };
    }
    return undefined;
  }

  /** Whether the edited text says less at a size, or more that is false, and is no proof there. */
  async #losesAt(size: Baseline, edited: readonly string[], known?: Tally): Promise<boolean> {
    const before = await size.tally();
    if (before === undefined) return false;

    const after = known ?? (await this.#tally(edited, size.options, new FixBudget(), SHARES.whole));
    if (after && !losesAnything(before, after, edited)) return false;
    return (await this.#check(edited, { ...size.options, gaps: 'reject' })).status !== 'proof';
  }

  /** The sizes of a range, apart from those whose model the text does not fit. */
  async #askedSizes(): Promise<readonly (Baseline & { readonly standing: number })[]> {
    const { source, lines } = this.chain;
    const sizes = [];
    for (const otherSize of source.options.otherSizes?.() ?? []) {
      const options = { ...source.options, ...otherSize };
      const checked = await this.#check(lines, options);
      const isMisfit =
        checked.status === 'rejected' && codeOf(checked.faulty.faults[0]) === 'claim.model';
      if (checked.model === undefined || isMisfit) continue;
      const size = this.#baseline(checked.model, options, this.#budget, SHARES.inRange);
      sizes.push({ ...size, standing: standingOf(checked) });
    }
    return sizes;
  }

  #baseline(model: Model, options: ChainCheckOptions, budget: FixBudget, share: number): Baseline {
    const tally = once(() => this.#tally(this.chain.lines, options, budget, share));
    return { model, options, tally };
  }

  async #tally(
    lines: readonly string[],
    options: ChainCheckOptions,
    budget: FixBudget,
    share: number,
  ): Promise<Tally | undefined> {
    const read = await readStatements(await this.#open(lines), suppliedModel(options));
    return tallyOf(read.text, options, budget, share);
  }

  #check(lines: readonly string[], options: ChainCheckOptions): Promise<CheckedChain> {
    return checkAgain({ ...this.chain.source, text: lines.join('\n'), options }, { all: false });
  }

  #open(lines: readonly string[]): Promise<Input> {
    return openInput(lines.join('\n'), this.chain.source.reading.withoutNotes());
  }
}

/**
 * The part of the gate that applies to any text. An edit must keep every comment, and must not hide
 * its error by making the reader skip a line as prose.
 * @param reading the reading of the edited text
 */
export function objectionToText(
  lines: readonly string[],
  edits: readonly FixEdit[],
  { skippedLines }: Reading,
): Objection | undefined {
  const isSkipped = ({ line }: { readonly line: number }): boolean => skippedLines.has(line);
  if (skippedLines.size > 0 && fixOf(lines, edits, '\n').lines.some(isSkipped))
    return { kind: 'skipped' };

  const edited = editedLines(lines, edits);
  // A // must become a # before its line can be read.
  const commentOf = (line = ''): string =>
    line.slice(codeIn(line).length).trim().replace(/^\/\//, '');
  const keepsComment = ({ line }: FixEdit) =>
    edited[line - 1]?.includes(commentOf(lines[line - 1]));
  return edits.every(keepsComment) ? undefined : { kind: 'loses-comment' };
}

/** Counts the steps such as `X ~ X`. This needs only the terms, so the text may have errors. */
function repetitionsIn({ terms }: DraftTerms): number {
  const spelling = (term?: DraftTerm): string | undefined =>
    term?.body.typed.replace(/[\s{}]/g, '');
  const isRepeated = (term: DraftTerm, i: number): boolean =>
    term.sign !== undefined && term.tokens.length > 0 && spelling(term) === spelling(terms[i - 1]);
  return terms.filter(isRepeated).length;
}

/** Ranks a verdict: 2 for a proof, 1 for another text that passes, and 0 for one that fails. */
function standingOf({ status }: CheckedChain): number {
  if (status === 'proof') return 2;
  return status === 'unfinished' || status === 'sketch' ? 1 : 0;
}

/** The options that check a text in a model with another number of processes than its own. */
export function optionsFor(options: ChainCheckOptions, model: Model): ChainCheckOptions {
  const { requirements = {} } = options;
  const rounds = requirements.leavesRoundsOpen && { rounds: defaultRounds(model) };
  const required = requirements.model && { ...requirements.model, n: model.n, ...rounds };
  // The required ends are executions of the other size.
  const resized = { ...requirements, model: required, from: undefined, to: undefined };
  return { ...options, replacementN: model.n, requirements: resized, ends: undefined };
}
