import { explorerPage } from '../explorer/html.js';
import { generatedChainSubject } from '../explorer/subject/generated-chain.js';
import type { GeneratedChain } from '../explorer/subject/subject.js';
import { commandOf } from '../isolation/load/modules.js';
import { isAdversary } from '../model/failures/adversary.js';
import type { Answer } from '../report/answer.js';
import { DEFAULT_NAMES } from '../text/names.js';
import { shellWord } from '../text/shell.js';
import { pageFacts } from './explore/facts.js';
import { fileSubject, problemSubject } from './explore/file-subject.js';
import type { SubjectOptions } from './explore/options.js';
import { ringSubject } from './explore/ring-subject.js';
import { type CommandError, usageError } from './framework/command-error.js';
import type { Context } from './framework/context.js';
import type { Declare, OutputForm } from './framework/declaration.js';
import { type HelpExample, withExamples } from './framework/examples.js';
import { option, pathArgument } from './framework/option.js';
import { assertApplicable } from './framework/option-rules.js';
import { OWN_FACTS } from './framework/result.js';
import {
  ALGORITHMS,
  coinOption,
  referenceOf,
  withLanguages,
  withLimits,
  withProblem,
} from './options/algorithm.js';
import { assertBuilt, strategyOption } from './options/chain.js';
import { withCompletions } from './options/completions.js';
import { figureNames } from './options/figure-names.js';
import { withLogOptions } from './options/log.js';
import {
  type AlgorithmModelOptions,
  algorithmFailuresOption,
  asChainOptions,
  faultyOption,
  modelOf,
  type OrByzantine,
  processesOption,
  roundsOption,
} from './options/model.js';
import { decisionNamesOption } from './options/naming.js';
import { numberBetween } from './options/number.js';
import { outputOption } from './options/output.js';
import { withRequiredProblem } from './options/problem.js';
import { headerOption } from './options/trace.js';

