import { Option } from '@commander-js/extra-typings';
import { type SvgOptions, svg } from '../draw/render/svg.js';
import { type Diagnostic, diagnosticOf } from '../input/diagnostic.js';
import { sourceOf } from '../isolation/load/reference.js';
import { provableRounds } from '../lower-bound/chain/provable.js';
import type { Judgement, Refuted, TooSlow } from '../refute/refutation.js';
import type { Method } from '../refute/refute.js';
import { ordinaryExecution } from '../refute/search/overview.js';
import { repetitionOf, runCommand } from '../report/refute/again.js';
import { judgementAnswer } from '../report/refute/answer.js';
import { isVacuous } from '../report/refute/judgement.js';
import { trialsPlot } from '../report/refute/trials.js';
import { judge, refusedAlgorithm } from './algorithm/judgement.js';
import type { Context } from './framework/context.js';
import { needsShell } from './framework/host.js';
import type { Declare, Reply } from './framework/question.js';
import { Refusal, usageError } from './framework/refusal.js';
import {
  algorithmArgument,
  coinOption,
  demandsOf,
  type LimitOptions,
  type ProblemOptions,
  TAKES_NO_COIN,
  trialsOption,
  withLimits,
  withProblem,
} from './options/algorithm.js';
import {
  failuresOption,
  faultyOption,
  type ModelOptions,
  processesOption,
  roundsOption,
} from './options/model.js';
import { wholeNumber } from './options/number.js';
import { themeOption } from './options/picture.js';
import { anySeed, seedOption } from './options/random.js';
import { jsonReporterOption, reporterOption } from './reporters/report.js';

const HELP = `
The algorithm runs in a process with limits of time and memory. Apart from that it can do
everything that you can do.

Exit codes: 1 refuted or a "sometimes" is never reached,
0 no execution refutes it, 3 only some were tried.

Examples:
  sameview refute floodset -n 4 -f 2 -r 2
  sameview refute early-floodset -n 4 -f 2 --exhaustive
  sameview refute floodset -n 5 -f 2 --agreement 2 -r 1
  sameview refute handshake -n 2 -f 1 --failures message-loss --validity commit
  sameview refute floodset -n 7 -f 5 --random --seed 1 --accept-unproven
`;

export const declare: Declare = (command, context, answering) => {
  const ofAlgorithm = command
    .description(
      'Runs an algorithm along the chain of the proof, finds the link where its decision ' +
        'changes, and shows an execution in which it breaks agreement, validity or termination. ' +
        'An algorithm that takes more rounds than the proof is about runs in all executions.',
    )
    .addArgument(algorithmArgument())
    .addOption(processesOption().makeOptionMandatory())
    .addOption(faultyOption().makeOptionMandatory())
    .addOption(roundsOption('stop it after this many rounds (default: as many as it takes)'))
    .addOption(failuresOption())
    .addOption(
      new Option(
        '--exhaustive',
        'try all executions; those in which every process comes to the same are one',
      ).conflicts('random'),
    )
    .option('--random', 'try random executions')
    .addOption(coinOption('try eight coins'))
    .addOption(
      trialsOption('in each execution of the chain').conflicts([
        'exhaustive',
        'random',
        'limit',
        'property',
      ]),
    )
    .option('--plot <file>', 'with --trials: draw the failures beside the bound 1/(L+1), as SVG')
    .addOption(themeOption())
    .addOption(seedOption())
    .option(
      '--limit <count>',
      'with --exhaustive the most states (default: all), with --random the executions ' +
        '(default: 10000)',
      wholeNumber,
    )
    .option('--accept-unproven', 'exit with 0 also where only some executions were tried')
    .option(
      '--assume-stateless',
      "assume that variables outside a process's state, such as a cache, never affect a result",
    )
    .option(
      '--shrink <executions>',
      'run at most this many executions to simplify the counterexample',
      wholeNumber,
      1000,
    )
    .option('--smallest', 'also find the smallest n, and then f, for which it fails')
    .option('--why', 'also show how the counterexample was found, and the link of the chain')
    .option('--watch', 'run again whenever the file, or one that it imports, changes');
  withLimits(withProblem(ofAlgorithm))
    .addOption(reporterOption())
    .addOption(jsonReporterOption())
    .addHelpText('after', HELP)
    .action(answering((reference, options) => refute(context, reference, options)));
};

interface RefuteOptions extends ModelOptions, MethodOptions, LimitOptions {
  readonly coin?: number | undefined;
  readonly theme?: SvgOptions['theme'];
  readonly shrink: number;
  readonly why?: true | undefined;
  readonly watch?: true | undefined;
  readonly smallest?: true | undefined;
  readonly acceptUnproven?: true | undefined;
  readonly assumeStateless?: true | undefined;
}

