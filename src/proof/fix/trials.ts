import type { FixEdit } from '../../support/input/diagnostic.js';
import { editedLines } from '../../support/input/fix.js';
import { type Input, openInput } from '../../support/input/input.js';
import { normalizeLine } from '../../support/text/lookalike.js';
import type { Work } from '../../support/work.js';
import { checkChain } from '../check/check-chain.js';
import type { CheckedChain } from '../check/checked-chain.js';
import { type ChainCheckOptions, run } from '../check/options.js';
import { type ChainFault, codeOf, positionOf } from '../faults/faults.js';
import { SIMILAR } from '../read/markup-rules.js';
import { claimOf, suppliedModel } from '../requirements/requirements.js';
import { readStatements, type StatementText } from '../statements/read-statements.js';
import { isOnLine } from '../statements/statement.js';
import { bodyLines, codeIn, type FaultyDraft, type FixCandidate } from './draft.js';
import { mayHold } from './spot-check.js';

/** Reading a text costs this much, and one more unit for every few characters of statements. */
const READING = { base: 100, characters: 8 };

/** Any other text costs at least one unit for this many characters, however few links it has. */
const CHARACTERS_PER_LINK = 32;

const STEP_SIGN = new RegExp(`${SIMILAR}|=`, 'g');

/** Charging for the pauses of a check also stops one that an edit has made very long. */
const PAUSE_COST = 16;

/** Ends a search. It is no `LimitReached`, which a check would take for one of its own limits. */
export class OutOfWork extends Error {}

/** Checks edited copies of a draft. Every method throws `OutOfWork` once the budget is spent. */
export class FixTrials {
  #left: number;
  /** Larger executions take longer to build and to compare. */
  readonly #weight: number;
  /** The draft's count of links ends at its error, but a trial may read the whole text. */
  readonly #writtenSteps: number;

  /** @param budget for one round, in units of work, each of which is about one step with n=4 */
  constructor(
    readonly draft: FaultyDraft,
    budget: number,
  ) {
    const { n, rounds } = draft.model;
    // A proof with several rounds has more statements, and far more instances.
    this.#left = rounds > 1 ? 4 * budget : budget;
    this.#weight = Math.max(1, (n * n * rounds) / 64);
    this.#writtenSteps = draft.lines.flatMap(
      (it) => normalizeLine(codeIn(it), () => undefined).match(STEP_SIGN) ?? [],
    ).length;
  }

  /** A plain chain needs no such shortcut, because its check stops at the first error. */
  async passesSpotCheck({ edits }: FixCandidate): Promise<boolean> {
    if (!this.draft.checked.statements) return true;
    const text = await this.statements(edits);
    return text !== undefined && this.perform(mayHold(text, edits, this.draft), 1);
  }

  /** Whether the edited file proves the bound, or connects the ends that were required. */
  async completesProof({ edits }: FixCandidate): Promise<boolean> {
    const completes = async (asStatements: boolean): Promise<boolean> => {
      const { status, requirements } = await this.#check(edits, {
        all: false,
        gaps: 'reject',
        asStatements,
      });
      const hasEnds = requirements.from !== undefined && requirements.to !== undefined;
      return status === 'proof' || (status === 'unfinished' && hasEnds);
    };
    // Pieces are read twice by the user's own check, so that comes last.
    const { asStatements } = this.draft.source.options;
    return (!asStatements || (await completes(true))) && completes(false);
  }

  /** The same for a file with gaps, if the user allows those. */
  async completesSketch({ edits }: FixCandidate): Promise<boolean> {
    if (this.draft.source.options.gaps === 'reject') return false;
    const edited = await this.#check(edits, { all: false, gaps: 'decide' });
    return (
      edited.status === 'sketch' &&
      claimOf(edited.model, edited.sketch.start, edited.sketch.end) === 'bound'
    );
  }

  /**
   * Whether the edited statement holds and loses no instance or, in a plain chain, whether the
   * edited links and the next one hold.
   */
  async repairsStep({ edits, added = 0 }: FixCandidate): Promise<boolean> {
    const edited = await this.#check(edits, { all: true, gaps: 'decide' });
    if (edited.status === 'undecided') return false;
    const { faults = [], more = 0 } = edited.status === 'rejected' ? edited.faulty : {};
    const inSteps = faults.filter((it) => !/^claim\.(start|end|links|witness)/.test(codeOf(it)));
    if (more > 0) return false;
    if (edited.statements) return this.#statementHolds(edited, inSteps);
    return inSteps.every((it) => !this.#isNear(it, edits, added));
  }

  /** The statements of the edited text, unless it has a syntax error. */
  async statements(edits: readonly FixEdit[]): Promise<StatementText | undefined> {
    const supplied = suppliedModel(this.draft.source.options);
    const { text } = await readStatements(await this.#open(edits), supplied);
    return text.kind === 'invalid' ? undefined : text;
  }

  /** Runs work that costs this many units between two pauses. */
  perform<T>(work: Work<T>, cost: number): Promise<T> {
    return run(this.draft.source.options, 'trying fixes', this.#counted(work, cost));
  }

  #statementHolds(edited: CheckedChain, faults: readonly ChainFault[]): boolean {
    const { checked, at } = this.draft;
    const [before, after] = [checked, edited].map((it) =>
      it.statements?.file?.lines.find(({ statement }) => isOnLine(statement, at.line)),
    );
    if (after === undefined || after.instances.length < (before?.instances.length ?? 0))
      return false;
    return faults.every((it) => !isOnLine(after.statement, positionOf(it)?.line ?? at.line));
  }

  /** Whether a fault of an edited plain chain is in an edited link, or in the next one. */
  #isNear(found: ChainFault, edits: readonly FixEdit[], added: number): boolean {
    const { fault, at, lines } = this.draft;
    if (found.kind === 'rejected' && fault.kind === 'rejected') {
      const distance = found.rejected.index - fault.rejected.index;
      return distance >= 0 && distance <= added + 1;
    }
    const next = bodyLines(lines).find((it) => it > at.line) ?? at.line;
    const { line = at.line } = positionOf(found) ?? {};
    return line >= at.line && line <= next + edits[0]!.text.split('\n').length - 1;
  }

  async #check(edits: readonly FixEdit[], options: ChainCheckOptions): Promise<CheckedChain> {
    const checked = await checkChain(await this.#open(edits), {
      ...this.draft.source.options,
      ...options,
      keep: undefined,
      pool: undefined,
      perform: (_, work) => this.perform(work, PAUSE_COST),
    });
    // This is charged before the next trial, so that a finished check is not wasted.
    for (const { instances, statement } of checked.statements?.file?.lists ?? [])
      this.#left -= instances.length * statement.terms.length * this.#weight;
    return checked;
  }

  #open(edits: readonly FixEdit[]): Promise<Input> {
    const { lines, source, checked } = this.draft;
    const text = editedLines(lines, edits).join('\n');
    // A plain chain is checked without pauses, and each of its ellipses may be many links.
    const links = Math.max(lines.length, checked.faulty.links) * this.#weight;
    const cost = checked.statements
      ? text.length / READING.characters
      : Math.max(links, this.#writtenSteps, text.length / CHARACTERS_PER_LINK);
    this.#spend(READING.base + cost);
    return openInput(text, source.reading.withoutNotes());
  }

  *#counted<T>(work: Work<T>, cost: number): Work<T> {
    for (let step = work.next(); ; step = work.next()) {
      if (step.done) return step.value;
      this.#spend(cost * this.#weight);
      yield 0;
    }
  }

  #spend(units: number): void {
    this.#left -= units;
    if (this.#left < 0) throw new OutOfWork();
  }
}
