import { CommandError, usageError } from '../../../commands/framework/command-error.js';
import type { OutputForm } from '../../../commands/framework/declare/declaration.js';
import type { OptionSpec } from '../../../commands/framework/declare/option-spec.js';
import { parseWholeNumber } from '../../../commands/options/number.js';
import { withKind } from '../../../draw/output/drawable.js';
import { framedText } from '../../../draw/output/render.js';
import type { Answer } from '../../../report/answer.js';
import { groupedCount, plural } from '../../../support/text/count.js';
import { REPLICATION_FIGURES } from '../report/figures/figure-kinds.js';
import type { SlotHistory } from '../report/figures/slot-history.js';
import { slotText } from '../report/figures/slot-text.js';
import { MAX_TABLES, slotTables } from '../report/slot-grid.js';
import { slotColours } from '../report/story.js';

/*
 * `--slots` and `--table`. A slot table shows what each server knows about each slot of the
 * replicated log at one moment.
 */

export const TABLE = {
  flags: '--table <number>',
  description: 'draw only this slot table (numbered from 1)',
  group: 'diagram',
  whyIgnored: () => undefined,
  parse: parseWholeNumber,
  implies: { slots: true },
} as const satisfies OptionSpec;

/**
 * Renders the slot tables after these steps, or only the one selected with --table, as text and as
 * a figure. `preface` begins the caption of the first table that is shown.
 * @throws CommandError
 */
export function slotsAnswer(
  history: SlotHistory,
  steps: readonly number[],
  options: OutputForm & { readonly table?: number | undefined },
  preface?: string,
): Pick<Answer, 'text' | 'textHasPicture' | 'drawable'> {
  const shown = chosenTables(steps, options.table);
  const prefaced = history.steps.map((step, i) =>
    preface && i === shown[0] ? { ...step, words: `${preface} ${step.words}` } : step,
  );
  const tables = slotTables({ ...history, steps: prefaced }, shown);
  return {
    drawable: () => withKind(tables, REPLICATION_FIGURES),
    textHasPicture: true,
    text: (screen) => {
      const width = options.width ?? screen.width;
      const paint = slotColours(screen.style);
      const style = { paint, width: width?.kind === 'plain' ? width.value : undefined };
      return framedText(slotText(tables, style), options, style);
    },
  };
}

function chosenTables(all: readonly number[], table: number | undefined): readonly number[] {
  const has = `there ${plural(all.length, 'is', 'are')} ${groupedCount(all.length, 'table')}`;
  if (table !== undefined) {
    if (all[table - 1] === undefined)
      throw usageError(`there is no table ${table}: ${has}, numbered from 1`);
    return [all[table - 1]!];
  }
  if (all.length <= MAX_TABLES) return all;
  throw new CommandError({
    code: 'picture.too-large',
    at: undefined,
    message: `${has}, but a figure can hold at most ${MAX_TABLES}`,
    hint: 'select one with --table',
  });
}
