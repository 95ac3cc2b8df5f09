import { usageError } from '../../../commands/framework/command-error.js';
import type { Declare, Reply } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { withTable } from '../../../commands/framework/declare/option.js';
import type { OptionTable } from '../../../commands/framework/declare/option-spec.js';
import {
  DIAGNOSTICS,
  type ResultOf,
  reportOf,
  selected,
} from '../../../commands/framework/declare/result.js';
import type { Context } from '../../../commands/framework/host/context.js';
import { needsShell } from '../../../commands/framework/host/host.js';
import { readAsOneLine, STDIN } from '../../../commands/framework/input/input.js';
import { type ExecutionArgument, parseArguments } from '../../../commands/options/execution.js';
import { inferredValues } from '../../../commands/options/inferred-model.js';
import { numberBetween } from '../../../commands/options/number.js';
import { askingQuestion } from '../../../commands/options/problem.js';
import { randomSeed, SEED } from '../../../commands/options/random.js';
import { algorithmFailures, FIRST } from '../../../commands/options/specs/model.js';
import { REPORTER } from '../../../commands/options/specs/reporter.js';
import type { Execution } from '../../../kernel/model/execution.js';
import { diagnose } from '../algorithm/diagnose.js';
import type { Replayed, ReplaySetting } from '../analyses/replay.js';
import { replayIsolated } from '../isolation/isolate.js';
import { isExternal, isPython } from '../isolation/load/modules.js';
import { sourceOf } from '../isolation/load/reference.js';
import { replayAnswer } from '../report/refute/answer.js';
import {
  type FigureOptions,
  figureOptions,
  figureReply,
  isDrawn,
  isPage,
  pageReply,
  reportForm,
} from './figure.js';
import { assertNoNameClash } from './name-clash.js';
import {
  ALGORITHM_PROBLEM_OPTIONS,
  coinSpec,
  EXECUTION_SIZE_OPTIONS,
  HASH_SEED,
  LANGUAGE_OPTIONS,
  LIMIT_OPTIONS,
  RULES,
  trialsSpec,
} from './option-table.js';
import { nonUniformWarnings } from './option-warnings.js';
import {
  algorithmArgument,
  type LimitOptions,
  MAX_TRACED_PROCESSES,
  type ProblemOptions,
  referenceOf,
  type SettingOptions,
  settingFrom,
  UNUSED_COIN_NOTE,
} from './options.js';
import { reportNames } from './report-names.js';
import { algorithmError, performIsolated, settingError } from './run-search.js';

const HELP = `
Without --values, the model has as many input values as the execution needs.
The algorithm is not sandboxed: it runs with your permissions.

Exit code: 0 if all properties hold, 1 if any is violated.
`;

const EXAMPLES: readonly HelpExample[] = [
  ['Run FloodSet with two crashes', "run floodset '0111 p0@1:p1 p1@2:p2' -f 2 -r 2"],
  ['Show every message and state', "run floodset '0111 p0@1:p1' -f 1 --trace"],
  [
    'Let a Byzantine p0 send 0 to p1 and 1 to p2',
    "run floodmin '111 p0*2:p1=0,p2=1' -f 1 --failures byzantine",
  ],
  ['Number the processes from p1', "run floodset '011 p1@1:p2' -f 1 --first 1"],
  [
    'Count how often a randomised algorithm fails',
    'run random-threshold 01 -f 1 --trials 1000 --seed 1',
  ],
];

/** With --trials, the decisions are those for one of the random coins. */
const RESULT: ResultOf = (answer) => {
  const report = reportOf(answer)!;
  const outcome = report['trials'] ? [] : ['decisions', 'violations.property'];
  return selected(report, ['verdict', 'model', 'problem', 'execution', ...outcome, ...DIAGNOSTICS]);
};