const EXAMPLES: readonly HelpExample[] = [
  ['Open the proof for 4 processes and 2 crashes', 'explore -n 4 -f 2'],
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
`;

export const declare: Declare = (command, context, toAction) => {
  const baseCommand = withExamples(command, EXAMPLES)
    .description(
      'Writes an interactive web page for the lower-bound proof, your own chain or proof, ' +
        'a rollback-recovery run, a replication story or an algorithm.',
    )
    .addArgument(
      pathArgument(
        '[file]',
        'a chain, a proof, a run with checkpoints or a replication story (- for standard input)',
      ),
    )
    .addOption(processesOption())
    .addOption(faultyOption())
    .addOption(roundsOption())
    .addOption(algorithmFailuresOption())
    .addOption(strategyOption())
    .addOption(numberingOption('--first <number>', 'in the input and on the page'))
    .addOption(numberingOption('--first-process <number>', 'on the page only'))
    .addOption(
      withCompletions(
        option('--algorithm <algorithm>', 'algorithm to step through, such as mine.py', {
          group: 'algorithm',
          common: true,
          path: 'code',
          notFor: ['file', 'windows'],
        }),
        ALGORITHMS,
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
        { group: 'recovery', common: true, notFor: ['generated', 'windows'] },
      ),
    );
  withLimits(
    withLogOptions(
      withProblem(
        withLanguages(baseCommand),
        'The default is that of generate, or of refute with --algorithm',
      ),
    ),
  )
    .addOption(outputOption())
    .addHelpText('after', HELP)
    .action(
      toAction(OWN_FACTS, async (file, typed) => {
        const hasAlgorithm = (typed.algorithm ?? typed.exec) !== undefined;
        const algorithm = hasAlgorithm ? referenceOf(typed.algorithm, typed) : undefined;
        const options = { ...typed, algorithm };
        if (!hasAlgorithm) assertApplicable(options, 'proofPage');
        const isChain = hasAlgorithm || asChainOptions(proofOptions(options)) !== undefined;
        if (file === undefined && isChain) assertApplicable(options, 'generated');
        const given = Object.keys(typed).filter((it) => command.getOptionValueSource(it) === 'cli');
        const isLesson = file === undefined && given.every((it) => it === 'output');
        const form = formOf(options.output, given, isLesson);
        if (file !== undefined) return { ...(await filePage(context, file, options)), form };
        const page = await (isLesson
          ? generatedPage(context, { ...options, processes: 4, faulty: 2 })
          : generatedPage(context, options, 'proof'));
        return { outcome: 'holds', page, form };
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

type GivenOptions = Omit<SubjectOptions, 'failures'> & Pick<AlgorithmModelOptions, 'failures'>;

/**
 * The options for a page without an algorithm, in which Byzantine failures are called `lying`.
 * @throws CommandError
 */
function proofOptions({ failures, ...others }: GivenOptions): OrByzantine<SubjectOptions> {
  if (failures === 'byzantine') return { ...others, failures: 'lying' };
  if (failures !== undefined && isAdversary(failures))
    throw usageError(
      `--failures ${failures} requires --algorithm`,
      'the lower bound does not hold in this failure model, so there is no chain to show',
    );
  return { ...others, failures };
}

async function filePage(context: Context, file: string, options: GivenOptions): Promise<Answer> {
  if (/\.(py|[cm]?[jt]s)$/.test(file))
    throw usageError(
      'this file is an algorithm, but explore expects a chain, a proof, a run or a log',
      'test it with "sameview refute FILE -n 4 -f 2", or step through it with --algorithm FILE',
    );
  const { subject, source } = await fileSubject(context, file, proofOptions(options));
  const page = explorerPage(subject, await context.pageAssets(), { source });
  return { outcome: 'holds', page, facts: () => pageFacts(subject) };
}

/** The page for a generated chain or an algorithm. @throws CommandError */
export async function generatedPage(
  context: Context,
  given: GivenOptions,
  opensOn: GeneratedChain['opensOn'] = 'lesson',
): Promise<string> {
  if (given.algorithm !== undefined) {
    const { algorithmPage } = await import('./explore/algorithm-page.js');
    return algorithmPage(context, given.algorithm, requireSize(context, given));
  }
  const options = asChainOptions(proofOptions(given));
  // The options select the proof that Byzantine agreement needs n > 3f, which is not a chain.
  if (options === undefined)
    return explorerPage(await ringSubject(proofOptions(given)), await context.pageAssets());
  const { strategy = 'textbook' } = options;
  const model = withRequiredProblem(modelOf(requireSize(context, options)), options);
  const names = figureNames(options);
  if (model.problem)
    return explorerPage(
      await problemSubject(context, model, strategy, names),
      await context.pageAssets(),
    );
  assertBuilt(strategy, model);
  return explorerPage(
    { ...generatedChainSubject(model, strategy, undefined, names ?? DEFAULT_NAMES), opensOn },
    await context.pageAssets(),
  );
}

/** Requires -n and -f. @throws CommandError */
function requireSize<O extends GivenOptions>(context: Context, options: O) {
  const { processes, faulty } = options;
  if (processes === undefined || faulty === undefined) throw missingSizeError(context, options);
  return { ...options, processes, faulty };
}

/** Names whichever of -n and -f is missing, and completes the command with a size that works. */
function missingSizeError({ shell }: Context, options: GivenOptions): CommandError {
  const { processes, faulty, rounds, failures = 'crash', algorithm } = options;
  const missing = [processes === undefined && '-n', faulty === undefined && '-f'].filter(Boolean);
  const f = faulty ?? Math.max(1, (processes ?? 4) - 2);
  const program = commandOf(algorithm ?? '');
  const option = program === undefined ? '--algorithm' : '--exec';
  const words = [
    'sameview explore',
    algorithm !== undefined && `${option} ${shellWord(program ?? algorithm, shell)}`,
    `-n ${processes ?? f + 2} -f ${f}`,
    rounds !== undefined && `-r ${rounds}`,
    failures !== 'crash' && `--failures ${failures}`,
  ];
  return usageError(`missing ${missing.join(' and ')}`, `try: ${words.filter(Boolean).join(' ')}`);
}
