import type { Names } from '../../support/text/names.js';

export interface FigureNameOptions extends NamingOptions {
  readonly first?: number | undefined;
}

/** The names in a figure, which follow `--first` unless `--first-process` is given. */
export function figureNames(options: FigureNameOptions): Names | undefined {
  return namingOf({ ...options, firstProcess: options.firstProcess ?? options.first });
}

/** The options that rename processes and values. */
export interface NamingOptions {
  readonly processNames?: readonly string[] | undefined;
  readonly firstProcess?: number | undefined;
  readonly valueNames?: readonly string[] | undefined;
}

/** The custom names from the options, or undefined if nothing is renamed. */
export function namingOf(options: NamingOptions): Names | undefined {
  const { processNames: names, firstProcess: first, valueNames: values } = options;
  if (names === undefined) return (first ?? values) === undefined ? undefined : { first, values };
  const [processes, dots]: [string[], number[]] = [[], []];
  for (const name of names) {
    if (processes.length > 0 && DOTS.includes(name)) dots.push(processes.length - 1);
    else processes.push(name);
  }
  return { processes, first, values, ...(dots.length > 0 && { dots }) };
}

const DOTS = ['…', '...', '\\dots', '\\ldots'];