const OPTIONS = {
  ...EXECUTION_SIZE_OPTIONS,
  failures: algorithmFailures(),
  first: FIRST,
  ...LANGUAGE_OPTIONS,
  ...ALGORITHM_PROBLEM_OPTIONS,
  ...LIMIT_OPTIONS,
  rules: { ...RULES, conflicts: ['inspect', 'inspectPort'] },
  trace: {
    flags: '--trace',
    description: 'show every message and state, round by round',
    group: 'debugging',
    common: true,
  },
  why: {
    flags: '--why',
    description: 'explain the cause of a violation (runs extra executions)',
    group: 'output',
  },
  inspect: {
    flags: '--inspect',
    description: 'wait for a debugger, and stop at the first call of init',
    group: 'debugging',
    conflicts: ['trials'],
  },
  inspectPort: {
    flags: '--inspect-port <port>',
    description: 'debugger port on 127.0.0.1, or 0 for any free port (default: 9229)',
    group: 'debugging',
    parse: numberBetween(0, 65_535),
    conflicts: ['trials'],
    implies: { inspect: true },
  },
  coin: coinSpec('0.5'),
  hashSeed: HASH_SEED,
  trials: trialsSpec('in this execution'),
  seed: { ...SEED, requires: ['--trials'] },
  reporter: REPORTER,
  ...figureOptions('write a diagram or a page to this file (- for standard output)'),
} as const satisfies OptionTable;

export const declare: Declare = (command, context, toAction) => {
  const baseCommand = withExamples(command, EXAMPLES)
    .description(
      'Runs an algorithm in one execution, and shows what each process decides and which ' +
        'properties are violated.',
    )
    .usage('[options] (<algorithm> | --exec <command>) <execution>')
    .addArgument(algorithmArgument())
    .argument(
      '[execution]',
      'the execution, such as "0000 p0@1-p3" or alpha_1^0 (- for standard input)',
    );

  askingQuestion(withTable(baseCommand, OPTIONS))
    .addHelpText('after', HELP)
    .action(
      toAction(RESULT, (one, two, options) =>
        run(context, ...argumentsOf(one, two, options), options),
      ),
    );
};

async function run(
  context: Context,
  reference: string,
  text: string,
  options: RunOptions,
): Promise<Reply> {
  const { reporter } = options;
  const hasFigure = isDrawn(options);
  const replayed = await replay(context, reference, text, options);
  const source = sourceOf(reference, context.files.directory);
  const warnings = replayed.violations[0] ? [] : nonUniformWarnings(context, replayed.model);
  const reported = withoutFigureDetails(replayed, options);
  const answer = replayAnswer(reported, source, reportNames(options), warnings);
  if (!hasFigure) return { ...answer, form: reportForm(options) };
  const drawn = { ...replayed, violation: replayed.violations[0] };
  const figure = isPage(options)
    ? await pageReply(answer.outcome, options, ({ replayPage }) =>
        replayPage(context, reference, replayed, options),
      )
    : await figureReply(answer.outcome, drawn, options);
  return reporter === 'human'
    ? { ...figure, data: answer.data! }
    : { ...answer, form: { reporter }, attachment: figure };
}

/** Removes what was computed for the figure alone. */
function withoutFigureDetails(replayed: Replayed, { trace, why }: RunOptions): Replayed {
  const { causes, causePhrases, ...rest } = replayed;
  return {
    ...rest,
    ...(why && causes && causePhrases && { causes, causePhrases }),
    trace: trace && replayed.trace,
  };
}

interface RunOptions extends SettingOptions, LimitOptions, FigureOptions {
  readonly question: ProblemOptions['question'];
  readonly processes?: number | undefined;
  readonly exec?: string | undefined;
  readonly why?: true | undefined;
  readonly inspect?: true | undefined;
  readonly inspectPort?: number | undefined;
  readonly trials?: number | undefined;
  readonly seed?: number | undefined;
}

