import { type FigureNameOptions, figureNames } from '../../../commands/options/figure-names.js';
import type { Reporter } from '../../../commands/options/specs/reporter.js';
import { DEFAULT_NAMES, type Names } from '../../../support/text/names.js';

export interface ReportNameOptions extends FigureNameOptions {
  readonly reporter?: Reporter | undefined;
}

/** A text report has the names of the figure or page. Other reports number as the input does. */
export function reportNames(options: ReportNameOptions): Names {
  const { reporter = 'human', first } = options;
  return reporter === 'human' ? (figureNames(options) ?? DEFAULT_NAMES) : { first };
}
