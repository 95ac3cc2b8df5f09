import { CommandError, usageError } from '../../../commands/framework/command-error.js';
import { withExtraOptions } from '../../../commands/framework/command-line.js';
import type { Declare, Reply } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { withTable } from '../../../commands/framework/declare/option.js';
import type { OptionTable } from '../../../commands/framework/declare/option-spec.js';
import { DIAGNOSTICS, reportFields } from '../../../commands/framework/declare/result.js';
import type { Context } from '../../../commands/framework/host/context.js';
import { needsShell } from '../../../commands/framework/host/host.js';
import type { AlgorithmModelOptions } from '../../../commands/model/model-of.js';
import { figureNames } from '../../../commands/options/figure-names.js';
import { parseWholeNumber } from '../../../commands/options/number.js';
import { askingQuestion } from '../../../commands/options/problem.js';
import { randomSeed, SEED } from '../../../commands/options/random.js';
import { algorithmFailures, FIRST, SIZE_OPTIONS } from '../../../commands/options/specs/model.js';
import { REPORTER } from '../../../commands/options/specs/reporter.js';
import { svg } from '../../../draw/render/svg.js';
import { provableRounds } from '../../../similarity/generate/provable.js';
import { type Diagnostic, diagnosticOf } from '../../../support/input/diagnostic.js';
import { INTEGRITY } from '../algorithm/property.js';
import { type FullSetting, settingOf } from '../algorithm/setting.js';
import type { Judgement, Refuted, TooSlow } from '../analyses/plan/refutation.js';
import type { Method } from '../analyses/plan/request.js';
import { ordinaryExecution } from '../analyses/stages/overview.js';
import { whyUnmerged } from '../engine/runtime/side-effects.js';
import { sourceOf } from '../isolation/load/reference.js';
import { judgementAnswer } from '../report/refute/answer.js';
import type { ReachedCheck } from '../report/refute/coverage.js';
import { isVacuous } from '../report/refute/judgement.js';
import {
  malformedReproduction,
  reachedReproduction,
  reproductionOf,
  runCommand,
} from '../report/refute/reproduce.js';
import { mayFinish } from '../report/refute/stop.js';
import { trialsPlot } from '../report/refute/trials.js';
import {
  type FigureOptions,
  figureOptions,
  isDrawn,
  reportForm,
  withCounterexample,
} from './figure.js';
import { bundledList } from './list.js';
import {
  ALGORITHM_PROBLEM_OPTIONS,
  coinSpec,
  EXECUTION_SIZE_OPTIONS,
  LANGUAGE_OPTIONS,
  LIMIT_OPTIONS,
  RULES,
  trialsSpec,
  VERDICT_OPTIONS,
} from './option-table.js';
import { optionWarnings } from './option-warnings.js';
import {
  algorithmArgument,
  COIN_HINT,
  type LimitOptions,
  type ProblemOptions,
  referenceOf,
  settingFrom,
  UNUSED_COIN_NOTE,
} from './options.js';
import { reportNames } from './report-names.js';
import { algorithmError, runSearch } from './run-search.js';

const HELP = `
--property takes agreement, validity, termination, uniform (agreement including faulty processes),
the name of a custom property, or "all".

--forge says what a Byzantine process may send:
  own          what it would send if it were correct
  well-formed  the messages of any correct process in that round, with edits and mixtures
  malformed    damaged messages too

The algorithm runs in a separate process with time and memory limits. It is not sandboxed: it runs
with your permissions.

Exit code: 0 if proven, 1 if refuted or a "sometimes" check is never reached, 3 if the search was
incomplete.
`;

const EXAMPLES: readonly HelpExample[] = [
  ['Find a counterexample to FloodSet with too few rounds', 'refute floodset -n 4 -f 2 -r 2'],
  ['Test your own algorithm (see "sameview new")', 'refute floodset.py -n 4 -f 2'],
  ['List the bundled algorithms', 'refute --list'],
  ['Save the counterexample as a figure', 'refute floodset -n 4 -f 2 -r 2 -o counterexample.svg'],
  ['Check every execution', 'refute early-floodset -n 4 -f 2 --exhaustive'],
  [
    'Refute a handshake over lossy links',
    'refute handshake -n 2 -f 1 --failures message-loss --problem commit',
  ],
  [
    'Prove a broadcast with signatures',
    'refute dolev-strong -n 3 -f 1 --failures byzantine --signatures --problem broadcast',
  ],
  [
    'Test a larger system with random executions',
    'refute floodset -n 7 -f 5 --random --seed 1 --accept-unproven',
  ],
];

