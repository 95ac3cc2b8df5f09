import type { Style } from '../present/style.js';
import { PLAIN } from '../present/style.js';
import type { Io, Output } from './io.js';

/** The colours of an output, if it wants any. Scripts start faster without loading them. */
export async function styleFor(io: Io, output: Output): Promise<Style> {
  if (!hasColours(io, output)) return PLAIN;
  const chalk = new (await import('chalk')).Chalk({ level: 1 });
  return {
    good: chalk.green,
    bad: chalk.red,
    warning: chalk.yellow,
    hint: chalk.cyan,
    strong: chalk.bold,
    faint: chalk.dim,
  };
}

/** NO_COLOR decides first, then FORCE_COLOR, then whether a terminal reads the output. */
function hasColours({ env }: Io, { isTerminal }: Output): boolean {
  const { NO_COLOR, FORCE_COLOR, TERM } = env;
  if (NO_COLOR !== undefined && NO_COLOR !== '') return false;
  if (FORCE_COLOR !== undefined) return FORCE_COLOR !== '0' && FORCE_COLOR !== 'false';
  return isTerminal && TERM !== 'dumb';
}
