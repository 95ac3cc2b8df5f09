import type { Declare } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { withTable } from '../../../commands/framework/declare/option.js';
import type { OptionTable } from '../../../commands/framework/declare/option-spec.js';
import { reportFields } from '../../../commands/framework/declare/result.js';
import { perform } from '../../../commands/framework/host/perform.js';
import { formatsAmong, OUTPUT } from '../../../commands/options/specs/output.js';
import { REPORTER } from '../../../commands/options/specs/reporter.js';
import { livenessText } from '../report/exploration.js';
import { livenessFinding } from '../report/findings.js';
import { stableLeader } from '../search/stable-leader.js';
import { instanceCommand, instanceOf } from './cluster-options.js';

const FORMATS = ['text', 'json'] as const;

const OUTCOMES = {
  decides: 'holds',
  stuck: 'fails',
  cycle: 'fails',
  violated: 'fails',
  limit: 'incomplete',
} as const;

const EXAMPLES: readonly HelpExample[] = [
  ['Check liveness with one slot', 'replicate live --slots 1'],
  [
    'Check it without crashes, and print JSON',
    'replicate live --slots 1 --crashes 0 --format json',
  ],
];

const HELP = `
Exit codes: 0 live, 1 not live, 2 usage error, 3 --limit reached.`;

const OPTIONS = {
  format: formatsAmong(FORMATS),
  reporter: { ...REPORTER, conflicts: ['format'] },
  output: OUTPUT,
} as const satisfies OptionTable;

export const declareLive: Declare = (replicate, context, toAction) => {
  withTable(withExamples(instanceCommand(replicate, 'live'), EXAMPLES), OPTIONS)
    .summary('check that a stable leader decides under every fair schedule')
    .description(
      'Checks that a stable leader decides under every fair schedule of a small Multi-Paxos ' +
        'instance. A leader is stable once it holds the last ballot and no more servers crash.',
    )
    .addHelpText('after', HELP)
    .action(
      toAction(reportFields('outcome.kind'), async (options) => {
        const task = { doing: 'visited', unit: 'states' };
        const liveness = await perform(context, task, stableLeader(instanceOf(options), options));
        return {
          outcome: OUTCOMES[liveness.outcome.kind],
          text: ({ style }) => livenessText(liveness, style),
          data: liveness,
          findings: [livenessFinding(liveness)],
        };
      }),
    );
};
