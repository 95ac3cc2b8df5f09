import { stripTitle } from '../../../draw/model/picture.js';
import { type ChainTable, type TableRow, tableWords } from '../../../draw/table/table.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import { once } from '../../../support/collections/lazy.js';
import { count, plural } from '../../../support/text/count.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import type { Work } from '../../../support/work.js';
import { SKETCH_CAPTION } from '../../chain/status.js';
import {
  type ChainDecisions,
  chainDecisions,
  linkReading,
  supposition,
} from '../chain-decisions.js';
import { invalidLinkText } from '../chain-links.js';
import { hasBlanks, hides } from '../hidden-parts.js';
import { nameDefinitions } from '../step-titles.js';
import { chainRows } from './chain-rows.js';
import { chainScenes } from './chain-scenes.js';
import { type ChainStep, chainSteps } from './chain-steps.js';
import { excerptTable } from './excerpt-table.js';
import type { TableOptions } from './planned-row.js';

/**
 * Builds the table of any chain, right or wrong, or of a list of executions. It yields the number
 * of executions drawn so far.
 */
export function* chainTable(excerpt: Excerpt, options: TableOptions): Work<ChainTable> {
  const decided = shownDecisions(excerpt, options);
  const steps = yield* chainSteps(excerpt, options, decided);
  const { rows, rowsWithin } = yield* chainRows(excerpt, steps, options);

  const { reasoning, conclusion } = decided;
  const title = titleOf(excerpt, steps, decided);
  const lead = present([
    ...premises(excerpt, decided, options),
    mistakeIn(excerpt, steps, options),
  ]);
  const caption = reasoning && present([reasoning, conclusion]).join(' ');
  const table = excerptTable(excerpt, { title, steps, lead, rows, caption }, options);

  const isChain = steps.length > 1 && steps.slice(1).every((step) => step.relation);
  const scenes = isChain
    ? once(() => slidesTable(excerpt, steps, rows, decided, options))
    : undefined;
  return { ...table, rowsWithin, scenes };
}

/**
 * Builds the same chain for slides, with a row for each link. A proof of one round is short enough
 * to be shown as a whole too.
 */
function slidesTable(
  excerpt: Excerpt,
  steps: readonly ChainStep[],
  segments: readonly TableRow[],
  decided: ChainDecisions,
  options: TableOptions,
): ChainTable {
  const { model } = excerpt;
  const { names = DEFAULT_NAMES } = options;
  const { opening, links, closing } = chainScenes(excerpt, steps, decided, options);
  const rows = present([opening, ...links, closing]);

  const lead = present([
    ...premises(excerpt, decided, options),
    opening && !model.problem ? linkReading(model) : decided.reasoning,
    // A closing slide states the conclusion itself.
    closing ? undefined : decided.conclusion,
    ...(opening && !hasBlanks(options) ? nameDefinitions(excerpt, steps, names) : []),
  ]);
  const title = titleOf(excerpt, steps, decided);
  const recap = closing && model.rounds === 1 ? segments.map(recapRow) : undefined;
  return { ...excerptTable(excerpt, { title, steps, lead, rows }, options), recap };
}

/** Labels a row of the chain's table as a part of the whole chain. */
function recapRow(row: TableRow, i: number, { length }: readonly TableRow[]): TableRow {
  if (row.isWordless) {
    return row;
  }
  const part = length > 1 ? `The whole chain (${i + 1}/${length})` : 'The whole chain';
  return { ...row, label: tableWords(present([part, row.label?.shown]).join('. ')) };
}

/** Returns the decisions that the figure of a chain may show. */
function shownDecisions(excerpt: Excerpt, options: TableOptions): ChainDecisions {
  return chainDecisions(excerpt, hides(options, 'argument') ? { decisions: false } : options);
}

/** Says what a whole proof of the plain bound shows, or else which executions the table has. */
function titleOf(
  { model, isSketch }: Excerpt,
  steps: readonly ChainStep[],
  { decisions, contradiction }: ChainDecisions,
): string {
  const { problem, rounds } = model;
  const isWholeProof = !isSketch && contradiction?.[0] === 0 && decisions[0]?.reason === 'validity';
  if (isWholeProof && !problem) {
    return `Why ${count(rounds, 'round')} ${plural(rounds, 'is', 'are')} not enough for consensus`;
  }
  return namedTitle(steps);
}

/** Says which executions a table has. */
export function namedTitle(steps: readonly ChainStep[]): string {
  return stripTitle(steps.map(({ name }) => name));
}

/** Returns the opening sentences: that the chain is a sketch, and what its decisions assume. */
function premises(
  { model, isSketch }: Excerpt,
  { reasoning }: ChainDecisions,
  options: TableOptions,
): readonly string[] {
  return present([
    isSketch && !hides(options, 'contents') && SKETCH_CAPTION,
    reasoning !== undefined && supposition(model),
  ]);
}

/** Explains the first invalid link, if there is one and students are not to find it. */
function mistakeIn(
  excerpt: Excerpt,
  steps: readonly ChainStep[],
  options: TableOptions,
): string | undefined {
  if (hides(options, 'reasons')) {
    return undefined;
  }
  const titles = steps.map((step) => step.name);
  return invalidLinkText(excerpt, titles, options.names ?? DEFAULT_NAMES);
}

function present<T>(items: readonly (T | false | undefined)[]): readonly T[] {
  return items.filter((item): item is T => Boolean(item));
}
