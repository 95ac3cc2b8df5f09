import { CommandError } from '../../../commands/framework/command-error.js';
import type { OptionSpec } from '../../../commands/framework/declare/option-spec.js';
import { TABLES } from '../../../commands/options/library-tables.js';
import type { Diagnostic } from '../../../support/input/diagnostic.js';

/*
 * The commands name their options as flags, such as `--claim bound`. A program has to write
 * `claim: 'bound'`, so the library translates the flags in its tables.
 */

const FLAG = /(?<![^\s(])(--[a-z][a-z-]*|-[nfr])\b(?: (p?\d+(?:(?:\.\.|,)\d+)*|[a-z][a-z-]*))?/g;

/** Other messages, and the hints of fixes, may quote the user's text, which is left as it is. */
export function inProgramWords<D extends Diagnostic>(diagnostic: D): D {
  const { code, message, hint, fix } = diagnostic;
  return {
    ...diagnostic,
    message: code === 'usage' ? translated(message) : message,
    ...(hint && !fix && { hint: translated(hint) }),
  };
}

/** Throws an error of a command again, in the words of a program. */
export function rethrow(error: unknown): never {
  if (!(error instanceof CommandError)) throw error;
  throw new CommandError(inProgramWords(error.diagnostic), error.source, error.text);
}

/** A quotation is a command line or the user's text. */
function translated(words: string): string {
  const withCalls = words
    .replace(/\buse "sameview (check|verify)"/g, 'call $1')
    .replace(/\buse "sameview check (-r \d+)"/g, 'call check with $1');
  const parts = withCalls.split(/("[^"]*"|sameview [a-z]+ .*)/);
  return parts.map((it, i) => (i % 2 === 0 ? it.replace(FLAG, property) : it)).join('');
}

function property(
  found: string,
  flag: string,
  word: string | undefined,
  at: number,
  all: string,
): string {
  const options = Object.entries<OptionSpec>({ ...TABLES.check, ...TABLES.draw });
  const [name, spec] = options.find(([, it]) => it.flags.split(/,? /).includes(flag)) ?? [];
  const rest = found.slice(flag.length);
  if (spec === undefined)
    return /^--(strict|between|process)$/.test(flag) ? flag.slice(2) + rest : found;
  if (flag.startsWith('--no-')) return `${spec.field ?? name}: false${rest}`;
  if (word === undefined || !(/\d/.test(word) || spec.choices?.includes(word))) return name + rest;
  const comma = all.startsWith(' -', at + found.length) ? ',' : '';
  return `${name}: ${name === 'deadline' ? `[${word}]` : literal(word)}${comma}`;
}

function literal(word: string): string {
  return /^\d+$/.test(word) ? word : `'${word}'`;
}
