import { svg } from '../../draw/render/svg.js';
import { BACK_OFFS, holdContests } from '../../replication/search/backoff.js';
import { contestPlot, contestsText } from '../../report/replication/contests.js';
import { perform } from '../framework/perform.js';
import type { Declare } from '../framework/question.js';
import { numberBetween, wholeNumber } from '../options/number.js';
import { formatOption, outputOption } from '../options/output.js';
import { themeOption } from '../options/picture.js';
import { assertLeaders, fillOption, leadersOption, serversOption } from './cluster-options.js';

const FORMATS = ['text', 'json', 'svg'] as const;

const HELP = `
Example:
  sameview replicate simulate --trials 200 --seed 7

Exit codes: 0 whatever the result, 2 bad usage.`;

export const declareSimulate: Declare = (replicate, context, answering) => {
  replicate
    .command('simulate')
    .summary('compare back-off and leases: how soon do competing leaders decide?')
    .description(
      'Simulates leaders that pre-empt each other, and compares how soon they decide when they ' +
        'try again at once, with random back-off, and with leader leases.',
    )
    .addOption(serversOption(2, 20).default(3))
    .addOption(leadersOption(1, 20).default(2))
    .addOption(fillOption().default('no-op' as const))
    .option('--trials <count>', 'simulations of each kind', numberBetween(1, 100_000), 1000)
    .option(
      '--horizon <delays>',
      'end a simulation after this many message delays',
      numberBetween(1, 10_000),
      50,
    )
    .option('--seed <number>', 'seed of the random numbers', wholeNumber, 1)
    .addOption(formatOption(FORMATS))
    .addOption(themeOption())
    .addOption(outputOption())
    .addHelpText('after', HELP)
    .action(
      answering(async ({ servers, leaders, fill, theme, ...options }) => {
        assertLeaders(leaders, servers);
        const cluster = { servers, leaders, slots: undefined, fill, broken: undefined };
        const { trials, horizon, seed } = options;
        const task = { doing: 'simulated', unit: 'contests', total: BACK_OFFS.length * trials };
        const results = await perform(context, task, holdContests(cluster, options));
        // The first release said `patience`.
        const named = results.map((it) => ({ ...it, patience: it.backOff }));
        return {
          outcome: 'holds',
          text: () => contestsText(results, cluster, horizon),
          data: { cluster, trials, horizon, seed, results: named },
          documents: { svg: () => svg(contestPlot(results, horizon), { theme }) },
        };
      }),
    );
};
