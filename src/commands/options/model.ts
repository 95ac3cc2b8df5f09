import type { Command, OptionValues } from '@commander-js/extra-typings';
import { impliedProcesses } from '../model/model-of.js';

/** Lets -n follow from -f unless it is given, in a command that has `REQUIRED_SIZE`. */
export function implyingProcesses<
  A extends unknown[],
  O extends OptionValues,
  G extends OptionValues,
>(command: Command<A, O, G>): Command<A, O, G> {
  return command.on('option:faulty', () => {
    if (command.getOptionValueSource('processes') === 'cli') return;
    const processes = impliedProcesses(Number(command.getOptionValue('faulty')));
    command.setOptionValueWithSource('processes', processes, 'implied');
  });
}
