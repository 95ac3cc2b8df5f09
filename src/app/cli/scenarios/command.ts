import { Argument } from '@commander-js/extra-typings';
import { CommandError, usageError } from '../../../commands/framework/command-error.js';
import type { Declare } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { withTable } from '../../../commands/framework/declare/option.js';
import type { OptionTable } from '../../../commands/framework/declare/option-spec.js';
import { NO_RESULT } from '../../../commands/framework/declare/result.js';
import type { Context } from '../../../commands/framework/host/context.js';
import type { Stream } from '../../../commands/framework/host/host.js';
import { withCompletions } from '../../../commands/options/completions.js';
import { numberBetween } from '../../../commands/options/number.js';
import { REPORTER, type Reporter } from '../../../commands/options/specs/reporter.js';
import type { Answer } from '../../../report/answer.js';
import { MANIFEST } from '../../../scenario/format/file-names.js';
import { SCENARIO_GROUPS } from '../../../scenario/groups.js';
import { DEFAULT_TIMEOUT, type ReplayOptions } from '../../../scenario/options.js';
import { planReplay, type ReplayPlan } from '../../../scenario/plan/plan.js';
import { type ReplayedScenario, replayAll } from '../../../scenario/replay/replay.js';
import { scenariosAnswer } from '../../../scenario/report/answer.js';
import { listAnswer } from '../../../scenario/report/listing.js';
import { noScenarioError, planNotes } from '../../../scenario/report/unchecked.js';
import { allCodes } from '../../topics.js';
import type { Io } from '../io.js';
import { bundledScenarios } from './bundled.js';
import { type ReplayDisplay, showEachResult, showProgressLine } from './display.js';
import { findFiles } from './find.js';
import { assertNotNested } from './guard.js';
import { ignoredFigureNotes } from './ignored-figures.js';
import { updateAndSave } from './save.js';
import { withWorkers } from './worker/pool.js';

const HELP = `
Record a scenario with "sameview new scenario FOLDER -- COMMAND".
A scenario can read any file that you can read.
Run "sameview schema scenario" for the format of ${MANIFEST}.`;

const EXAMPLES: readonly HelpExample[] = [
  ['Replay your proofs that start with "# expect: accepted" or "rejected"', 'scenarios ./proofs'],
  ['Replay the scenarios of this project, or else the bundled ones', 'scenarios'],
  ['Replay the lecture, slide by slide', 'scenarios slides'],
  ['List the bundled groups and their scenarios', 'scenarios --list'],
  ['Replay one bundled scenario', 'scenarios drawn-omission'],
];

const OPTIONS = {
  timeout: {
    flags: '--timeout <seconds>',
    description: 'time limit per scenario',
    group: 'other',
    parse: numberBetween(1, 86_400),
    default: DEFAULT_TIMEOUT,
  },
  trust: {
    flags: '--trust',
    description:
      'allow scenarios to run code other than the bundled algorithms and to write files ' +
      'in their folders, and --update to redraw figures',
    group: 'other',
  },
  update: {
    flags: '--update',
    description:
      'record the changed results in JSON scenarios, but never in the comments of a proof',
    group: 'other',
    common: true,
  },
  list: {
    flags: '--list',
    description: 'show the titles without running anything',
    group: 'output',
    common: true,
    conflicts: ['update'],
  },
  strict: {
    flags: '--strict',
    description: 'fail on any warning, and then update nothing (default)',
    group: 'other',
  },
  noStrict: {
    flags: '--no-strict',
    description: 'only show warnings',
    group: 'other',
    common: true,
    field: 'strict',
  },
  forbidUnchecked: {
    flags: '--forbid-unchecked',
    description: 'check every proof and expectation, or fail (default)',
    group: 'other',
  },
  noForbidUnchecked: {
    flags: '--no-forbid-unchecked',
    description: 'only list what no scenario checks',
    group: 'other',
    field: 'forbidUnchecked',
  },
  reporter: REPORTER,
} as const satisfies OptionTable;

