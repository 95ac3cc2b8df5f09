import { CommandError, usageError } from '../../../commands/framework/command-error.js';
import type { Declare, OutputForm } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { pathArgument, withTable } from '../../../commands/framework/declare/option.js';
import type {
  OptionTable,
  ParsedOptions,
} from '../../../commands/framework/declare/option-spec.js';
import { reportFields } from '../../../commands/framework/declare/result.js';
import { type InputFile, openFor, sourceName } from '../../../commands/framework/input/input.js';
import { namingOf } from '../../../commands/options/figure-names.js';
import { pictureOptions } from '../../../commands/options/picture.js';
import { formatOf } from '../../../commands/options/specs/output.js';
import { REPORTER } from '../../../commands/options/specs/reporter.js';
import { FIGURE_FORMATS } from '../../../draw/output/formats.js';
import type { Answer } from '../../../report/answer.js';
import { count, groupedCount } from '../../../support/text/count.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import { replicationCode } from '../codes.js';
import { lastSlot } from '../protocol/server.js';
import { storyFinding } from '../report/findings.js';
import { changingSteps } from '../report/slot-grid.js';
import { storyData, storyText } from '../report/story.js';
import { storyAccount } from '../report/story-account.js';
import { slotsByEvent, slotsByStage } from '../report/story-slots.js';
import { brokenRuleText } from '../report/text.js';
import { playStory } from '../story/play-story.js';
import { readStory } from '../story/read-story.js';
import { recordStory } from '../story/record-story.js';
import type { Story, StoryOutcome } from '../story/story.js';
import { MESSAGES, messageFigure } from './figure.js';
import { slotsAnswer, TABLE } from './slots.js';

const FORMATS = ['text', 'json', ...FIGURE_FORMATS] as const;

const EXAMPLES: readonly HelpExample[] = [
  ['Narrate how a new leader fills gaps', 'new story | sameview replicate -'],
  ['Draw its phases on one slide', 'new story | sameview replicate - -o story.svg'],
  ['Draw every message', 'new story | sameview replicate - --messages all -o messages.svg'],
  [
    "Draw the slot tables of a broken protocol's counterexample",
    'replicate explore --break own-value --format story | sameview replicate - --slots',
  ],
];

const HELP = `
"sameview schema replication" prints the story format.

Exit codes: 0 safe, 1 safety violated, 2 invalid input or usage.`;

const RESULT = reportFields(
  'verdict',
  'after.server',
  'after.executed',
  'after.store',
  'after.log',
);

const OPTIONS = {
  steps: {
    flags: '--steps',
    description: 'show every step and the slots it changes',
    group: 'output',
    common: true,
  },
  slots: {
    flags: '--slots',
    description: 'draw the slot table at each stage',
    group: 'diagram',
    common: true,
    whyIgnored: () => undefined,
    conflicts: ['outcomes', 'reporter'],
  },
  table: TABLE,
  messages: { ...MESSAGES, conflicts: ['slots'] },
  outcomes: {
    flags: '--outcomes',
    description: 'list the values that can still be chosen, starting from the initial state',
    group: 'output',
  },
  ...pictureOptions(FORMATS),
  reporter: { ...REPORTER, conflicts: ['format'] },
} as const satisfies OptionTable;

export const declareStory: Declare = (replicate, context, toAction) => {
  const baseCommand = replicate
    .command('story', { isDefault: true })
    .summary('narrate a story file (default)')
    .description(
      'Plays a scripted Multi-Paxos scenario and narrates it slot by slot: what each leader ' +
        'knows and proposes, which values are chosen, and when they are executed.',
    )
    .addArgument(pathArgument('<file>', 'story file, or - for standard input'));
  withTable(withExamples(baseCommand, EXAMPLES), OPTIONS)
    .addHelpText('after', HELP)
    .action(
      toAction(RESULT, async (path, options) => {
        rejectTextOptions(options);
        const played = await playStoryFile(await openFor(context, path, 'replicate'));
        const answer = storyAnswer(played, sourceName(path), options);
        if (!options.slots) return answer;
        const history = (options.steps ? slotsByEvent : slotsByStage)(
          played.story,
          played.found,
          namingOf(options) ?? DEFAULT_NAMES,
        );
        const rule = brokenRuleText(played.story.cluster);
        return { ...answer, ...slotsAnswer(history, changingSteps(history), options, rule) };
      }),
    );
};

type StoryOptions = ParsedOptions<typeof OPTIONS> & OutputForm;

function rejectTextOptions(options: StoryOptions): void {
  const { steps, outcomes, slots, reporter } = options;
  const format = formatOf(FORMATS, options);
  if (slots && format === 'json') throw usageError('--slots cannot be used with JSON output');
  if (reporter === 'human' && format !== 'text' && ((steps && !slots) || outcomes))
    throw usageError(`--${steps ? 'steps' : 'outcomes'} requires text output`);
}

interface PlayedStory {
  readonly story: Story;
  readonly found: StoryOutcome;
}

function storyAnswer({ story, found }: PlayedStory, source: string, options: StoryOptions): Answer {
  const { steps = false, outcomes = false, messages } = options;
  return {
    outcome: found.violation === undefined ? 'holds' : 'fails',
    text: ({ style }) => {
      if (steps) assertShort(found);
      return storyText(story, found, { steps, outcomes, style, messages });
    },
    data: storyData(story, found),
    findings: [storyFinding(source, found)],
    drawable: () => {
      const recording = recordStory(story, found).recording();
      return messageFigure(
        recording,
        storyAccount(story, found, namingOf(options) ?? DEFAULT_NAMES),
        { messages },
      );
    },
  };
}

/**
 * Maximum number of cells for --steps, which shows every slot at every server after every event.
 */
const MAX_CELLS = 5_000_000;

function assertShort({ events, servers }: StoryOutcome): void {
  const slots = Math.max(...servers.map((it) => lastSlot(it.votes)));
  const sizeText = `${groupedCount(events.length, 'event')} with ${count(slots, 'slot')} each`;
  const cells = events.length * servers.length * slots;
  if (cells > MAX_CELLS)
    throw new CommandError({
      code: replicationCode('story.too-large'),
      at: undefined,
      message: `the story is too large to show step by step (${sizeText})`,
      hint: 'omit --steps, or use --format json',
    });
}

/** Reads a story and plays it. Throws CommandError. */
export async function playStoryFile({ name, input }: InputFile): Promise<PlayedStory> {
  const result = await readStory(input);
  if (result.kind === 'invalid') throw new CommandError(result.diagnostic, name);
  const { story, impossible } = result;
  const found = playStory(story);
  if (found.impossible !== undefined) throw new CommandError(impossible(found.impossible), name);
  return { story, found };
}
