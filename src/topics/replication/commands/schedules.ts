import type { Declare } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { option } from '../../../commands/framework/declare/option.js';
import { reportFields } from '../../../commands/framework/declare/result.js';
import { perform } from '../../../commands/framework/host/perform.js';
import { numberBetween, parseWholeNumber } from '../../../commands/options/number.js';
import { formatOption, outputOption, reporterOption } from '../../../commands/options/output.js';
import { schedulesText } from '../report/exploration.js';
import { schedulesFinding } from '../report/findings.js';
import { runSchedules } from '../search/schedule.js';
import { formatTrace, traceOf } from '../trace/trace-of.js';
import {
  assertLeaders,
  breakOption,
  fillOption,
  leadersOption,
  serversOption,
} from './cluster-options.js';

const FORMATS = ['text', 'json', 'trace'] as const;

const EXAMPLES: readonly HelpExample[] = [
  ['Run 200 random schedules', 'replicate schedules --count 200'],
  ['Look for a violation with a broken rule', 'replicate schedules --break small-quorums'],
  ['Write one schedule as a Paxos trace', 'replicate schedules --count 1 --seed 7 --format trace'],
];

const HELP = `
Exit codes: 0 safe, 1 safety violated, 2 usage error.`;

export const declareSchedules: Declare = (replicate, context, toAction) => {
  withExamples(replicate.command('schedules'), EXAMPLES)
    .summary('run random schedules with message loss and crashes')
    .description(
      'Runs Multi-Paxos under random schedules and stops at the first safety violation. ' +
        'Messages are lost, duplicated and reordered, and servers crash and recover.',
    )
    .addOption(
      option('--count <schedules>', 'number of schedules', { group: 'simulation' })
        .argParser(numberBetween(1, 10_000_000))
        .default(1000),
    )
    .addOption(
      option('--seed <number>', 'first seed; each further schedule adds 1', { group: 'simulation' })
        .argParser(parseWholeNumber)
        .default(1),
    )
    .addOption(breakOption())
    .addOption(serversOption(1, 20).default(3))
    .addOption(leadersOption(1, 20))
    .addOption(
      option('--slots <count>', 'maximum number of slots (default: unlimited)', {
        group: 'cluster',
        common: true,
      }).argParser(numberBetween(1, 999)),
    )
    .addOption(fillOption().default('no-op' as const))
    .addOption(formatOption(FORMATS))
    .addOption(reporterOption().conflicts('format'))
    .addOption(outputOption())
    .addHelpText('after', HELP)
    .action(
      toAction(
        reportFields('schedules', 'found.violation.kind'),
        async ({ servers, leaders = servers, slots, fill, break: broken, ...options }) => {
          assertLeaders(leaders, servers);
          const cluster = { servers, leaders, slots, fill, broken };
          const task = { doing: 'ran', unit: 'schedules', total: options.count };
          const { totals, last } = await perform(context, task, runSchedules(cluster, options));
          return {
            outcome: totals.found === undefined ? 'holds' : 'fails',
            text: ({ style }) => schedulesText(totals, style),
            data: totals,
            findings: [schedulesFinding(totals)],
            documents: { trace: () => formatTrace(traceOf(cluster, last)) },
          };
        },
      ),
    );
};
