import fc from 'fast-check';
import { newServers } from '../../../../src/topics/replication/protocol/instance.js';
import { playStory } from '../../../../src/topics/replication/story/play-story.js';
import type { Story, StoryStep } from '../../../../src/topics/replication/story/story.js';
import { CLUSTER } from '../setup.js';

const server = fc.nat(2);
const which = fc.oneof(
  fc.record({ to: server }),
  fc.record({ from: server }),
  fc.record({ kind: fc.constantFrom('prepare', 'promise', 'accept', 'accepted', 'chosen') }),
);
const anyStep: fc.Arbitrary<StoryStep> = fc.oneof(
  { weight: 8, arbitrary: fc.record({ kind: fc.constant('deliver'), which }) },
  { weight: 1, arbitrary: fc.constant({ kind: 'deliver', which: 'all' } as const) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constantFrom('lose', 'duplicate'), which }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('campaign'), server: fc.nat(1) }) },
  {
    weight: 4,
    arbitrary: fc.record({ kind: fc.constantFrom('crash', 'recover', 'resend'), server }),
  },
);

/** A story with those of the steps that are possible. */
function storyOf(steps: readonly StoryStep[]): Story {
  const start = newServers(CLUSTER, 2);
  const taken: StoryStep[] = [];
  const story = {
    title: undefined,
    cluster: CLUSTER,
    start,
    steps: taken,
    isRequested: () => true,
  };
  for (const step of steps) {
    taken.push(step);
    if (playStory(story).impossible) taken.pop();
  }
  return story;
}

export const anyStory = fc
  .array(anyStep, { minLength: 10, maxLength: 40 })
  .map((steps) => storyOf([{ kind: 'campaign', server: 0 }, ...steps]));

export const TAKEOVER = [
  { request: 'a1 x=5', to: 0 },
  { campaign: 0 },
  { deliver: { to: 1 } },
  { deliver: { kind: 'promise' } },
  { deliver: { kind: 'accept', to: 1 } },
  { crash: 0 },
  { request: 'b1 x=7', to: 1 },
  { campaign: 1 },
  { deliver: 'all' },
];