/** The algorithm's reference and the execution. With `--exec`, the execution comes first. */
function argumentsOf(
  one: string | undefined,
  two: string | undefined,
  options: RunOptions,
): readonly [string, string] {
  const isShifted = options.exec !== undefined && two === undefined;
  const [reference, text] = [
    referenceOf(isShifted ? undefined : one, options),
    isShifted ? one : two,
  ];
  if (text !== undefined) return [reference, text];
  throw usageError(
    "missing required argument 'execution'",
    'give an execution such as "0111 p0@1:p1"',
  );
}

async function noteUnusedHashSeed(
  context: Context,
  reference: string,
  { hashSeed }: RunOptions,
): Promise<void> {
  if (hashSeed !== undefined && !isPython(reference)) {
    await context.note('note: --hash-seed has no effect, because this is not a Python file\n');
  }
}

async function replay(
  context: Context,
  reference: string,
  text: string,
  options: RunOptions,
): Promise<Replayed> {
  const { coin, trials, inspectPort = 9229 } = options;
  const coins = { trials, seed: options.seed ?? randomSeed() };
  const { execution, errorAt, locate } = await executionArgument(context, text, options);
  const setting = {
    execution,
    ...settingFrom(options),
    values: options.values ?? valuesFor({ execution, locate }, options),
    ...detailsOf(options, execution),
    ...coins,
  };
  if (options.inspect) {
    if (isExternal(reference))
      throw usageError('--inspect only works for JavaScript and TypeScript', 'use --trace instead');
    if (!context.developerTools) throw needsShell('--inspect');
    await assertNoNameClash(context, reference);
    await context.developerTools.inspect(reference, execution, setting, inspectPort);
  }
  await noteUnusedHashSeed(context, reference, options);
  const result = await performIsolated(context, reference, options, (limits) =>
    replayIsolated(reference, context.files.directory, setting, limits),
  );
  // `no-model`: n, f or the number of rounds is out of range. `no-execution`: the model does not
  // allow this execution. `faulty`: the algorithm could not be run.
  switch (result.kind) {
    case 'no-model':
      throw settingError(result, { ...setting, n: execution.inputs.length });
    case 'no-execution':
      throw errorAt(result.fault, result.model);
    case 'faulty':
      // A path points to the part of the typed execution that caused the fault.
      if ('path' in result.fault) throw locate(diagnose(result.fault), result.fault.path);
      throw algorithmError(context, reference, result, options);
    default:
      if ((coin ?? trials) !== undefined && result.coin === undefined)
        await context.note(UNUSED_COIN_NOTE);
      return result;
  }
}

/**
 * The number of values, if the inputs need more than the default.
 * @throws CommandError if the problem does not allow that
 */
function valuesFor(
  { execution, locate }: Pick<ExecutionArgument, 'execution' | 'locate'>,
  { agreement = 1, question }: RunOptions,
): number | undefined {
  const values = inferredValues([execution]);
  if (values <= agreement + 1) return undefined;
  if (question.problem.validity !== 'commit') return values;
  const message = 'in atomic commit, each input is a vote, and must be 0 or 1';
  const path = ['inputs', execution.inputs.findIndex((it) => it > 1)];
  throw locate({ code: 'execution.input-value', at: undefined, message }, path);
}

/** What the report or figure adds to the outcome. */
function detailsOf(
  options: RunOptions,
  { inputs }: Execution,
): Pick<ReplaySetting, 'isTraced' | 'explain'> {
  const { trace, why } = options;
  const figureShowsCause = isDrawn(options) && inputs.length <= MAX_TRACED_PROCESSES;
  return {
    isTraced: trace ?? figureShowsCause,
    explain: why ?? figureShowsCause,
  };
}

async function executionArgument(context: Context, argument: string, options: RunOptions) {
  const [text, source] =
    argument === '-'
      ? [await readAsOneLine(context, argument), STDIN]
      : [argument, 'the execution'];
  return parseArguments([text], [source], options)[0]!;
}
