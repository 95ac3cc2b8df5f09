import type { Model } from '../kernel/model/model.js';
import { problemName } from '../model/problem/describe.js';
import { writtenModel } from '../model/variant.js';
import { length } from '../similarity/chain/derivation.js';
import { notBuilt } from '../similarity/generate/strategy.js';
import { textbook } from '../similarity/generate/textbook.js';
import type { Extent } from '../similarity/graph/quotient/counts.js';
import type { Sizes, Survey } from '../similarity/graph/survey.js';
import { grouped, groupedCount } from '../support/text/count.js';
import { exactNumber, jsonDocument } from '../support/text/json.js';
import { modelPhrase, shortestChainCorollaries, shortestData } from './chain/conclusion.js';
import type { Style } from './style.js';
import { columns } from './table.js';

/*
 * The report of `graph`. A `Survey` holds the statistics of a similarity graph, whose nodes are
 * facets. A facet groups the executions in which the correct processes have the same views. α^0 and
 * α^n are the failure-free executions in which all inputs are 0 and 1, respectively.
 */

/** A statistic with its name and meaning. */
type Row = readonly [name: string, figure: string, meaning: string];

/** The statistics of a similarity graph, and its verdict. */
export function graphText(survey: Survey, style: Style, why = false): string {
  const rows = [...sizeRows(survey), ...distanceRows(survey), ...approximateRows(survey)];
  const searched = why && survey.kept.states > 0 ? `\n${searchText(survey)}\n` : '';
  const { model, shortest } = survey;
  const meaning = shortest === undefined || !why ? [] : shortestChainCorollaries(model, shortest);
  return (
    `${[style.strong(verdict(survey)), ...meaning].join('\n')}\n` +
    `\n${alignNumbers(rows)}${searched}`
  );
}

/** The statistics that are known without a search, if there are any. */
export function sizesText(sizes: Sizes | undefined): string {
  return sizes === undefined ? '' : alignNumbers(sizeRows(sizes));
}

function sizeRows({ executions, facets, views }: Pick<Survey, keyof Sizes>): readonly Row[] {
  const rows: readonly Row[] = [
    ['facets', grouped(facets), 'distinguishable by the correct processes'],
    ['views', grouped(views), 'single-process views after the last round'],
  ];
  return executions === undefined
    ? rows
    : [['executions', grouped(executions), 'distinguishable by some process'], ...rows];
}

function distanceRows({ model, components, own, shortest, eccentricity }: Survey): readonly Row[] {
  const views = groupedCount(own.views, 'view');
  const rows: readonly Row[] = [
    ['components', grouped(components), 'maximal sets of facets connected by chains'],
    ['around α^0', grouped(own.facets), `facets connected to α^0, with ${views}`],
    shortest === undefined
      ? ['shortest', 'none', 'no chain leads from α^0 to α^n']
      : ['shortest', grouped(shortest), `links from α^0 to α^n${textbookText(model)}`],
  ];
  const meaning = 'links from α^0 to the farthest reachable facet';
  return eccentricity === undefined
    ? rows
    : [...rows, ['eccentricity', grouped(eccentricity), meaning]];
}

/** In a chain of L links, the L witnesses' decisions lead from 0 to 1 in L−1 steps. */
function approximateRows({ shortestUnanimous: links }: Survey): readonly Row[] {
  if (links === undefined) return [];
  const meaning = 'lower bound on ε for decisions in [0, 1]';
  return [['ε-agreement', links === 2 ? '1' : `1/${links - 1}`, meaning]];
}

function textbookText(model: Model): string {
  if (notBuilt('textbook', model)) return '';
  return ` (textbook chain: ${grouped(length(textbook(model).derivation))})`;
}

/** Right-aligns the numbers. */
function alignNumbers(rows: readonly Row[]): string {
  const width = Math.max(...rows.map(([, figure]) => figure.length));
  return columns(rows.map(([name, figure, meaning]) => [name, figure.padStart(width), meaning]));
}

function searchText({ isRenamed, kept }: Survey): string {
  const states = `${groupedCount(kept.states, 'state')} before the last round`;
  return isRenamed
    ? `Searched ${states}, up to renaming; the counts include all renamings.`
    : `Searched ${states}.`;
}

function verdict({ model, shortest }: Survey): string {
  const where = modelPhrase(model);
  return shortest === undefined
    ? `disconnected: ${problemName(model)} is solvable ${where}.`
    : 'connected: a chain leads from α^0 to α^n.\n' +
        `No algorithm solves ${problemName(model)} ${where}.`;
}

export function graphJson(survey: Survey): string {
  const { model, isRenamed, components, own, shortest, eccentricity, kept } = survey;
  return jsonDocument({
    verdict: shortest === undefined ? 'disconnected' : 'connected',
    model: writtenModel(model),
    ...sizesData(survey),
    components: exactNumber(components),
    component: sizesData(own),
    shortest: shortest ?? null,
    ...(shortest === undefined ? {} : shortestData(model, shortest, survey.shortestUnanimous)),
    eccentricity,
    symmetry: isRenamed ? 'renaming' : 'none',
    kept,
  });
}

/** The JSON for an incomplete search: only the sizes that a formula gives. */
export function sizesJson(model: Model, sizes: Sizes | undefined): string {
  return jsonDocument({
    verdict: 'incomplete',
    model: writtenModel(model),
    ...(sizes && sizesData(sizes)),
  });
}

function sizesData({ executions, facets, views }: Extent & Partial<Survey>): object {
  const known = executions === undefined ? {} : { executions: exactNumber(executions) };
  return { ...known, facets: exactNumber(facets), views: exactNumber(views) };
}
