import { CommandError, usageError } from '../../../commands/framework/command-error.js';
import type { Declare, Reply } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { withTable } from '../../../commands/framework/declare/option.js';
import type { OptionTable } from '../../../commands/framework/declare/option-spec.js';
import { DIAGNOSTICS, reportFields } from '../../../commands/framework/declare/result.js';
import type { Context } from '../../../commands/framework/host/context.js';
import { parseArguments } from '../../../commands/options/execution.js';
import { figureNames } from '../../../commands/options/figure-names.js';
import { parseWholeNumber } from '../../../commands/options/number.js';
import { pictureOptions } from '../../../commands/options/picture.js';
import { algorithmFailures, FIRST, VALUES } from '../../../commands/options/specs/model.js';
import { REPORTER } from '../../../commands/options/specs/reporter.js';
import { PICTURE_FORMATS } from '../../../draw/output/formats.js';
import type { Execution } from '../../../kernel/model/execution.js';
import { isByzantine } from '../../../model/failures/adversary.js';
import { ALGORITHM_FAILURES } from '../../../model/failures/failure-kinds.js';
import { diagnosticOf } from '../../../support/input/diagnostic.js';
import { groupedCount } from '../../../support/text/count.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import { settingOf } from '../algorithm/setting.js';
import { MAX_CONFIGURATIONS, type Valences } from '../analyses/valence/valence.js';
import { algorithmCode } from '../codes.js';
import { valenceIsolated } from '../isolation/isolate.js';
import { sourceOf } from '../isolation/load/reference.js';
import { runCommand } from '../report/refute/reproduce.js';
import { valenceAnswer } from '../report/valence/answer.js';
import { valenceTree } from '../report/valence/picture.js';
import { isDrawn, reportForm } from './figure.js';
import {
  coinSpec,
  DECISION_NAMES,
  EXECUTION_SIZE_OPTIONS,
  LANGUAGE_OPTIONS,
  LIMIT_OPTIONS,
} from './option-table.js';
import {
  algorithmArgument,
  type LimitOptions,
  referenceOf,
  type SettingOptions,
  settingFrom,
  UNUSED_COIN_NOTE,
} from './options.js';
import { algorithmError, performIsolated, settingError } from './run-search.js';

const HELP = `
With --format or -o, the output is the tree of configurations instead of the report.

The algorithm is not sandboxed: it runs with your permissions.

Exit code: 1 if the report ends in a violation, 3 if the limit was reached, otherwise 0. Exit code
0 does not mean that the algorithm is correct; use "sameview refute" to check that.
`;

const EXAMPLES: readonly HelpExample[] = [
  ["Find FloodSet's bivalent inputs", 'valence floodset -n 3 -f 1'],
  ['Show the valence after each round', "valence floodset '0111 p0@1:p1 p1@2:p2' -f 2"],
  ['Apply the bivalence proof to an algorithm that is too fast', 'valence floodset -n 4 -f 2 -r 2'],
  ['Draw the tree of configurations', 'valence floodset -n 4 -f 2 -o tree.svg'],
];

const RESULT = reportFields(
  'verdict',
  'model',
  'bivalentInputs',
  'initial.execution',
  'initial.valence',
  'along.valence',
  ...DIAGNOSTICS,
);

const OPTIONS = {
  ...EXECUTION_SIZE_OPTIONS,
  failures: algorithmFailures(ALGORITHM_FAILURES.filter((it) => it !== 'byzantine')),
  values: VALUES,
  first: FIRST,
  coin: coinSpec('0.5'),
  limit: {
    flags: '--limit <count>',
    description: 'maximum number of configurations',
    group: 'search',
    parse: parseWholeNumber,
    default: MAX_CONFIGURATIONS,
  },
  ...LANGUAGE_OPTIONS,
  ...LIMIT_OPTIONS,
  ...pictureOptions(PICTURE_FORMATS),
  valueNames: DECISION_NAMES,
  reporter: REPORTER,
} as const satisfies OptionTable;

