import { usageError } from '../../../commands/framework/command-error.js';
import type { Declare } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { option } from '../../../commands/framework/declare/option.js';
import { InvalidValue } from '../../../commands/framework/declare/option-spec.js';
import { reportFields } from '../../../commands/framework/declare/result.js';
import type { Context } from '../../../commands/framework/host/context.js';
import { perform } from '../../../commands/framework/host/perform.js';
import { withCompletions } from '../../../commands/options/completions.js';
import { itemsOf } from '../../../commands/options/list.js';
import { numberBetween, parseWholeNumber } from '../../../commands/options/number.js';
import { formatOption, outputOption } from '../../../commands/options/output.js';
import { themeOption } from '../../../commands/options/picture.js';
import { formatOf } from '../../../commands/options/specs/output.js';
import { type SvgOptions, svg } from '../../../draw/render/svg.js';
import type { Answer } from '../../../report/answer.js';
import { type ComparisonOptions, compare } from '../compare.js';
import { formatRun } from '../format/write.js';
import { comparisonJson, comparisonPlot, comparisonText } from '../report/comparison.js';
import { POLICIES, type PolicyName, simulate } from '../simulate.js';
import { workload } from '../workload.js';

const FORMATS = ['text', 'svg', 'json', 'run'] as const;

const ALL_POLICIES = Object.keys(POLICIES) as PolicyName[];

/** Larger simulations do not fit in memory, because they keep a vector per message and process. */
const [MAX_PROCESSES, MAX_MESSAGES, MAX_CRASHES] = [1000, 1_000_000, 100_000];

const HELP = `
Exit codes: 0 for any result, 2 for invalid usage.`;

const EXAMPLES: readonly HelpExample[] = [
  ['Compare all policies', 'recover simulate --processes 4 --messages 200 --seed 7'],
  ['Plot the work lost in each crash', 'recover simulate -o policies.svg'],
];

const RESULT = reportFields(
  'workload',
  'policies.policy',
  'policies.checkpoints',
  'policies.useless',
  'policies.dominoes',
);

export const declareSimulate: Declare = (recover, context, toAction) => {
  withExamples(recover.command('simulate'), EXAMPLES)
    .summary('compare checkpointing policies on a random workload')
    .description(
      'Runs the same random workload under several checkpointing policies, crashes each run many ' +
        'times, and compares how far the processes roll back and how much work is lost.',
    )
    .addOption(policyOption())
    .addOption(
      option('--processes <count>', 'number of processes', { group: 'model', common: true })
        .argParser(numberBetween(1, MAX_PROCESSES))
        .default(8),
    )
    .addOption(
      option('--messages <count>', 'number of application messages', { group: 'simulation' })
        .argParser(numberBetween(0, MAX_MESSAGES))
        .default(1000),
    )
    .addOption(
      option(
        '--interval <events>',
        "average number of events between a process's scheduled checkpoints",
        { group: 'simulation' },
      )
        .argParser(numberBetween(1, MAX_MESSAGES))
        .default(20),
    )
    .addOption(
      option('--crashes <count>', 'number of crashes to simulate', { group: 'simulation' })
        .argParser(numberBetween(0, MAX_CRASHES))
        .default(100),
    )
    .addOption(
      option('--seed <number>', 'random seed', { group: 'simulation' })
        .argParser(parseWholeNumber)
        .default(1),
    )
    .addOption(formatOption(FORMATS))
    .addOption(themeOption())
    .addOption(outputOption())
    .addHelpText('after', HELP)
    .action(
      toAction(RESULT, async ({ policy, theme, ...options }) => {
        const asked = { ...options, policies: policy };
        return formatOf(FORMATS, options) === 'run'
          ? { outcome: 'holds', documents: { run: () => singlePolicyRun(asked) } }
          : await comparisonAnswer(context, asked, { theme });
      }),
    );
};

function policyOption() {
  const declared = option('--policy <names>', `policies to compare: ${ALL_POLICIES.join(', ')}`, {
    group: 'simulation',
    multiple: 'set',
    common: true,
  });
  return withCompletions(
    declared.argParser(parsePolicies).default(ALL_POLICIES, 'all'),
    ALL_POLICIES,
  );
}

/** Parses a list of policies, such as `coordinated,index-based`. */
function parsePolicies(listed: string): PolicyName[] {
  return itemsOf(listed).map((name) => {
    const policy = ALL_POLICIES.find((it) => it === name);
    if (policy === undefined) throw new InvalidValue(`Unknown policy ${name}.`);
    return policy;
  });
}

async function comparisonAnswer(
  context: Context,
  options: ComparisonOptions,
  svgOptions: SvgOptions,
): Promise<Answer> {
  const { policies, crashes } = options;
  const task = { doing: 'tried', unit: 'crashes', total: policies.length * crashes };
  const results = await perform(context, task, compare(options));
  return {
    outcome: 'holds',
    text: () => comparisonText(results, crashes),
    documents: {
      svg: () => svg(comparisonPlot(results, crashes), svgOptions),
      json: () => comparisonJson(results, options),
    },
  };
}

function singlePolicyRun({ policies: [policy, ...others], ...options }: ComparisonOptions): string {
  if (policy === undefined || others.length > 0)
    throw usageError('--format run requires a single policy', 'choose one with --policy');
  return formatRun(simulate(workload(options), policy).run);
}
