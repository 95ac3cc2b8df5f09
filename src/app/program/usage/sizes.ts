import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { commandLine } from '../../../commands/framework/command-line.js';
import { didYouMean, type UsageContext } from './suggestion.js';

/* What a user meant by n and f in a place that does not take them. */

/** Reads bare numbers, as in `generate 3 1`, as the missing values of -n and -f. */
export async function positionalSizesHint(
  command: CommandUnknownOpts,
  context: UsageContext,
): Promise<string | undefined> {
  const { argv } = context;
  const missing = ['-n', '-f'].filter((flag) => {
    const option = command.options.find(({ short }) => short === flag);
    return option && command.getOptionValueSource(option.attributeName()) !== 'cli';
  });

  const takesValue = (word: string | undefined): boolean =>
    command.options.some(({ required, short, long }) => required && [short, long].includes(word));
  const places = [...argv.entries()]
    .filter(([place, word]) => NUMBER.test(word) && !takesValue(argv[place - 1]))
    .map(([place]) => place);
  if (places.length === 0 || places.length !== missing.length) {
    return undefined;
  }

  const words = argv.flatMap((word, place) => {
    const flag = missing[places.indexOf(place)];
    return flag ? [flag, word] : [word];
  });
  return (await context.dryRun(words)) && didYouMean([words], context);
}

/** Reads two numbers right after the command, as in `generate 4 1`, as n and f. */
export function withSizeOptions(argv: readonly string[]): readonly string[] | undefined {
  const [command = '', n = '', f = '', ...rest] = argv;
  return NUMBER.test(n) && NUMBER.test(f) ? [command, '-n', n, '-f', f, ...rest] : undefined;
}

/** A longer number, or one that starts with 0, is more likely the inputs of an execution. */
const NUMBER = /^[1-9]?\d$/;

/** `explain -n 3 -f 1` asks why the bound holds, which `check --why` prints. */
export async function explainSizesHint(
  command: CommandUnknownOpts,
  typed: string,
  { argv, shell, dryRun }: UsageContext,
): Promise<string | undefined> {
  if (command.name() !== 'explain' || !SIZE_OPTION.test(typed)) {
    return undefined;
  }

  const own = ['check', ...argv.slice(1), '--why'];
  const hasBothSizes = argv.filter((word) => SIZE_OPTION.test(word)).length === 2;
  const isComplete = hasBothSizes && (await dryRun(own))?.length === 0;
  const words = isComplete ? own : ['check', '-n', '3', '-f', '1', '--why'];
  return (
    'explain takes a diagnostic code; to see why the bound holds, run: ' +
    commandLine({ argv: words, shell })
  );
}

const SIZE_OPTION = /^(-[nf]\d*|--(processes|faulty)(=.*)?)$/;