export const declare: Declare = (command, context, toAction) => {
  const baseCommand = withExamples(command, EXAMPLES)
    .description(
      "Shows which of an algorithm's configurations are bivalent, meaning that correct processes " +
        'can still decide either value, and how long the adversary can keep them bivalent. If ' +
        'the algorithm has too few rounds, the bivalence proof leads to a counterexample.',
    )
    .usage('[options] (<algorithm> | --exec <command>) [execution]')
    .addArgument(algorithmArgument())
    .argument('[execution]', 'show the valence after each round of this execution');
  withTable(baseCommand, OPTIONS)
    .addHelpText('after', HELP)
    .action(
      toAction(RESULT, async (one, two, options): Promise<Reply> => {
        const { reporter } = options;
        const asked = { ...options, output: options.output === '-' ? undefined : options.output };
        const hasFigure = isDrawn(asked);
        // With --exec, the only argument is the execution.
        const [name, text] = options.exec !== undefined && !two ? [undefined, one] : [one, two];
        const reference = referenceOf(name, options);
        const valences = await valencesOf(context, reference, text, options);
        const setting = settingOf(settingFrom(options), valences);
        const reproduceCommand = (execution: Execution, first?: number) =>
          runCommand(reference, { execution, setting }, context.shell, { ...options, first });
        const answer = valenceAnswer(
          valences,
          sourceOf(reference, context.files.directory),
          reproduceCommand,
          { first: options.first },
        );
        const drawn: Reply = {
          outcome: answer.outcome,
          data: answer.data!,
          drawable: () => valenceTree(valences, figureNames(options) ?? DEFAULT_NAMES),
          form: { ...options, reporter: 'human', json: undefined },
        };
        if (hasFigure && reporter === 'human') return drawn;
        return { ...answer, form: reportForm(asked), ...(hasFigure && { attachment: drawn }) };
      }),
    );
};

interface ValenceOptions extends SettingOptions, LimitOptions {
  readonly processes?: number | undefined;
  readonly first?: number | undefined;
  readonly limit: number;
}

async function valencesOf(
  context: Context,
  reference: string,
  text: string | undefined,
  options: ValenceOptions,
): Promise<Valences> {
  const { coin, limit } = options;
  if (isByzantine(options))
    throw usageError(
      'valence does not support Byzantine failures',
      'use --failures send-omission, or "sameview refute" to test the algorithm',
    );
  const [given] = parseArguments(text === undefined ? [] : [text], ['the execution'], options);
  const execution = given?.execution;
  const n = options.processes ?? execution?.inputs.length;
  if (n === undefined)
    throw usageError('the number of processes is missing', 'add -n 3, or give an execution');
  const request = { n, ...settingFrom(options), limit, execution };
  const { directory } = context.files;
  const result = await performIsolated(context, reference, options, (limits) =>
    valenceIsolated(reference, directory, request, limits),
  );
  // `no-model`: n, f or the number of rounds is out of range. `no-execution`: the model does not
  // allow the given execution. `faulty`: the algorithm could not be run.
  switch (result.kind) {
    case 'no-model':
      throw settingError(result, request);
    case 'no-execution':
      throw given!.errorAt(result.fault, result.model);
    case 'faulty':
      throw algorithmError(context, reference, result, options);
    case 'no-valences': {
      const message = `the algorithm has more than ${groupedCount(limit, 'configuration')}`;
      const hint = 'use fewer processes, failures or rounds, or raise --limit';
      const diagnostic = diagnosticOf(
        algorithmCode('algorithm.too-large'),
        undefined,
        message,
        hint,
      );
      throw new CommandError(diagnostic, sourceOf(reference, directory));
    }
    default:
      if (coin !== undefined && result.coin === undefined) await context.note(UNUSED_COIN_NOTE);
      return result;
  }
}
