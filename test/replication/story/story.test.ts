import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { shortValue } from '../../../src/replication/protocol/command.js';
import { usualInstance } from '../../../src/replication/protocol/instance.js';
import type { PaxosEvent } from '../../../src/replication/protocol/reaction.js';
import { BREAKABLE_RULES, type BreakableRule } from '../../../src/replication/protocol/rule.js';
import { explore } from '../../../src/replication/search/explore.js';
import { playStory } from '../../../src/replication/story/play-story.js';
import { readStory } from '../../../src/replication/story/read-story.js';
import type { StoryOutcome } from '../../../src/replication/story/story.js';
import { storyOf } from '../../../src/replication/story/story-of.js';
import { runToEnd } from '../../../src/work.js';

const SLIDES = JSON.parse(
  readFileSync(
    fileURLToPath(new URL('../../../scenarios/replicate-slides/slides.json', import.meta.url)),
    'utf8',
  ),
);

async function telling(data: object): Promise<StoryOutcome> {
  const result = await readStory([Buffer.from(JSON.stringify(data))]);
  if (result.kind === 'invalid') throw new Error(JSON.stringify(result.diagnostic));
  return playStory(result.story);
}

function events({ events: scenes }: StoryOutcome): readonly PaxosEvent[] {
  return scenes.flatMap((scene) => (scene.kind === 'action' ? scene.transition.events : []));
}

const logOf = (found: StoryOutcome, server: number): Record<number, string> =>
  Object.fromEntries(
    found.servers[server]!.chosen.map(({ slot, value }) => [slot, shortValue(value)]),
  );

describe("the slides' case", async () => {
  const found = await telling(SLIDES);

  test('the new leader asks for 11, 12, 14 and all from 16 on, in one message to each', () => {
    expect(events(found)[0]).toMatchObject({
      kind: 'campaign',
      server: 0,
      slots: { listed: [11, 12, 14], onward: 16 },
    });
    const prepares = found.events.flatMap((scene) =>
      scene.kind === 'action' ? scene.transition.sent.filter((it) => it.kind === 'prepare') : [],
    );
    expect(prepares.map(({ to }) => to)).toEqual([1, 2]);
  });

  test(
    'phase 2 takes the value with the highest ballot where there is one, and no-ops in the ' +
      'gaps',
    () => {
      const proposed = events(found).flatMap((it) =>
        it.kind === 'propose' ? [[it.slot, shortValue(it.value), it.why]] : [],
      );
      expect(proposed).toEqual([
        [14, 'd1', { kind: 'reported', ballot: 3 }],
        [16, 'd2', { kind: 'reported', ballot: 3 }],
        [11, 'no-op', { kind: 'gap' }],
        [12, 'no-op', { kind: 'gap' }],
      ]);
    },
  );

  test('execution is stuck after 10 before, and goes through 16 afterwards', async () => {
    const before = await readStory([Buffer.from(JSON.stringify(SLIDES))]);
    if (before.kind === 'invalid') throw new Error('invalid');
    expect(before.story.start.map(({ machine }) => machine.executed)).toEqual([10, 10, 10]);
    expect(found.servers.map(({ machine }) => machine.executed)).toEqual([16, 16, 16]);
    expect(new Set(found.servers.map(({ machine }) => JSON.stringify(machine))).size).toBe(1);
    expect(found.servers[0]!.machine.store).toEqual({ x: 6, y: 9, z: 3, w: 6 });
  });

  test('with the next commands of clients instead of no-ops', async () => {
    const state = SLIDES.state.map((it: { server: number }) =>
      it.server === 0 ? { ...it, waiting: ['e1 v=1', 'e2 v+=1'] } : it,
    );
    const filled = await telling({ ...SLIDES, fill: 'commands', state });
    expect(logOf(filled, 1)).toMatchObject({ 11: 'e1', 12: 'e2', 14: 'd1', 16: 'd2' });
    expect(filled.servers.map(({ machine }) => machine.executed)).toEqual([16, 16, 16]);
  });

  test('gaps wait for commands that come later', async () => {
    const steps = [
      { campaign: 0 },
      { deliver: 'all' },
      { request: 'e1 v=1', to: 0 },
      { request: 'e2 v+=1', to: 0 },
    ];
    const stuck = await telling({ ...SLIDES, fill: 'commands', steps: steps.slice(0, 2) });
    expect(stuck.servers.map(({ machine }) => machine.executed)).toEqual([10, 10, 10]);
    const later = await telling({
      ...SLIDES,
      fill: 'commands',
      steps: [...steps, { deliver: 'all' }],
    });
    expect(later.servers.map(({ machine }) => machine.executed)).toEqual([16, 16, 16]);
  });
});

