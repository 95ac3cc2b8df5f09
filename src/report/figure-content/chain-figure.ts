import { MAX_ROUNDS } from '../../draw/layout/grid.js';
import type { Picture } from '../../draw/model/picture.js';
import type { ChainTable } from '../../draw/table/chain-table.js';
import type { Excerpt } from '../../similarity/chain/excerpt.js';
import type { Work } from '../../support/work.js';
import { type Arrangement, brokenLink, chainPicture, isMereList } from './chain-picture.js';
import { chainTable } from './table/chain-table.js';
import type { TableOptions } from './table/planned-row.js';

/**
 * The figure of an excerpt, which is a table if it is a chain. A single link has room for full
 * diagrams, and so do empty ones to draw in. Only those can leave out some of very many rounds.
 */
export function* chainFigure(
  excerpt: Excerpt,
  arrangement: Arrangement,
  options: TableOptions,
): Work<ChainTable | Picture> {
  const { model, steps } = excerpt;
  const isChain = !isMereList(excerpt) || brokenLink(excerpt) === undefined;
  const isTable = isChain && steps.length > 2 && model.rounds <= MAX_ROUNDS && !options.blank;
  return yield* isTable
    ? chainTable(excerpt, options)
    : chainPicture(excerpt, arrangement, options);
}
