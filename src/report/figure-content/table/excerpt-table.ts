import { type Column, roundColumns } from '../../../draw/model/grid.js';
import { describeTable } from '../../../draw/table/describe-table.js';
import type { ChainTable } from '../../../draw/table/table.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import { hasBlanks, hides } from '../hidden-parts.js';
import { nameDefinitions } from '../step-titles.js';
import { titleValues } from '../title-values.js';
import { isWordless } from '../wordless.js';
import { failingIn } from './drawn-senders.js';
import type { PlannedStep, TableOptions } from './planned-row.js';
import { settingFor, sizesUnderCaption } from './question-setting.js';
import { titleDefinitions } from './title-definitions.js';
import { undrawnNotes } from './undrawn-notes.js';

/* What the figures of an excerpt share, whether they show one execution or a whole chain. */

type TableContent = Pick<ChainTable, 'title' | 'rows'> &
  Partial<Pick<ChainTable, 'lead' | 'definitions' | 'caption'>> & {
    /** The executions in the rows. */
    readonly steps: readonly PlannedStep[];
  };

/** Completes a table with the notes that its cells need, and with its description. */
export function excerptTable(
  excerpt: Excerpt,
  { steps, lead = [], definitions = [], caption, title, rows }: TableContent,
  options: TableOptions,
): ChainTable {
  const { model } = excerpt;
  const { names = DEFAULT_NAMES } = options;
  const diagrams = rows.flatMap((row) => row.cells.map((it) => it.diagram));
  const undrawn = undrawnNotes(diagrams, options);
  const needsRelay = undrawn.length > 0 && model.rounds > 1 && hides(options, 'validity');
  const values = titleValues(model, excerpt.steps, names);
  const hasWords = !isWordless(options);
  const setting = hides(options, 'argument') ? [settingFor(rows, model, options)] : [];
  const asked = hasBlanks(options) ? titleDefinitions(steps, excerpt, options) : '';
  const paragraphs = [values && `Shown for ${values}.`, ...definitions, asked];
  const table = {
    kind: 'chain-table' as const,
    title,
    lead: [...lead, ...setting],
    sizes: sizesUnderCaption(model, options),
    definitions: hasWords ? paragraphs.flatMap((words) => words || []) : [],
    notes: [
      ...undrawn,
      ...(needsRelay ? ['every message, drawn or not, carries all that its sender knows'] : []),
      ...(hasWords
        ? diagrams[0]!.notes.filter((note) => diagrams.every((it) => it.notes.includes(note)))
        : []),
    ],
    rows,
    caption,
    hasLargeCells: isShort(model, steps.length) || options.blank,
  };
  const defined = [...table.definitions, ...(asked ? [] : nameDefinitions(excerpt, steps, names))];
  return { ...table, description: describeTable({ ...table, definitions: defined }) };
}

/**
 * Whether this many executions get the large cells of a single one. With two rounds, a few more do,
 * because small cells would be cramped and save little room.
 */
export function isShort({ rounds }: Excerpt['model'], executions: number): boolean {
  return executions <= (rounds === 2 ? 7 : 4);
}

/**
 * The columns for all of an excerpt's cells. Of very many rounds, they keep those with a failure or
 * a deadline, and the round after each failure, in which its news spreads.
 */
export function columnsOf({
  model,
  steps,
}: Pick<Excerpt, 'model'> & {
  readonly steps: readonly Pick<PlannedStep, 'execution'>[];
}): readonly Column[] {
  const failing = steps.flatMap((it) => failingIn(it.execution));
  const eventful = failing.flatMap(({ round }) => [round, round + 1]);
  return roundColumns(model.rounds, new Set([...eventful, ...(model.problem?.deadline ?? [])]));
}

/** Draws all messages, unless the user has chosen otherwise. */
export function withAllMessages(options: TableOptions): TableOptions {
  return { ...options, messages: options.messages ?? 'all' };
}
