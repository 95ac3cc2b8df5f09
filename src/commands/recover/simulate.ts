import { InvalidArgumentError, Option } from '@commander-js/extra-typings';
import { type SvgOptions, svg } from '../../draw/render/svg.js';
import { formatRun } from '../../events/format/write.js';
import type { Answer } from '../../report/answer.js';
import {
  comparisonJson,
  comparisonPlot,
  comparisonText,
} from '../../report/rollback-recovery/comparison.js';
import { type ComparisonOptions, compare } from '../../rollback-recovery/compare.js';
import { POLICIES, type PolicyName, simulate } from '../../rollback-recovery/simulate.js';
import { workload } from '../../rollback-recovery/workload.js';
import type { Context } from '../framework/context.js';
import { perform } from '../framework/perform.js';
import type { Declare } from '../framework/question.js';
import { usageError } from '../framework/refusal.js';
import { numberBetween, wholeNumber } from '../options/number.js';
import { offering } from '../options/offered.js';
import { formatOf, formatOption, outputOption } from '../options/output.js';
import { themeOption } from '../options/picture.js';

const FORMATS = ['text', 'svg', 'json', 'run'] as const;

const ALL = Object.keys(POLICIES) as PolicyName[];

/** Larger simulations do not fit into memory: they keep a vector per message and process. */
const [MAX_PROCESSES, MAX_MESSAGES, MAX_CRASHES] = [1000, 1_000_000, 100_000];

const HELP = `
Example:
  sameview recover simulate --processes 4 --messages 200 --seed 7

Exit codes: 0 whatever the result, 2 bad usage.`;

export const declareSimulate: Declare = (recover, context, answering) => {
  recover
    .command('simulate')
    .summary('compare checkpointing policies on a random workload')
    .description(
      'Runs the same random workload under several checkpointing policies, crashes each run many ' +
        'times, and compares how far the processes go back and how much work is lost.',
    )
    .addOption(policyOption())
    .option('--processes <count>', 'processes', numberBetween(1, MAX_PROCESSES), 8)
    .option(
      '--messages <count>',
      'messages of the application',
      numberBetween(0, MAX_MESSAGES),
      1000,
    )
    .option(
      '--interval <events>',
      'events of a process between two checkpoints that it takes by itself, on average',
      numberBetween(1, MAX_MESSAGES),
      20,
    )
    .option('--crashes <count>', 'crashes to try', numberBetween(0, MAX_CRASHES), 100)
    .option('--seed <number>', 'seed of the random numbers', wholeNumber, 1)
    .addOption(formatOption(FORMATS))
    .addOption(themeOption())
    .addOption(outputOption())
    .addHelpText('after', HELP)
    .action(
      answering(async ({ policy, theme, ...options }) => {
        const asked = { ...options, policies: policy };
        return formatOf(FORMATS, options) === 'run'
          ? { outcome: 'holds', documents: { run: () => runOfOne(asked) } }
          : await compared(context, asked, { theme });
      }),
    );
};

function policyOption() {
  const option = new Option('--policy <names>', `compare only these, of ${ALL.join(', ')}`);
  return offering(option.argParser(policies).default(ALL, 'all'), ALL);
}

/** Policies listed as in `coordinated,index-based`. */
function policies(listed: string): PolicyName[] {
  return listed.split(',').map((name) => {
    const policy = ALL.find((it) => it === name);
    if (policy === undefined) throw new InvalidArgumentError(`There is no policy ${name}.`);
    return policy;
  });
}

async function compared(
  context: Context,
  options: ComparisonOptions,
  look: SvgOptions,
): Promise<Answer> {
  const { policies, crashes } = options;
  const task = { doing: 'tried', unit: 'crashes', total: policies.length * crashes };
  const results = await perform(context, task, compare(options));
  return {
    outcome: 'holds',
    text: () => comparisonText(results, crashes),
    documents: {
      svg: () => svg(comparisonPlot(results, crashes), look),
      json: () => comparisonJson(results, options),
    },
  };
}

function runOfOne({ policies: [policy, ...others], ...options }: ComparisonOptions): string {
  if (policy === undefined || others.length > 0)
    throw usageError('--format run writes the run of one policy: choose it with --policy');
  return formatRun(simulate(workload(options), policy).run);
}
