import { startOf } from '../../replication/protocol/instance.js';
import { replay } from '../../replication/protocol/run-recorder.js';
import { type Exploration, explore } from '../../replication/search/explore.js';
import { storyOf } from '../../replication/story/story-of.js';
import { formatTrace, traceOf } from '../../replication/trace/trace-of.js';
import type { Answer } from '../../report/answer.js';
import { FIGURE_FORMATS } from '../../report/pictures/render.js';
import {
  counterexampleName,
  counterexampleRun,
  explorationText,
  isViolated,
  type Violated,
} from '../../report/replication/exploration.js';
import { explorationFinding } from '../../report/replication/findings.js';
import { runPicture } from '../../report/replication/picture.js';
import { violationWords } from '../../report/replication/words.js';
import { jsonDocument } from '../../text/json.js';
import { assertDrawable } from '../framework/drawable.js';
import { perform } from '../framework/perform.js';
import type { Declare } from '../framework/question.js';
import { usageError } from '../framework/refusal.js';
import { formatOf } from '../options/output.js';
import { withPicture } from '../options/picture.js';
import { reporterOption } from '../reporters/report.js';
import { instanceCommand, instanceOf } from './cluster-options.js';

const FORMATS = ['text', 'json', ...FIGURE_FORMATS, 'story', 'trace'] as const;

const OUTCOMES = { holds: 'holds', violated: 'fails', limit: 'incomplete' } as const;

const HELP = `
The formats story and trace write the run to a violation, for "replicate story" and "replicate
trace".

Example:
  sameview replicate explore --break own-value

Exit codes: 0 safe, 1 violated, 2 bad usage, 3 there are more states than --limit allows.`;

export const declareExplore: Declare = (replicate, context, answering) => {
  const ofInstance = instanceCommand(replicate, 'explore')
    .summary('visit all states of a small instance, and check that each is safe')
    .description(
      'Visits all states that a small instance of Multi-Paxos can reach, over a network that may ' +
        'delay, lose, duplicate and reorder messages, and checks safety in each. Draws a ' +
        'shortest run to a violation, if there is one.',
    );
  withPicture(ofInstance, FORMATS)
    .addOption(reporterOption().conflicts('format'))
    .addHelpText('after', HELP)
    .action(
      answering(async (options) => {
        const task = { doing: 'visited', unit: 'states' };
        const exploration = await perform(context, task, explore(instanceOf(options), options));
        return answerTo(exploration, formatOf(FORMATS, options));
      }),
    );
};

/** The formats other than text and JSON write the run to a violation. */
function answerTo(exploration: Exploration, format: string): Answer {
  const violated = (): Violated => {
    if (isViolated(exploration)) return exploration;
    throw usageError(`no violation was found, so there is nothing to write as ${format}`);
  };
  return {
    outcome: OUTCOMES[exploration.outcome.kind],
    text: ({ style }) => explorationText(exploration, style),
    // The first release said `places`.
    data: { ...exploration, places: exploration.localStates },
    findings: [explorationFinding(exploration)],
    picture: () => {
      const run = counterexampleRun(violated());
      assertDrawable(run);
      return runPicture(run, counterexampleName(violated()));
    },
    documents: { story: () => storyTo(violated()), trace: () => traceTo(violated()) },
  };
}

function storyTo({ instance, outcome: { actions, violation } }: Violated): string {
  return jsonDocument(storyOf(instance, actions, `broken: ${violationWords(violation)}`));
}

function traceTo({ instance, outcome }: Violated): string {
  const { cluster } = instance;
  const { steps } = replay(cluster, startOf(instance), outcome.actions);
  const events = steps.flatMap((it) => it.events);
  return formatTrace(traceOf(cluster, events));
}
