import { usageError } from '../../../commands/framework/command-error.js';
import type { Declare } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { withTable } from '../../../commands/framework/declare/option.js';
import { InvalidValue, type OptionTable } from '../../../commands/framework/declare/option-spec.js';
import { reportFields } from '../../../commands/framework/declare/result.js';
import type { Context } from '../../../commands/framework/host/context.js';
import { perform } from '../../../commands/framework/host/perform.js';
import { itemsOf } from '../../../commands/options/list.js';
import { numberBetween, parseWholeNumber } from '../../../commands/options/number.js';
import { DIAGRAM_OPTIONS } from '../../../commands/options/specs/diagram.js';
import { formatOf, formatsAmong, OUTPUT } from '../../../commands/options/specs/output.js';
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

const OPTIONS = {
  policy: {
    flags: '--policy <names>',
    description: `policies to compare: ${ALL_POLICIES.join(', ')}`,
    group: 'simulation',
    multiple: 'set',
    common: true,
    parse: parsePolicies,
    default: ALL_POLICIES,
    defaultDescription: 'all',
    completions: ALL_POLICIES,
  },
  processes: {
    flags: '--processes <count>',
    description: 'number of processes',
    group: 'model',
    common: true,
    parse: numberBetween(1, MAX_PROCESSES),
    default: 8,
  },
  messages: {
    flags: '--messages <count>',
    description: 'number of application messages',
    group: 'simulation',
    parse: numberBetween(0, MAX_MESSAGES),
    default: 1000,
  },
  interval: {
    flags: '--interval <events>',
    description: "average number of events between a process's scheduled checkpoints",
    group: 'simulation',
    parse: numberBetween(1, MAX_MESSAGES),
    default: 20,
  },
  crashes: {
    flags: '--crashes <count>',
    description: 'number of crashes to simulate',
    group: 'simulation',
    parse: numberBetween(0, MAX_CRASHES),
    default: 100,
  },
  seed: {
    flags: '--seed <number>',
    description: 'random seed',
    group: 'simulation',
    parse: parseWholeNumber,
    default: 1,
  },
  format: formatsAmong(FORMATS),
  theme: DIAGRAM_OPTIONS.theme,
  output: OUTPUT,
} as const satisfies OptionTable;

export const declareSimulate: Declare = (recover, context, toAction) => {
  withTable(withExamples(recover.command('simulate'), EXAMPLES), OPTIONS)
    .summary('compare checkpointing policies on a random workload')
    .description(
      'Runs the same random workload under several checkpointing policies, crashes each run many ' +
        'times, and compares how far the processes roll back and how much work is lost.',
    )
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