/** Which counterexample is found first is no result, nor is the property that it violates. */
const RESULT = reportFields(
  'verdict',
  'model',
  'problem',
  'assumptions.kind',
  'lastDecisions.round',
  'sometimes.name',
  'sometimes.status',
  ...DIAGNOSTICS,
);

const OPTIONS = {
  n: { ...SIZE_OPTIONS.n, isRequired: true },
  f: { ...SIZE_OPTIONS.f, isRequired: true },
  rounds: EXECUTION_SIZE_OPTIONS.rounds,
  failures: algorithmFailures(),
  first: FIRST,
  exhaustive: {
    flags: '--exhaustive',
    description: 'search all executions, merging those that reach the same state',
    group: 'search',
    conflicts: ['random'],
  },
  random: { flags: '--random', description: 'try random executions', group: 'search' },
  coin: coinSpec('try eight coins'),
  trials: {
    ...trialsSpec('in each execution of the chain'),
    conflicts: ['coin', 'exhaustive', 'random', 'limit', 'property'],
  },
  plot: {
    flags: '--plot <file>',
    description: 'plot the --trials failure rates against the bound 1/(L+1), as SVG',
    group: 'simulation',
    path: 'output',
  },
  seed: SEED,
  limit: {
    flags: '--limit <count>',
    description:
      'maximum number of states for --exhaustive (default: no limit), or of executions for ' +
      '--random (default: 10000)',
    group: 'search',
    parse: parseWholeNumber,
  },
  acceptUnproven: VERDICT_OPTIONS.acceptUnproven,
  unconditional: VERDICT_OPTIONS.unconditional,
  shrink: {
    flags: '--shrink <executions>',
    description: 'maximum number of executions for shrinking the counterexample',
    group: 'search',
    parse: parseWholeNumber,
    default: 1000,
  },
  rules: RULES,
  smallest: VERDICT_OPTIONS.smallest,
  trace: {
    flags: '--trace',
    description: 'show every message and state of the counterexample, and mark the cause',
    group: 'debugging',
    common: true,
  },
  why: {
    flags: '--why',
    description: 'explain how the verdict was found, and describe the model in full',
    group: 'output',
    common: true,
  },
  list: {
    flags: '--list',
    description: 'describe the bundled algorithms',
    group: 'algorithm',
    common: true,
  },
  watch: {
    flags: '--watch',
    description: 'rerun whenever the file or its imports change',
    group: 'debugging',
  },
  ...LANGUAGE_OPTIONS,
  ...ALGORITHM_PROBLEM_OPTIONS,
  ...LIMIT_OPTIONS,
  reporter: REPORTER,
  ...figureOptions(
    'write the counterexample to this file, as a diagram or a page (- for standard output)',
  ),
} as const satisfies OptionTable;

export const declare: Declare = (command, context, toAction) => {
  const baseCommand = withExamples(command, EXAMPLES)
    .description(
      'Finds an execution in which an algorithm violates agreement, validity or termination. ' +
        "If the algorithm uses fewer rounds than the lower bound, the search follows the proof's " +
        'chain. Otherwise it covers all executions.',
    )
    .usage('[options] (<algorithm> | --exec <command>)')
    .addArgument(algorithmArgument());

  askingQuestion(withTable(baseCommand, OPTIONS))
    .addHelpText('after', HELP)
    .on('option:list', () => {
      for (const option of command.options) option.makeOptionMandatory(false);
    })
    .action(
      toAction(RESULT, (algorithm, options) =>
        options.list ? bundledList() : refute(context, referenceOf(algorithm, options), options),
      ),
    );
};

