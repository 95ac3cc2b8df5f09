import { runSchedules } from '../../replication/search/schedule.js';
import { formatTrace, traceOf } from '../../replication/trace/trace-of.js';
import { schedulesText } from '../../report/replication/exploration.js';
import { schedulesFinding } from '../../report/replication/findings.js';
import { perform } from '../framework/perform.js';
import type { Declare } from '../framework/question.js';
import { numberBetween, wholeNumber } from '../options/number.js';
import { formatOption, outputOption } from '../options/output.js';
import { reporterOption } from '../reporters/report.js';
import {
  assertLeaders,
  breakOption,
  fillOption,
  leadersOption,
  serversOption,
} from './cluster-options.js';

const FORMATS = ['text', 'json', 'trace'] as const;

const HELP = `
Example:
  sameview replicate schedules --count 1000 --break small-quorums

Exit codes: 0 safe, 1 violated, 2 bad usage.`;

export const declareSchedules: Declare = (replicate, context, answering) => {
  replicate
    .command('schedules')
    .summary('run random schedules with losses and crashes')
    .description(
      'Runs random schedules of Multi-Paxos, in which messages are lost, duplicated and ' +
        'reordered and servers crash and recover, and stops at the first one that violates safety.',
    )
    .option('--count <schedules>', 'how many schedules', numberBetween(1, 10_000_000), 1000)
    .option('--seed <number>', 'seed of the first schedule; the next ones count on', wholeNumber, 1)
    .addOption(breakOption())
    .addOption(serversOption(1, 20).default(3))
    .addOption(leadersOption(1, 20))
    .option(
      '--slots <count>',
      'propose nothing beyond this slot (default: no last one)',
      numberBetween(1, 999),
    )
    .addOption(fillOption().default('no-op' as const))
    .addOption(formatOption(FORMATS))
    .addOption(reporterOption().conflicts('format'))
    .addOption(outputOption())
    .addHelpText('after', HELP)
    .action(
      answering(async ({ servers, leaders = servers, slots, fill, break: broken, ...options }) => {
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
      }),
    );
};
