import type { Declare } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { withTable } from '../../../commands/framework/declare/option.js';
import type { OptionTable } from '../../../commands/framework/declare/option-spec.js';
import { reportFields } from '../../../commands/framework/declare/result.js';
import { perform } from '../../../commands/framework/host/perform.js';
import { numberBetween, parseWholeNumber } from '../../../commands/options/number.js';
import { formatsAmong, OUTPUT } from '../../../commands/options/specs/output.js';
import { REPORTER } from '../../../commands/options/specs/reporter.js';
import { schedulesText } from '../report/exploration.js';
import { schedulesFinding } from '../report/findings.js';
import { runSchedules } from '../search/schedule.js';
import { formatTrace, traceOf } from '../trace/trace-of.js';
import { assertLeaders, BREAK, FILL, leadersBetween, serversBetween } from './cluster-options.js';

const FORMATS = ['text', 'json', 'trace'] as const;

const EXAMPLES: readonly HelpExample[] = [
  ['Run 200 random schedules', 'replicate schedules --count 200'],
  ['Look for a violation with a broken rule', 'replicate schedules --break small-quorums'],
  ['Write one schedule as a Paxos trace', 'replicate schedules --count 1 --seed 7 --format trace'],
];

const HELP = `
Exit codes: 0 safe, 1 safety violated, 2 usage error.`;

const OPTIONS = {
  count: {
    flags: '--count <schedules>',
    description: 'number of schedules',
    group: 'simulation',
    parse: numberBetween(1, 10_000_000),
    default: 1000,
  },
  seed: {
    flags: '--seed <number>',
    description: 'first seed; each further schedule adds 1',
    group: 'simulation',
    parse: parseWholeNumber,
    default: 1,
  },
  break: BREAK,
  servers: { ...serversBetween(1, 20), default: 3 },
  leaders: leadersBetween(1, 20),
  slots: {
    flags: '--slots <count>',
    description: 'maximum number of slots (default: unlimited)',
    group: 'cluster',
    common: true,
    parse: numberBetween(1, 999),
  },
  fill: { ...FILL, default: 'no-op' },
  format: formatsAmong(FORMATS),
  reporter: { ...REPORTER, conflicts: ['format'] },
  output: OUTPUT,
} as const satisfies OptionTable;

export const declareSchedules: Declare = (replicate, context, toAction) => {
  withTable(withExamples(replicate.command('schedules'), EXAMPLES), OPTIONS)
    .summary('run random schedules with message loss and crashes')
    .description(
      'Runs Multi-Paxos under random schedules and stops at the first safety violation. ' +
        'Messages are lost, duplicated and reordered, and servers crash and recover.',
    )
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