interface RefuteOptions extends AlgorithmModelOptions, MethodOptions, LimitOptions, FigureOptions {
  readonly coin?: number | undefined;
  readonly shrink: number;
  readonly why?: true | undefined;
  readonly unconditional?: true | undefined;
  readonly watch?: true | undefined;
  readonly smallest?: true | undefined;
  readonly acceptUnproven?: true | undefined;
  readonly assumeStateless?: true | undefined;
}

async function refute(context: Context, reference: string, options: RefuteOptions): Promise<Reply> {
  const { shrink, smallest = false } = options;
  const method = methodOf(options);
  const hasFigure = isDrawn(options);
  if (options.watch) {
    if (!context.developerTools) throw needsShell('--watch');
    return context.developerTools.watch(reference);
  }
  const request = {
    ...requestedSetting(options),
    shrinkLimit: shrink,
    smallest,
    explain: true,
    isTraced: options.trace ?? hasFigure,
    overview: true,
    ...(method && { method }),
  };
  const judgement = await runSearch(context, reference, request, options);
  const source = sourceOf(reference, context.files.directory);
  // Two results are not verdicts. `faulty` means that the algorithm's code failed, and `too-slow`
  // that --trials has no chain to follow because the lower bound does not apply.
  if (judgement.kind === 'faulty') throw algorithmError(context, reference, judgement, options);
  if (judgement.kind === 'too-slow')
    throw new CommandError(whyNoChain(context, reference, judgement, options), source);
  const verdict = {
    ...(await reply(
      context,
      reference,
      options.trace ? judgement : withoutTrace(judgement),
      options.reporter === 'json' ? { ...options, first: 0 } : options,
    )),
    form: reportForm(options),
  };
  return hasFigure ? withCounterexample(context, reference, verdict, judgement, options) : verdict;
}

/** Removes a trace that was recorded for the figure alone. */
function withoutTrace(judgement: Judgement): Judgement {
  if (judgement.kind !== 'refuted') return judgement;
  const { trace: _, ...refuted } = judgement;
  return refuted;
}

function requestedSetting(options: RefuteOptions): FullSetting {
  return { n: options.processes, ...settingFrom(options) };
}

/**
 * The report for a verdict (`proven`, `refuted`, or `not-found` if neither was established), with
 * the commands that reproduce it.
 */
async function reply(
  context: Context,
  reference: string,
  judgement: Judgement,
  options: RefuteOptions,
): Promise<Reply> {
  const usesCoin = 'coin' in judgement || 'coins' in judgement;
  if ((options.coin ?? options.trials) !== undefined && !usesCoin) {
    // The user expects a randomised algorithm, so a proof without a coin would be about a different
    // one.
    if (judgement.kind === 'proven')
      throw usageError('the algorithm does not take a coin', COIN_HINT);
    await context.note(UNUSED_COIN_NOTE);
  }
  const asked = requestedSetting(options);
  const names = reportNames(options);
  // A command numbers the processes as the report does, and says so with --first.
  const flags = { ...options, first: names.first };
  const reproduce = (refuted: Refuted, isPiped = false) =>
    runCommand(reference, reproductionOf(asked, refuted), context.shell, {
      ...flags,
      isPiped,
      isTraced: refuted.sent !== undefined,
    });
  // An algorithm that is proven for well-formed Byzantine messages may still fail on malformed
  // ones.
  const attack = judgement.kind === 'proven' ? malformedReproduction(asked, judgement) : undefined;
  const remarks = {
    source: sourceOf(reference, context.files.directory),
    asked: { ...asked, properties: expandedProperties(asked, judgement) },
    names,
    warnings: optionWarnings(context, reference, judgement, options),
    withOptions: (added: readonly string[]) => withExtraOptions(context, added),
    notes: [...limitNotes(judgement), ...traceNotes(judgement, options)],
    why: options.why ?? false,
    reproduce,
    reproduceMalformed: attack && runCommand(reference, attack, context.shell, flags),
    reproduceReached: (reached: ReachedCheck) =>
      runCommand(reference, reachedReproduction(asked, judgement, reached), context.shell, flags),
    acceptUnproven: options.acceptUnproven ?? false,
    unconditional: options.unconditional ?? false,
  };
  if (judgement.kind !== 'refuted' || !judgement.trials) return judgementAnswer(judgement, remarks);
  // With --trials, the command to reproduce runs the execution that failed most often.
  const { algorithm, trials } = judgement;
  const worst = {
    execution: trials.worst.execution,
    setting: { ...reproductionOf(asked, judgement).setting, coin: undefined },
  };
  const command = runCommand(reference, worst, context.shell, flags);
  const notes = [`Reproduce: ${command} --trials ${trials.count} --seed ${trials.seed}`];
  const answer = judgementAnswer(judgement, { ...remarks, notes });
  if (options.plot === undefined) return answer;
  const plot = trialsPlot(algorithm, trials, { ...figureNames(options) });
  const document = svg(plot, { theme: options.theme });
  return { ...answer, attachment: { outcome: 'fails', document, form: { output: options.plot } } };
}

