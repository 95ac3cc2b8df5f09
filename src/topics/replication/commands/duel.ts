import { usageError } from '../../../commands/framework/command-error.js';
import type { Declare } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { withTable } from '../../../commands/framework/declare/option.js';
import type { OptionTable } from '../../../commands/framework/declare/option-spec.js';
import { NO_RESULT } from '../../../commands/framework/declare/result.js';
import { perform } from '../../../commands/framework/host/perform.js';
import { type NamingOptions, namingOf } from '../../../commands/options/figure-names.js';
import { numberBetween } from '../../../commands/options/number.js';
import { pictureOptions } from '../../../commands/options/picture.js';
import type { Drawable } from '../../../draw/output/drawable.js';
import { FIGURE_FORMATS } from '../../../draw/output/formats.js';
import type { Answer } from '../../../report/answer.js';
import type { Names } from '../../../support/text/names.js';
import { duelRun, duelText } from '../report/duel.js';
import type { MessagesChoice } from '../report/picture.js';
import { duel, type Lasso, MAX_ACTIONS } from '../search/duel.js';
import { assertLeaders, FILL, leadersBetween, serversBetween } from './cluster-options.js';
import { MESSAGES, messageFigure } from './figure.js';

const FORMATS = ['text', 'json', ...FIGURE_FORMATS] as const;

/** With more leaders, the search for a loop takes too long. */
const MAX_LEADERS = 6;

const EXAMPLES: readonly HelpExample[] = [
  ['Show a livelock between two leaders', 'replicate duel'],
  ['Draw it as a diagram', 'replicate duel -o duel.svg'],
];

const HELP = `
Exit codes: 0 schedule found, 2 usage error, 3 no schedule found within --limit.`;

const OPTIONS = {
  servers: { ...serversBetween(3, 20), default: 3 },
  leaders: { ...leadersBetween(2, MAX_LEADERS), default: 2 },
  fill: { ...FILL, default: 'no-op' },
  limit: {
    flags: '--limit <actions>',
    description: 'give up after this many actions',
    group: 'search',
    parse: numberBetween(1, MAX_ACTIONS),
    default: MAX_ACTIONS,
  },
  messages: MESSAGES,
  ...pictureOptions(FORMATS),
} as const satisfies OptionTable;

export const declareDuel: Declare = (replicate, context, toAction) => {
  const baseCommand = replicate
    .command('duel')
    .summary('show a livelock in which leaders pre-empt each other forever')
    .description(
      'Shows an infinite schedule in which leaders pre-empt each other: every message arrives, ' +
        'no server crashes, and nothing is ever chosen. Paxos is safe, but not always live.',
    );
  withTable(withExamples(baseCommand, EXAMPLES), OPTIONS)
    .addHelpText('after', HELP)
    .action(
      toAction(NO_RESULT, async (options) => {
        const { servers, leaders, fill, limit } = options;
        assertLeaders(leaders, servers);
        const cluster = { servers, leaders, slots: undefined, fill, broken: undefined };
        const task = { doing: 'tried', unit: 'actions' };
        const lasso = await perform(context, task, duel(cluster, limit));
        return lasso === undefined ? noLoopAnswer(limit) : duelAnswer(lasso, options);
      }),
    );
};

function duelAnswer(lasso: Lasso, options: MessagesChoice & NamingOptions): Answer {
  const picture = (names?: Names): Drawable =>
    messageFigure(duelRun(lasso), { title: 'Leaders that pre-empt each other', names }, options);
  return {
    outcome: 'holds',
    text: () => duelText(lasso, picture()),
    data: lasso,
    drawable: () => picture(namingOf(options)),
  };
}

/** The answer if the search gives up. An infinite schedule may still exist. */
function noLoopAnswer(actions: number): Answer {
  return {
    outcome: 'incomplete',
    text: () => `incomplete: no loop was found in ${actions} actions.\n`,
    data: { outcome: { kind: 'limit' }, actions },
    drawable: () => {
      throw usageError(`no loop was found in ${actions} actions, so there is nothing to draw`);
    },
  };
}
