import { option, optionFrom } from '../framework/declare/option.js';
import { DIAGRAM_OPTIONS } from './specs/diagram.js';
import { FIRST } from './specs/model.js';

export function processNamesOption() {
  return optionFrom(DIAGRAM_OPTIONS.processNames);
}

export function firstProcessOption() {
  return optionFrom(DIAGRAM_OPTIONS.firstProcess);
}

/** Like `firstProcessOption`, but for the input of a command too. */
export function firstOption() {
  return optionFrom(FIRST);
}

export function valueNamesOption() {
  return optionFrom(DIAGRAM_OPTIONS.valueNames);
}

/** `--value-names` in a command that runs an algorithm, where it also applies without a diagram. */
export function decisionNamesOption() {
  return option(
    '--value-names <names>',
    'names for the values, such as "RETREAT,ATTACK", which the algorithm may also decide',
    { group: 'problem', notFor: ['file', 'windows', 'proofPage'] },
  ).argParser(DIAGRAM_OPTIONS.valueNames.parse);
}
