import { type Names, processName } from '../../../support/text/names.js';
import { breaksRule } from '../protocol/breaks-rule.js';
import { serverOf } from '../protocol/step.js';
import type { Story, StoryEvent } from '../story/story.js';
import { actionText, storyEventText } from './text.js';

/** Describes each event of a story in one line. A story is a scripted Multi-Paxos scenario. */
export function stepTexts(
  story: Story,
  events: readonly StoryEvent[],
  names: Names,
): readonly string[] {
  let servers = story.start;
  return events.map((event) => {
    if (event.kind === 'loss') return storyEventText(event, names);
    const { action, transition } = event;
    const id = serverOf(action);
    const before = servers[id]!;
    servers = transition.servers;

    // A new leader with nothing to propose logs no event, although its status changes.
    const { leading } = servers[id]!;
    const beginsToLead = leading?.phase === 2 && before.leading?.phase === 1;
    const text =
      beginsToLead && transition.events.length === 0
        ? `${processName(names, id)} ${actionText(action, names)}: leads ballot ${leading.ballot}`
        : storyEventText(event, names);
    return breaksRule(story.cluster, before, action) ? `${text} (this breaks the rule)` : text;
  });
}
