import type { Model } from '../kernel/model/model.js';
import { length } from '../lower-bound/chain/derivation.js';
import { notBuilt } from '../lower-bound/chain/strategy.js';
import { textbook } from '../lower-bound/chain/textbook.js';
import type { Extent } from '../lower-bound/similarity-graph/quotient/counts.js';
import type { Sizes, Survey } from '../lower-bound/similarity-graph/survey.js';
import { count, grouped, groupedCount } from '../text/count.js';
import { exactNumber, jsonDocument } from '../text/json.js';
import { consensus, crashes, shortestData, shortestWords } from './chain/conclusion.js';
import type { Style } from './style.js';
import { columns } from './table.js';

/** A figure with its name and its meaning. */
type Row = readonly [name: string, figure: string, meaning: string];

/** The figures of a similarity graph, and what follows from them. */
export function graphText(survey: Survey, style: Style): string {
  const rows = [...sizeRows(survey), ...distanceRows(survey)];
  const searched = survey.kept.states === 0 ? '' : `${searchWords(survey)}\n`;
  const { model, shortest } = survey;
  const meaning = shortest === undefined ? [] : shortestWords(model, shortest);
  return `${figures(rows)}\n${searched}${[style.strong(verdict(survey)), ...meaning].join('\n')}\n`;
}

/** The figures that are known without a search, if there are any. */
export function sizesText(sizes: Sizes | undefined): string {
  return sizes === undefined ? '' : figures(sizeRows(sizes));
}

function sizeRows({ executions, facets, views }: Pick<Survey, keyof Sizes>): readonly Row[] {
  const rows: readonly Row[] = [
    ['facets', grouped(facets), 'that differ in what the correct processes see'],
    ['views', grouped(views), 'of a single process after the last round'],
  ];
  return executions === undefined
    ? rows
    : [['executions', grouped(executions), 'that differ in what some process sees'], ...rows];
}

function distanceRows({ model, components, own, shortest, eccentricity }: Survey): readonly Row[] {
  const views = groupedCount(own.views, 'view');
  const rows: readonly Row[] = [
    ['components', grouped(components), 'no chain leads from one to another'],
    ['around α^0', grouped(own.facets), `facets are connected with α^0; they have ${views}`],
    shortest === undefined
      ? ['shortest', 'none', 'no chain leads from α^0 to α^n']
      : ['shortest', grouped(shortest), `links from α^0 to α^n${textbookWords(model)}`],
  ];
  const meaning = 'links from α^0 to the farthest facet connected with it';
  return eccentricity === undefined
    ? rows
    : [...rows, ['eccentricity', grouped(eccentricity), meaning]];
}

function textbookWords(model: Model): string {
  if (notBuilt('textbook', model)) return '';
  return `; the textbook's chain has ${grouped(length(textbook(model).derivation))}`;
}

/** Figures are aligned at their last digit. */
function figures(rows: readonly Row[]): string {
  const width = Math.max(...rows.map(([, figure]) => figure.length));
  return columns(rows.map(([name, figure, meaning]) => [name, figure.padStart(width), meaning]));
}

function searchWords({ model: { n }, isRenamed, kept }: Survey): string {
  const states = `${groupedCount(kept.states, 'state')} before the last round`;
  return isRenamed
    ? `Executions that differ only in the names of the ${n} processes were searched once: ` +
        `${states}. The figures count them all.`
    : `Every execution was searched: ${states}.`;
}

function verdict({ model, shortest }: Survey): string {
  const { n, rounds } = model;
  const where = `among n=${n} processes in ${count(rounds, 'round')} if ${crashes(model)}`;
  return shortest === undefined
    ? `disconnected: ${consensus(model)} can be solved ${where}: decide by the component of ` +
        'what you see.'
    : `connected: α^0 ≈ α^n, so no algorithm solves ${consensus(model)} ${where}.`;
}

export function graphJson(survey: Survey): string {
  const { model, isRenamed, components, own, shortest, eccentricity, kept } = survey;
  return jsonDocument({
    verdict: shortest === undefined ? 'disconnected' : 'connected',
    model,
    ...sizesData(survey),
    components: exactNumber(components),
    component: sizesData(own),
    shortest: shortest ?? null,
    ...(shortest === undefined ? {} : shortestData(model, shortest)),
    eccentricity,
    symmetry: isRenamed ? 'renaming' : 'none',
    kept,
  });
}

/** What is known without any work, if anything. */
export function sizesJson(model: Model, sizes: Sizes | undefined): string {
  return jsonDocument({ verdict: 'incomplete', model, ...(sizes && sizesData(sizes)) });
}

function sizesData({ executions, facets, views }: Extent & Partial<Survey>): object {
  const known = executions === undefined ? {} : { executions: exactNumber(executions) };
  return { ...known, facets: exactNumber(facets), views: exactNumber(views) };
}
