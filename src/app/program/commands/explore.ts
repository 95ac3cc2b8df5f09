import type { Declare, OutputForm } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { option, pathArgument } from '../../../commands/framework/declare/option.js';
import { OWN_FACTS } from '../../../commands/framework/declare/result.js';
import { withCompletions } from '../../../commands/options/completions.js';
import {
  algorithmFailuresOption,
  faultyOption,
  processesOption,
  roundsOption,
} from '../../../commands/options/model.js';
import { decisionNamesOption } from '../../../commands/options/naming.js';
import { numberBetween } from '../../../commands/options/number.js';
import { outputOption } from '../../../commands/options/output.js';
import { strategyOption } from '../../../commands/options/strategy.js';
import {
  algorithmCompletions,
  coinOption,
  referenceOf,
  withLanguages,
  withLimits,
  withProblem,
} from '../../../topics/algorithms/explore.js';
import { headerOption } from '../../../topics/replication/explore.js';
import { withLogOptions } from '../../../topics/rollback-recovery/explore.js';
import { choosePage } from './explore/choose-page.js';

const EXAMPLES: readonly HelpExample[] = [
  ['Open your own proof', 'explore mine.chain'],
  ['Open the proof for 4 processes and 2 crashes', 'explore -n 4 -f 2'],
  ['Explore it without a browser', 'explore -n 4 -f 2 --terminal'],
  [
    'Save the page for a send-omission proof',
    'explore -n 4 -f 2 --failures send-omission -o omission.html',
  ],
  ['Step through an algorithm', 'explore --algorithm floodset -n 4 -f 2 -r 2'],
  ['Step through a counterexample to your own algorithm', 'explore --algorithm mine.py -n 4 -f 2'],
  [
    'Play a Byzantine process against phase king',
    'explore --algorithm phase-king -n 4 -f 1 --failures byzantine',
  ],
];

const HELP = `
The page is a single file that works offline. At a terminal, without -o, it is written to
sameview.html and opened in a browser. Without arguments, the page opens on the lesson.
The exit code is 0 once the page is written, even if it shows a rejected chain.
A file that gives no chain exits with 2, and the page shows its error.
With --terminal, ? lists the keys.
`;

export const declare: Declare = (command, context, toAction) => {
  const baseCommand = withExamples(command, EXAMPLES)
    .description(
      'Writes an interactive web page for the lower-bound proof, your own chain or proof, ' +
        'a rollback-recovery run, a replication story or an algorithm.',
    )
    .addArgument(
      pathArgument(
        '[files...]',
        'a chain, a proof, a run with checkpoints or a replication story ' +
          '(- for standard input), a chain in quotes, or with --log one log for each host',
      ),
    )
    .addOption(processesOption())
    .addOption(faultyOption())
    .addOption(roundsOption())
    .addOption(algorithmFailuresOption())
    .addOption(strategyOption('shortest'))
    .addOption(numberingOption('--first <number>', 'in the input and on the page'))
    .addOption(numberingOption('--first-process <number>', 'on the page only'))
    .addOption(
      withCompletions(
        option('--algorithm <algorithm>', 'algorithm to step through, such as mine.py', {
          group: 'algorithm',
          path: 'code',
          notFor: ['file', 'windows'],
        }),
        algorithmCompletions,
      ),
    )
    .addOption(headerOption())
    .addOption(
      option('--run <execution>', 'with --algorithm: execution to start from', {
        group: 'algorithm',
        notFor: ['proofPage'],
      }),
    )
    .addOption(coinOption('0.5'))
    .addOption(decisionNamesOption())
    .addOption(
      option(
        '--crash <processes>',
        'processes to crash at the end of the run instead, such as p1,p2',
        { group: 'recovery', multiple: 'set', notFor: ['generated', 'windows'] },
      ),
    );
  withLimits(
    withLogOptions(
      withProblem(withLanguages(baseCommand), 'that of generate, or of refute with --algorithm'),
    ),
  )
    .addOption(
      option('--terminal', 'explore a chain or a proof in the terminal', {
        group: 'output',
        common: true,
        notFor: ['otherPage'],
      }).conflicts('output'),
    )
    .addOption(
      option('--step <links>', 'with --terminal: start at a link such as 5, or a ≈ such as 4..8', {
        group: 'output',
        requires: ['--terminal'],
      }),
    )
    .addOption(outputOption().default('-', 'sameview.html at a terminal, or else standard output'))
    .addHelpText('after', HELP)
    .action(
      toAction(OWN_FACTS, async (paths, typed) => {
        const hasAlgorithm = (typed.algorithm ?? typed.exec) !== undefined;
        const algorithm = hasAlgorithm ? referenceOf(typed.algorithm, typed) : undefined;
        const options = { ...typed, algorithm };
        const given = Object.keys(typed).filter((it) => command.getOptionValueSource(it) === 'cli');
        const isBare = given.every((it) => it === 'output');
        const { isLesson = false, ...page } = await choosePage(context, paths, options, { isBare });
        return { ...page, form: typed.terminal ? {} : formOf(options.output, given, isLesson) };
      }),
    );
};

function numberingOption<const Flags extends string>(flags: Flags, where: string) {
  return option(flags, `number of the first process ${where} (0 or 1)`, {
    group: 'input',
    notFor: ['runFile'],
  }).argParser(numberBetween(0, 1));
}

/** Without -o the page opens in a browser. The lesson is written to a file even in a pipe. */
function formOf(output: string, given: readonly string[], isLesson: boolean): OutputForm {
  if (given.includes('output')) return { output, afterWriting: 'mention' };
  return { output: isLesson ? 'sameview.html' : output, afterWriting: 'open' };
}
