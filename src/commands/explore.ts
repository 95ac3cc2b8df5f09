import { Option } from '@commander-js/extra-typings';
import { explorerPage } from '../explorer/html.js';
import { generatedChainSubject } from '../explorer/subject/generated-chain.js';
import { fileSubject } from './explore/file-subject.js';
import type { SubjectOptions } from './explore/options.js';
import type { Context } from './framework/context.js';
import type { Declare, Form } from './framework/question.js';
import { usageError } from './framework/refusal.js';
import { windowsSubject } from './lying.js';
import { ALGORITHMS, coinOption, withLimits, withProblem } from './options/algorithm.js';
import { assertBuilt, strategyOption } from './options/chain.js';
import { logOptionIn, withLogOptions } from './options/log.js';
import {
  failuresOrLyingOption,
  faultyOption,
  modelOf,
  type OrLying,
  processesOption,
  roundsOption,
  withoutLying,
} from './options/model.js';
import { offering } from './options/offered.js';
import { outputOption } from './options/output.js';
import { headerOption } from './options/trace.js';

const HELP = `
The page is one file that needs no network. Exit code: 0 if it is written, whatever it shows.
Without arguments it writes the lesson to sameview.html, and at a terminal opens it in a browser.

Examples:
  sameview explore
  sameview explore -n 5 -f 3 -o proof.html
  sameview explore --algorithm floodset -n 4 -f 2 -r 2 -o floodset.html
  sameview explore -n 4 -f 2 --failures send-omission -o omission.html
  sameview generate -n 4 -f 1 | sameview explore - -o chain.html
`;

const OF_ALGORITHM = ['run', 'coin', 'property', 'agreement', 'validity'];

export const declare: Declare = (command, context, answering) => {
  const ofSubject = command
    .description(
      'Writes a web page to explore the proof of the bound, a chain or a proof in a file, a run ' +
        'and its recovery, a story of replication, or an algorithm.',
    )
    .argument(
      '[file]',
      'a chain, a proof, a run with checkpoints, or a story of replication; - is standard input',
    )
    .addOption(processesOption('show the generated chain, or the proof, for this many processes'))
    .addOption(faultyOption())
    .addOption(roundsOption())
    .addOption(failuresOrLyingOption())
    .addOption(strategyOption())
    .addOption(
      offering(
        new Option(
          '--algorithm <algorithm>',
          'run this algorithm in the page: step through rounds, lose messages, find failures',
        ),
        ALGORITHMS,
      ),
    )
    .addOption(headerOption())
    .option('--run <execution>', 'with --algorithm: open the page in this execution')
    .addOption(coinOption('0.5'))
    .option('--crash <processes>', 'crash these at the end of a run, as in p1,p2, and no others');
  withLimits(withLogOptions(withProblem(ofSubject)))
    .addOption(outputOption())
    .addHelpText('after', HELP)
    .action(
      answering(async (file, options) => {
        if (file === undefined && options.header !== undefined)
          throw usageError('--header needs a file with a log');
        const given = Object.keys(options).filter(
          (it) => command.getOptionValueSource(it) === 'cli',
        );
        const isLesson = file === undefined && given.every((it) => it === 'output');
        const stray = given.find((it) => OF_ALGORITHM.includes(it));
        if (stray && options.algorithm === undefined)
          throw usageError(`--${stray} is for --algorithm`);
        const page =
          file === undefined
            ? await generatedPage(
                context,
                isLesson ? { ...options, processes: 4, faulty: 2 } : options,
              )
            : explorerPage(await fileSubject(context, file, options), await context.pageAssets());
        const form: Form =
          isLesson && given.length === 0
            ? { output: 'sameview.html', afterWriting: 'open' }
            : { output: options.output, afterWriting: 'mention' };
        return { outcome: 'holds', page, form };
      }),
    );
};

/** The page of a generated chain, or of an algorithm. @throws Refusal */
export async function generatedPage(
  context: Context,
  given: OrLying<SubjectOptions>,
): Promise<string> {
  const options = withoutLying(given);
  if (options === undefined)
    return explorerPage(await windowsSubject(given), await context.pageAssets());
  const { processes, faulty, strategy = 'textbook', algorithm, crash } = options;
  if (processes === undefined || faulty === undefined)
    throw usageError(
      'nothing to explore: give -n and -f, or a file',
      'as in "sameview explore -n 5 -f 3 -o proof.html"',
    );
  const ofRun = logOptionIn(options) ?? (crash === undefined ? undefined : '--crash');
  if (ofRun !== undefined) throw usageError(`${ofRun} is for a file with a run`);
  const size = { ...options, processes, faulty };
  if (algorithm !== undefined)
    return (await import('./explore/algorithm-page.js')).algorithmPage(context, algorithm, size);
  const model = modelOf(size);
  assertBuilt(strategy, model);
  return explorerPage(
    generatedChainSubject(model, strategy, undefined),
    await context.pageAssets(),
  );
}
