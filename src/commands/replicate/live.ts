import { stableLeader } from '../../replication/search/stable-leader.js';
import { livenessText } from '../../report/replication/exploration.js';
import { livenessFinding } from '../../report/replication/findings.js';
import { perform } from '../framework/perform.js';
import type { Declare } from '../framework/question.js';
import { formatOption, outputOption } from '../options/output.js';
import { reporterOption } from '../reporters/report.js';
import { instanceCommand, instanceOf } from './cluster-options.js';

const FORMATS = ['text', 'json'] as const;

const OUTCOMES = {
  decides: 'holds',
  stuck: 'fails',
  cycle: 'fails',
  violated: 'fails',
  limit: 'incomplete',
} as const;

const HELP = `
Example:
  sameview replicate live --slots 1

Exit codes: 0 live, 1 not live, 2 bad usage, 3 there are more states than --limit allows.`;

export const declareLive: Declare = (replicate, context, answering) => {
  instanceCommand(replicate, 'live')
    .summary('check that a stable leader decides under every fair schedule')
    .description(
      'Visits all states of a small instance of Multi-Paxos in which a leader is stable: it has ' +
        'the last ballot, and no server crashes any more. Checks that it decides under every ' +
        'fair schedule.',
    )
    .addOption(formatOption(FORMATS))
    .addOption(reporterOption().conflicts('format'))
    .addOption(outputOption())
    .addHelpText('after', HELP)
    .action(
      answering(async (options) => {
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
