import { InvalidArgumentError, Option } from '@commander-js/extra-typings';
import type { Naming } from '../../report/pictures/naming.js';
import { numberBetween } from './number.js';

/** How the options say that processes and values are called. */
export interface NamingOptions {
  readonly processNames?: readonly string[] | undefined;
  readonly firstProcess?: number | undefined;
  readonly valueNames?: readonly string[] | undefined;
}

/** Undefined if nothing gets another name. */
export function namingOf(options: NamingOptions): Naming | undefined {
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

export function processNamesOption() {
  return new Option(
    '--process-names <names>',
    'what to call the processes, the first one first, as in λ,q,r or p_0,…,p_{n-1}',
  ).argParser(namesOf);
}

export function firstProcessOption() {
  return new Option('--first-process <number>', 'the number of the first process').argParser(
    numberBetween(0, 1),
  );
}

/** The same for what a command reads. */
export function firstOption() {
  return new Option('--first <number>', 'with 1, the input calls its processes p1 … pn').argParser(
    numberBetween(0, 1),
  );
}

export function valueNamesOption() {
  return new Option('--value-names <names>', 'words for the values, as in abort,commit').argParser(
    namesOf,
  );
}

function namesOf(text: string): readonly string[] {
  const names = text.split(',').map((name) => name.trim());
  if (names.some((name) => !/^[^\p{C}\p{Zl}\p{Zp}]{1,12}$/u.test(name)))
    throw new InvalidArgumentError('It must be names of at most 12 characters, as in λ,q,r.');
  return names;
}