async function refute(context: Context, reference: string, options: RefuteOptions): Promise<Reply> {
  const { processes: n, faulty: f, rounds, failures, shrink, smallest = false } = options;
  const model = { n, f, rounds, failures, coin: options.coin, ...demandsOf(options) };
  const method = methodOf(options);
  if (options.watch) {
    if (!context.developerTools) throw needsShell('--watch');
    return context.developerTools.watch(reference);
  }
  const request = {
    ...model,
    shrinkLimit: shrink,
    smallest,
    explain: true,
    overview: true,
    assumeStateless: options.assumeStateless,
    ...(method && { method }),
  };
  const judgement = await judge(context, reference, request, options);
  const source = sourceOf(reference, context.files.directory);
  if (judgement.kind === 'faulty') throw refusedAlgorithm(context, reference, judgement, options);
  if (judgement.kind === 'too-slow')
    throw new Refusal(withoutChain(context, reference, judgement, options), source);
  return reply(context, reference, judgement, options);
}

async function reply(
  context: Context,
  reference: string,
  judgement: Judgement,
  options: RefuteOptions,
): Promise<Reply> {
  const usesCoin = 'coin' in judgement || 'coins' in judgement;
  if ((options.coin ?? options.trials) !== undefined && !usesCoin) {
    // The user expects a coin, so a proof without one would be about another algorithm.
    if (judgement.kind === 'proven')
      throw usageError('the algorithm got no coin', TAKES_NO_COIN.trim());
    await context.note(TAKES_NO_COIN);
  }
  const again = (refuted: Refuted) =>
    runCommand(reference, repetitionOf(refuted), context.shell, options);
  const remarks = {
    source: sourceOf(reference, context.files.directory),
    notes: notesOn(judgement, options),
    why: options.why ?? false,
    again,
    acceptUnproven: options.acceptUnproven ?? false,
  };
  if (judgement.kind !== 'refuted' || !judgement.trials) return judgementAnswer(judgement, remarks);
  const { algorithm, trials } = judgement;
  const worst = { ...repetitionOf(judgement), execution: trials.worst.execution, coin: undefined };
  const command = runCommand(reference, worst, context.shell, options);
  const notes = [`Count again: ${command} --trials ${trials.count} --seed ${trials.seed}`];
  const answer = judgementAnswer(judgement, { ...remarks, notes });
  if (options.plot === undefined) return answer;
  const document = svg(trialsPlot(algorithm, trials), { theme: options.theme });
  return { ...answer, attachment: { outcome: 'fails', document, form: { output: options.plot } } };
}

/** Explains why a search was run that the user did not ask for. */
function notesOn(judgement: Judgement, { why }: RefuteOptions): readonly string[] {
  const { notByProof } = judgement;
  if (notByProof === undefined || (judgement.kind === 'refuted' && !why)) return [];
  const isLimited =
    judgement.kind === 'not-found' && !judgement.isCompleteForCoins && !isVacuous(judgement);
  const more =
    isLimited && !judgement.sideEffects?.changes
      ? ['With --exhaustive the search has no limit.']
      : [];
  return [`This was a search of all executions: ${notByProof}.`, ...more];
}

interface MethodOptions extends ProblemOptions {
  readonly exhaustive?: true | undefined;
  readonly random?: true | undefined;
  readonly seed?: number | undefined;
  readonly limit?: number | undefined;
  readonly trials?: number | undefined;
  readonly plot?: string | undefined;
}

/**
 * How to look for a counterexample; undefined if no option says it.
 * @throws Refusal for options that do not go together
 */
function methodOf(options: MethodOptions): Method | undefined {
  const { exhaustive, random, seed = anySeed(), limit, trials, plot } = options;
  if (plot !== undefined && trials === undefined) throw usageError('--plot is for --trials');
  if (plot !== undefined && !/\.svg$/i.test(plot))
    throw usageError('--plot writes SVG', 'name a file such as plot.svg');
  if (trials !== undefined) return { kind: 'proof', trials, seed };
  if (options.seed !== undefined && !random)
    throw usageError('--seed is for --random and --trials');
  if (random) return { kind: 'random', limit: limit ?? 10_000, seed };
  if (exhaustive) return { kind: 'exhaustive', limit };
  if (limit !== undefined)
    throw usageError(
      '--limit is for --exhaustive and --random',
      'the proof leads to a counterexample in a few executions',
    );
  return undefined;
}

/** Why `--trials` has no chain to follow, and what to do instead. */
function withoutChain(
  { shell }: Context,
  reference: string,
  { because, model, problem }: TooSlow,
  { trials }: MethodOptions,
): Diagnostic {
  const most = provableRounds(model);
  const cut = most > 0 && most < model.rounds && problem.agreement === 1;
  const run = runCommand(
    reference,
    {
      ...problem,
      properties: [],
      model,
      execution: ordinaryExecution(model),
    },
    shell,
  );
  return diagnosticOf(
    'bound.not-provable',
    undefined,
    `--trials counts failures along the chain of the proof, and cannot do so here: ${because}`,
    `leave out --trials to search for a counterexample${cut ? `, take -r ${most}` : ''}, or ` +
      `count in one execution: ${run} --trials ${trials}`,
  );
}