describe('a story', () => {
  test('has its steps also by their earlier name', async () => {
    const result = await readStory([Buffer.from(JSON.stringify(SLIDES))]);
    if (result.kind === 'invalid') throw new Error(result.diagnostic.message);
    expect(result.story.events).toBe(result.story.steps);
  });

  const base = { format: 'sameview/replication', version: 1, servers: 3, leaders: 2 };

  test('has later requests of a client in a range of slots', async () => {
    const found = await telling({ ...base, chosen: { '1-3': 'a1 x+=1', 4: 'no-op' }, steps: [] });
    expect(logOf(found, 2)).toEqual({ 1: 'a1', 2: 'a2', 3: 'a3', 4: 'no-op' });
    expect(found.servers[0]!.machine.store).toEqual({ x: 3 });
  });

  test('lets a server begin the ballot of its choice', async () => {
    const found = await telling({ ...base, steps: [{ campaign: 1, ballot: 8 }] });
    expect(events(found)[0]).toMatchObject({ kind: 'campaign', server: 1, ballot: 8 });
  });

  test('of a request that is chosen for two slots executes it once', async () => {
    // p0 has its own request accepted by itself alone; p1, which the client asks next, does not
    // hear of it.
    const steps = [
      { campaign: 0 },
      { deliver: { to: 1 } },
      { deliver: { kind: 'promise' } },
      { request: 'a1 x+=1', to: 0 },
      { deliver: { kind: 'accept', to: 1 } },
      { lose: 'all' },
      { request: 'b1 y=1', to: 1 },
      { request: 'a1 x+=1', to: 1 },
      { campaign: 1 },
      { deliver: { kind: 'prepare', to: 2 } },
      { deliver: { kind: 'promise', from: 2 } },
      { deliver: 'all' },
      { campaign: 0 },
      { deliver: 'all' },
    ];
    const found = await telling({ ...base, steps });
    expect(found.violation).toBeUndefined();
    expect(found.servers.map(({ machine }) => machine.store['x'])).toEqual([1, 1, 1]);
  });

  test('in which a command is chosen twice executes it once and keeps the answer', async () => {
    const found = await telling({
      ...base,
      chosen: { 1: 'a1 x+=1', 2: 'b1 x+=5', 3: 'a1 x+=1' },
      steps: [],
    });
    expect(found.servers[0]!.machine).toMatchObject({
      executed: 3,
      store: { x: 6 },
      answers: { a1: 1, b1: 6 },
    });
  });

  test(
    'of a server that crashes keeps what is in its stable storage, and what it missed it ' +
      'is told again',
    async () => {
      const steps = [
        { request: 'a1 x=1', to: 0 },
        { campaign: 0 },
        { crash: 2 },
        { deliver: 'all' },
        { recover: 2 },
        { resend: 0 },
        { deliver: 'all' },
      ];
      const found = await telling({ ...base, steps });
      expect(found.servers.map(({ machine }) => machine.store)).toEqual([
        { x: 1 },
        { x: 1 },
        { x: 1 },
      ]);
      const lost = found.events.filter(({ kind }) => kind === 'loss');
      expect(lost.length).toBeGreaterThan(0);
    },
  );

  test('of a leader that crashes is continued by one that keeps what may be chosen', async () => {
    const steps = [
      { request: 'a1 x=1', to: 0 },
      { campaign: 0 },
      { deliver: { to: 1 } },
      { deliver: { kind: 'promise' } },
      { deliver: { kind: 'accept', to: 1 } },
      { crash: 0 },
      { request: 'b1 x=2', to: 1 },
      { campaign: 1 },
      { deliver: 'all' },
    ];
    const found = await telling({ ...base, steps });
    expect(logOf(found, 1)).toEqual({ 1: 'a1', 2: 'b1' });
    expect(found.servers[2]!.machine.store).toEqual({ x: 2 });
  });
});

const FOUND = (Object.keys(BREAKABLE_RULES) as BreakableRule[]).filter(
  (rule) => rule !== 'promise-not-raised',
);

test.each(FOUND)(
  'what is found without the rule behind %s can be told as a story',
  async (rule) => {
    const instance = usualInstance(rule);
    const { outcome } = runToEnd(explore(instance, { limit: 1e6, symmetry: true }));
    if (outcome.kind !== 'violated') throw new Error('nothing found');
    const found = await telling(storyOf(instance, outcome.actions, rule));
    expect(found.impossible).toBeUndefined();
    expect(found.violation).toEqual(outcome.violation);
  },
);