export const declareScenarios =
  (io: Io, stdout: Stream): Declare =>
  (command, context, toAction) => {
    withTable(withExamples(command, EXAMPLES), OPTIONS)
      .description(
        'Replays scenarios and checks their results. A scenario is a .chain or .proof file ' +
          'that starts with a comment such as "# expect: accepted", or a JSON file with a ' +
          'command line and its expected result. Any other proof must be accepted, unless a ' +
          'scenario names it.',
      )
      .addArgument(
        withCompletions(
          new Argument(
            '[path...]',
            'folders, files, or names of bundled scenarios or groups (default: the working ' +
              'folder, or the bundled ones if it has neither a scenario nor a proof)',
          ),
          () => [...SCENARIO_GROUPS, ...bundledScenarios()].map(({ name }) => name),
        ),
      )
      .addHelpText('after', HELP)
      .action(
        toAction(NO_RESULT, (paths, options) =>
          scenarios({ io, stdout, context }, paths, withDefaults(options)),
        ),
      );
  };

/** The options as the stages take them. */
interface ScenariosOptions extends ReplayOptions {
  /** The time limit of each scenario, in seconds. */
  readonly timeout: number;
  readonly list?: true;
  readonly reporter: Reporter;
}

/**
 * A replay is strict unless the user says otherwise. A list passes no judgement, so it is lenient.
 * @throws CommandError
 */
function withDefaults(options: ScenariosOptions): ScenariosOptions {
  const { list = false, strict = !list, forbidUnchecked = !list, reporter } = options;
  if (list && strict) {
    throw usageError('--list cannot be used with --strict');
  }
  // A list in a format for CI could be taken for a report of success.
  if (list && reporter !== 'human' && reporter !== 'json') {
    throw usageError(`--list cannot be used with --reporter ${reporter}`);
  }

  // `--no-forbid-unchecked` asks only to list the plain proofs. So does `--list` with either form
  // of that option, where `--forbid-unchecked` fails unless each proof has a scenario.
  const listsPlainProofs = list ? options.forbidUnchecked !== undefined : !forbidUnchecked;
  return { ...options, strict, forbidUnchecked, plainProofs: listsPlainProofs ? 'list' : 'replay' };
}

/**
 * Runs the stages of `scenarios`: find, plan, replay and report. src/scenario/README.md describes
 * them.
 */
async function scenarios(
  { io, stdout, context }: Surroundings,
  operands: readonly string[],
  options: ScenariosOptions,
): Promise<Answer> {
  assertNotNested(io);
  const search = await findFiles(context, operands, options);

  const plan = planReplay(search, options);
  await context.note(planNotes(plan, options));
  if (plan.scenarios.length === 0 && plan.broken.length === 0) {
    throw new CommandError(noScenarioError(operands, plan));
  }
  if (options.list) {
    return listAnswer(plan, options);
  }

  const display = await (options.reporter === 'human'
    ? showEachResult(plan, context, stdout, { isByGroup: operands.length === 0 })
    : showProgressLine(plan, context));
  const replayed = await replayPlan(io, context, plan, options, display).finally(display.end);
  if (options.update) {
    await context.note(replayed.map(ignoredFigureNotes).join(''));
  }

  const { argv, shell = 'posix' } = context;
  const finished = { plan, replayed, options, codes: await allCodes(), argv, shell };
  return { ...scenariosAnswer(finished), stderr: () => display.closingNotes(finished) };
}

interface Surroundings {
  readonly io: Io;
  readonly stdout: Stream;
  readonly context: Context;
}

/** Replays the plan in worker processes, and shows each result as soon as it is known. */
function replayPlan(
  io: Io,
  context: Context,
  plan: ReplayPlan,
  options: ScenariosOptions,
  display: ReplayDisplay,
): Promise<readonly ReplayedScenario[]> {
  return withWorkers(io, options.timeout, async (runner) => {
    const results = options.update
      ? await updateAndSave(io, context, plan, options, runner)
      : replayAll(plan.scenarios, runner);

    const replayed: ReplayedScenario[] = [];
    for await (const latest of results) {
      await display.show(latest, replayed);
      replayed.push(latest);
    }
    return replayed;
  });
}