/** What `all` and the default for TRB stand for is only known once the algorithm is loaded. */
function expandedProperties(
  { properties }: FullSetting,
  { problem }: Judgement,
): FullSetting['properties'] {
  const isShorthand = properties?.includes('all') || String(properties) === INTEGRITY;
  return isShorthand ? problem.properties : properties;
}

/**
 * Offers a complete search after a default one has reached its limit. `notByProof` is set if the
 * search covered executions because it could not follow the lower bound's proof.
 */
function limitNotes(judgement: Judgement): readonly string[] {
  if (judgement.kind !== 'not-found' || judgement.notByProof === undefined) return [];
  // The limit is not the cause if every coin was searched in full or a `sometimes` is unreachable.
  // Removing it only helps if states can be merged and the rest of the search is feasible.
  const isLimited = !judgement.isCompleteForCoins && !isVacuous(judgement);
  return isLimited && !whyUnmerged(judgement.sideEffects ?? {}) && mayFinish(judgement)
    ? ['Use --exhaustive to search without a limit.']
    : [];
}

function traceNotes(judgement: Judgement, { trace }: RefuteOptions): readonly string[] {
  return trace && judgement.kind === 'refuted' && !judgement.trace
    ? ['The counterexample is too large for --trace. Use --smallest to look for a smaller one.']
    : [];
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
 * How to look for a counterexample; undefined if no option selects a method.
 * @throws CommandError for conflicting options
 */
function methodOf(options: MethodOptions): Method | undefined {
  const { exhaustive, random, seed = randomSeed(), limit, trials, plot } = options;
  if (plot !== undefined && trials === undefined) throw usageError('--plot requires --trials');
  if (plot !== undefined && !/\.svg$/i.test(plot))
    throw usageError('--plot can only write SVG', 'use a file name such as plot.svg');
  if (trials !== undefined) return { kind: 'proof', trials, seed };
  if (options.seed !== undefined && !random)
    throw usageError('--seed requires --random or --trials');
  if (random) return { kind: 'random', limit: limit ?? 10_000, seed };
  if (exhaustive) return { kind: 'exhaustive', limit };
  if (limit !== undefined)
    throw usageError(
      '--limit requires --exhaustive or --random',
      'add one of these options, or remove --limit',
    );
  return undefined;
}

/** Why `--trials` has no chain to follow, and what to do instead. */
function whyNoChain(
  { shell }: Context,
  reference: string,
  { because, model, problem }: TooSlow,
  options: RefuteOptions,
): Diagnostic {
  const maxRounds = provableRounds(model);
  const fewerRoundsHelp = maxRounds > 0 && maxRounds < model.rounds && problem.agreement === 1;
  const roundsHint = fewerRoundsHelp ? `, use -r ${maxRounds}` : '';
  const run = runCommand(
    reference,
    {
      execution: ordinaryExecution(model),
      setting: settingOf(requestedSetting(options), { model }),
    },
    shell,
  );
  return diagnosticOf(
    'bound.not-provable',
    undefined,
    `--trials cannot follow the lower bound's chain because ${because}`,
    `remove --trials to search for a counterexample${roundsHint}, or ` +
      `count failures in one execution: ${run} --trials ${options.trials}`,
  );
}
