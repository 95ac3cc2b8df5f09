import type { Declare } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { declareDuel } from './duel.js';
import { declareExplore } from './explore.js';
import { declareLive } from './live.js';
import { declareSchedules } from './schedules.js';
import { declareSimulate } from './simulate.js';
import { declareStory } from './story.js';
import { declareTrace } from './trace.js';

const HELP = `
"sameview replicate FILE" is short for "sameview replicate story FILE".`;

const EXAMPLES: readonly HelpExample[] = [
  ['Draw how a new leader fills gaps', 'new story | sameview replicate - --slots -o slots.svg'],
  ['Model-check a small Multi-Paxos instance', 'replicate explore --slots 1'],
  ['See what goes wrong if a protocol rule is broken', 'replicate explore --break own-value'],
  ['Show leaders that pre-empt each other forever', 'replicate duel'],
];

export const declare: Declare = (replicate, context, toAction) => {
  withExamples(replicate, EXAMPLES)
    .description(
      'Narrates, model-checks and simulates state machine replication with Multi-Paxos, and ' +
        'checks logs from your own Raft or Paxos implementation.',
    )
    .addHelpText('after', HELP);
  for (const subcommand of [
    declareStory,
    declareExplore,
    declareLive,
    declareDuel,
    declareSimulate,
    declareSchedules,
    declareTrace,
  ])
    subcommand(replicate, context, toAction);
};
