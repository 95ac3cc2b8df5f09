import type { Invalid } from '../../../support/input/diagnostic.js';
import type { ReadingGuess } from '../../../support/input/reading.js';
import type { Work } from '../../../support/work.js';
import type { ChainRequirements } from '../../requirements/requirements.js';
import type { FileInstances } from '../file-instances.js';
import { linksSuffice } from '../find-path.js';
import type { InstanceList } from '../instances.js';
import type { StatementText } from '../read-statements.js';
import { checkInstances } from '../stated-links.js';
import { type ChainStatement, firstLineOf, guessAbout } from '../statement.js';
import { forValues, type HoldingStatement, type StatementTrials } from '../trials.js';
import type { AlternativeReading } from './alternative.js';
import {
  rowByRow,
  withNeighboursClause,
  withoutSharedBound,
  withoutSharedOrBorrowed,
  withSkippedValues,
} from './clauses.js';
import { DefinitionGuesses } from './definitions.js';
import { clausesCountingDown, failuresCountingDown, stepGuesses } from './lists.js';

/*
 * A guess matters if another plausible reading would change the outcome. That reading may be false,
 * hold where the statement is false, or give the links that a proof lacks. Guesses become notes,
 * and never change a verdict.
 */

interface Doubt extends AlternativeReading {
  /** The statement as it was read. */
  readonly actual: ChainStatement;
}

interface MoreLinks {
  readonly doubt: Doubt;
  readonly links: HoldingStatement;
}

/** Telling which readings a proof needs takes one check of the file for each. */
const MAX_COMPARED = 12;

/** Records the guesses that matter in a file. */
export class FileGuesses {
  readonly #doubts: readonly Doubt[];

  constructor(
    readonly file: FileInstances,
    readonly trials: StatementTrials,
  ) {
    const reversed = failuresCountingDown(trials);
    this.#doubts = this.#doubtsFrom((list) => [
      ...rowByRow(list.statement),
      ...withSkippedValues(list),
      ...withoutSharedBound(list.statement),
      ...clausesCountingDown(list.statement),
      ...reversed(list.statement),
    ]);
  }

  /** Records those that may hide a false claim. They matter even in a finished proof. */
  *recordHiddenClaims(): Work<void> {
    const { file, trials } = this;
    for (const guess of [...file.lines.flatMap(capGuesses), ...stepGuesses(file.text)])
      trials.reading.guess(guess);
    yield* new DefinitionGuesses(file.text, trials).record();
    for (const doubt of this.#doubts.filter((it) => it.mayBeFalse)) {
      const other = yield* (doubt.trials ?? trials).of(doubt.statement);
      if (other.verdict === 'false' && (yield* trials.of(doubt.actual)).verdict !== 'false')
        this.#record(doubt, `the statement would be false${forValues(other.values)}`);
    }
  }

  /** Records those that may be the reason why the file is no proof. */
  *recordObstacles(requirements: ChainRequirements): Work<void> {
    const { file, trials } = this;
    const misplaced = this.#doubtsFrom(({ statement }) => [
      ...withNeighboursClause(statement, file.text.layout),
      ...withoutSharedOrBorrowed(statement, file.text.layout),
    ]);
    const more: MoreLinks[] = [];
    for (const doubt of [...this.#doubts, ...misplaced]) {
      const links = yield* (doubt.trials ?? trials).of(doubt.statement);
      if (links.verdict === 'unknown' && doubt.mayRescue)
        this.#record(doubt, 'it might hold, but it is too large to try that');
      if (links.verdict !== 'holds') continue;
      if ((yield* trials.of(doubt.actual)).verdict !== 'false') more.push({ doubt, links });
      else if (doubt.mayRescue) this.#record(doubt, 'the statement would hold');
    }
    for (const { doubt } of yield* this.#needed(more, requirements))
      this.#record(doubt, 'the statement would give links that the chain lacks');
  }

  /** The readings whose links complete the chain, if all of them together do. */
  *#needed(all: readonly MoreLinks[], requirements: ChainRequirements): Work<readonly MoreLinks[]> {
    const { file, trials } = this;
    function* suffice(more: readonly MoreLinks[]): Work<boolean> {
      const parts = [file.wider ?? file, ...more.map((it) => it.links)];
      const stated = yield* checkInstances(parts, trials.connector.model);
      return stated.faults.isEmpty && linksSuffice(stated, requirements);
    }
    if (all.length === 0 || file.tooLarge) return [];
    if (!(yield* suffice(all)) || (yield* suffice([]))) return [];
    let needed = all;
    for (const one of all.slice(0, MAX_COMPARED)) {
      const others = needed.filter((it) => it !== one);
      if (yield* suffice(others)) needed = others;
    }
    return needed;
  }

  #doubtsFrom(
    alternatives: (list: InstanceList) => readonly AlternativeReading[],
  ): readonly Doubt[] {
    return this.file.lines.flatMap((list) =>
      alternatives(list).map((it) => ({ ...it, actual: list.statement })),
    );
  }

  #record(doubt: Doubt, otherwise: string): void {
    this.trials.reading.guess(guessFrom(doubt, otherwise));
  }
}

/** Records the guesses that may leave a statement with no instance, as in `for all k and q ≠ k`. */
export function* recordCausesOf(
  error: Invalid,
  text: StatementText,
  trials: StatementTrials,
): Work<void> {
  if (error.diagnostic.code === 'chain.too-large') return;
  for (const actual of text.groups.flat())
    for (const other of withoutSharedBound(actual)) {
      if ((yield* trials.of(actual)).verdict !== 'no instance') break;
      if ((yield* trials.of(other.statement)).verdict === 'holds')
        trials.reading.guess(guessFrom({ ...other, actual }, 'the statement would hold'));
    }
  yield* new DefinitionGuesses(text, trials).record();
}

function guessFrom({ actual, assumed, remedy }: Doubt, otherwise: string): ReadingGuess {
  return guessAbout(actual, `${assumed} (otherwise ${otherwise})`, remedy);
}

function capGuesses({ statement, capped }: InstanceList): readonly ReadingGuess[] {
  return capped.map(({ variable, cap }) => {
    const assumed =
      `${variable} could take infinitely many values on line ${firstLineOf(statement)}, so only ` +
      `those up to ${cap} were checked`;
    return guessAbout(statement, assumed, `give ${variable} an upper bound in a clause`);
  });
}
