import type { Names } from '../../support/text/names.js';
import { type NamingOptions, namingOf } from './naming.js';

export interface FigureNameOptions extends NamingOptions {
  readonly first?: number | undefined;
}

/** The names in a figure, which follow `--first` unless `--first-process` is given. */
export function figureNames(options: FigureNameOptions): Names | undefined {
  return namingOf({ ...options, firstProcess: options.firstProcess ?? options.first });
}
