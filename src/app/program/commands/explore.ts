import type { Declare, OutputForm } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { pathArgument, withTable } from '../../../commands/framework/declare/option.js';
import type { OptionSpec, OptionTable } from '../../../commands/framework/declare/option-spec.js';
import { OWN_FACTS } from '../../../commands/framework/declare/result.js';
import { numberBetween } from '../../../commands/options/number.js';
import { askingQuestion } from '../../../commands/options/problem.js';
import {
  algorithmFailures,
  SIZE_OPTIONS,
  strategies,
} from '../../../commands/options/specs/model.js';
import { OUTPUT } from '../../../commands/options/specs/output.js';
import { PROBLEM_OPTIONS, validityWithDefault } from '../../../commands/options/specs/problem.js';
import {
  ALGORITHM_PROBLEM_OPTIONS,
  algorithmCompletions,
  coinSpec,
  DECISION_NAMES,
  LANGUAGE_OPTIONS,
  LIMIT_OPTIONS,
  referenceOf,
} from '../../../topics/algorithms/explore.js';
import { HEADER } from '../../../topics/replication/explore.js';
import { LOG_OPTIONS } from '../../../topics/rollback-recovery/explore.js';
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

const OPTIONS = {
  n: SIZE_OPTIONS.n,
  f: SIZE_OPTIONS.f,
  rounds: SIZE_OPTIONS.rounds,
  failures: algorithmFailures(),
  strategy: strategies('shortest'),
  first: numbering('--first <number>', 'in the input and on the page'),
  firstProcess: numbering('--first-process <number>', 'on the page only'),
  algorithm: {
    flags: '--algorithm <algorithm>',
    description: 'algorithm to step through, such as mine.py',
    group: 'algorithm',
    path: 'code',
    notFor: ['file', 'windows'],
    completions: algorithmCompletions,
  },
  header: HEADER,
  run: {
    flags: '--run <execution>',
    description: 'with --algorithm: execution to start from',
    group: 'algorithm',
    notFor: ['proofPage'],
  },
  coin: coinSpec('0.5'),
  valueNames: DECISION_NAMES,
  crash: {
    flags: '--crash <processes>',
    description: 'processes to crash at the end of the run instead, such as p1,p2',
    group: 'recovery',
    multiple: 'set',
    notFor: ['generated', 'windows'],
  },
  ...LANGUAGE_OPTIONS,
  ...ALGORITHM_PROBLEM_OPTIONS,
  problem: PROBLEM_OPTIONS.problem,
  validity: validityWithDefault('that of generate, or of refute with --algorithm'),
  ...LOG_OPTIONS,
  ...LIMIT_OPTIONS,
  terminal: {
    flags: '--terminal',
    description: 'explore a chain or a proof in the terminal',
    group: 'output',
    common: true,
    notFor: ['otherPage'],
    conflicts: ['output'],
  },
  step: {
    flags: '--step <links>',
    description: 'with --terminal: start at a link such as 5, or a ≈ such as 4..8',
    group: 'output',
    requires: ['--terminal'],
  },
  output: {
    ...OUTPUT,
    defaultDescription: 'sameview.html at a terminal, or else standard output',
  },
} as const satisfies OptionTable;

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
    );
  askingQuestion(withTable(baseCommand, OPTIONS))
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

function numbering(flags: string, where: string) {
  return {
    flags,
    description: `number of the first process ${where} (0 or 1)`,
    group: 'input',
    notFor: ['runFile'],
    parse: numberBetween(0, 1),
  } as const satisfies OptionSpec;
}

/** Without -o the page opens in a browser. The lesson is written to a file even in a pipe. */
function formOf(output: string, given: readonly string[], isLesson: boolean): OutputForm {
  if (given.includes('output')) return { output, afterWriting: 'mention' };
  return { output: isLesson ? 'sameview.html' : output, afterWriting: 'open' };
}
