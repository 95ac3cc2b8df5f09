import { InvalidArgumentError } from '@commander-js/extra-typings';
import type { Names } from '../../support/text/names.js';
import { option } from '../framework/declare/option.js';
import { ALL_BUT_CHAIN_FILES } from '../framework/declare/subjects.js';
import { itemsOf } from './list.js';
import { numberBetween } from './number.js';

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

export function processNamesOption() {
  return option(
    '--process-names <names>',
    'process names in order, such as "λ,q,r" or "p_0,…,p_{n-1}"',
    { group: 'diagram' },
  ).argParser(namesOf);
}

export function firstProcessOption() {
  return option('--first-process <number>', 'number of the first process in the output (0 or 1)', {
    group: 'diagram',
  }).argParser(numberBetween(0, 1));
}

/** Like `firstProcessOption`, but for the input of a command too. */
export function firstOption() {
  return option('--first <number>', 'number of the first process in input and output (0 or 1)', {
    group: 'input',
    notFor: ALL_BUT_CHAIN_FILES,
  }).argParser(numberBetween(0, 1));
}

export function valueNamesOption() {
  return option('--value-names <names>', 'names for the values, such as "abort,commit"', {
    group: 'diagram',
  }).argParser(namesOf);
}

/** `--value-names` in a command that runs an algorithm, where it also applies without a diagram. */
export function decisionNamesOption() {
  return option(
    '--value-names <names>',
    'names for the values, such as "RETREAT,ATTACK", which the algorithm may also decide',
    { group: 'problem', notFor: ['file', 'windows', 'proofPage'] },
  ).argParser(namesOf);
}

/** Any text can be a name, so only commas separate names. */
function namesOf(text: string): readonly string[] {
  const names = itemsOf(text, () => true);
  if (names.some((name) => !/^[^\p{C}\p{Zl}\p{Zp}]{1,12}$/u.test(name)))
    throw new InvalidArgumentError('It must be a list such as "λ,q,r" (1 to 12 characters each).');
  return names;
}
