import type { Declare } from './framework/question.js';
import { declareDuel } from './replicate/duel.js';
import { declareExplore } from './replicate/explore.js';
import { declareLive } from './replicate/live.js';
import { declareSchedules } from './replicate/schedules.js';
import { declareSimulate } from './replicate/simulate.js';
import { declareStory } from './replicate/story.js';
import { declareTrace } from './replicate/trace.js';

const HELP = `
"sameview replicate FILE" is short for "sameview replicate story FILE".

Examples:
  sameview replicate explore --slots 1
  sameview replicate explore --break own-value --format story | sameview replicate -`;

export const declare: Declare = (replicate, context, answering) => {
  replicate
    .description(
      'State machine replication with Multi-Paxos: tells the story of a new leader slot by slot, ' +
        'explores all states of a small instance, and checks a log of your own implementation.',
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
    subcommand(replicate, context, answering);
};
