import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { along } from '../../../../src/draw/layout/plane.js';
import { type TopicFigure, withKind } from '../../../../src/draw/output/drawable.js';
import { render } from '../../../../src/draw/output/render.js';
import { REPLICATION_FIGURES } from '../../../../src/topics/replication/report/figures/figure-kinds.js';
import type { PhaseDiagram } from '../../../../src/topics/replication/report/figures/phase-diagram.js';
import { phaseSlides } from '../../../../src/topics/replication/report/figures/phase-figure.js';
import { hasBox, PhaseGrid } from '../../../../src/topics/replication/report/figures/phase-grid.js';
import { adoptionsIn } from '../../../../src/topics/replication/report/phases/adoptions.js';
import { mergePhases } from '../../../../src/topics/replication/report/phases/merge-phases.js';
import { phasePicture } from '../../../../src/topics/replication/report/phases/phase-picture.js';
import { storyAccount } from '../../../../src/topics/replication/report/story-account.js';
import { playStory } from '../../../../src/topics/replication/story/play-story.js';
import { recordStory } from '../../../../src/topics/replication/story/record-story.js';
import type { Story } from '../../../../src/topics/replication/story/story.js';
import { recordTrace } from '../../../../src/topics/replication/trace/recorded-trace.js';
import { formatTrace, traceOf } from '../../../../src/topics/replication/trace/trace-of.js';
import { draws, law, premise, slowLaw } from '../../../law.js';
import { played, SLIDES } from '../setup.js';
import { anyStory, TAKEOVER } from './stories.js';

function pictureOf(story: Story): PhaseDiagram & TopicFigure {
  const found = playStory(story);
  const recording = recordStory(story, found).recording();
  return withKind(phasePicture(recording, storyAccount(story, found, {})), REPLICATION_FIGURES);
}

function eventsOf(story: Story) {
  return playStory(story).events.flatMap((it) =>
    it.kind === 'action' ? it.transition.events : [],
  );
}

/** The rows of the text diagram, without the lanes. */
async function rowsOf(fields: object): Promise<readonly string[]> {
  const { story } = await played(fields);
  const text = render(pictureOf(story), {
    format: 'text',
    title: '',
    width: { kind: 'plain', value: 200 },
  });
  return text
    .split('\n\n')[0]!
    .split('\n')
    .slice(1)
    .map((it) => it.slice(it.indexOf('p')));
}

describe('the diagram of the textbook Multi-Paxos leader change', () => {
  test('has one box per server and phase, and marks the adopted values', async () => {
    expect(await rowsOf(SLIDES)).toEqual([
      'p0 prepare @4 (slots 11–12, 14, 16+; has accepted: slot 14: c3 @2)',
      'p1 promise @4 (* slot 14: d1 @3; * slot 16: d2 @3)',
      'p2 promise @4 (slot 14: d1 @3; slot 16: d2 @3) causes no step',
      'p0 accept @4 (* slot 14: d1; * slot 16: d2; slots 11–12: no-op)',
      'p1 accepted @4 (4 slots)',
      'p2 accepted @4 (4 slots)',
      'p0 chosen @4 (4 slots; executes 11–16)',
      'p1 learns @4 (4 slots; executes 11–16)',
      'p2 learns @4 (4 slots; executes 11–16)',
    ]);
  });

  test('fits 1000 by 562 pixels with ten arrows, of which one is highlighted', async () => {
    const picture = pictureOf((await played(SLIDES)).story);
    expect(picture.messages).toHaveLength(10);
    expect(picture.messages.filter((it) => it.fate === 'received' && it.isMarked)).toHaveLength(1);
    const [, width, height] = /viewBox="0 0 (\d+) (\d+)"/.exec(render(picture, { format: 'svg' }))!;
    expect(Number(width)).toBeLessThanOrEqual(1000);
    expect(Number(height)).toBeLessThanOrEqual(562);
  });

  test('loses no step, key or caption on slides that are too small for all of them', async () => {
    const picture = pictureOf((await played(SLIDES)).story);
    const slides = phaseSlides(picture, { width: 409, height: 273 }, true);
    const all = JSON.stringify(slides.map((it) => it.items));
    const headings = picture.steps.filter((it) => it.kind === 'box').map((it) => it.heading);
    for (const words of [...headings, 'causes no step', 'no-ops']) expect(all).toContain(words);
  });
});

test('consecutively chosen commands are drawn in one box per server and phase', async () => {
  const requests = Array.from({ length: 20 }, (_, i) => [
    { request: `a${i + 1} x=1`, to: 0 },
    { deliver: 'all' },
  ]);
  const rows = await rowsOf({ steps: [{ campaign: 0 }, { deliver: 'all' }, ...requests.flat()] });
  expect(rows).toHaveLength(10);
  expect(rows).toContain('p0 accept @1 (slots 1–20)');
});

test('two proposals are drawn in separate boxes if a server crashes between them', async () => {
  const request = (name: string) => [{ request: `${name} x=1`, to: 0 }, { deliver: 'all' }];
  const rows = await rowsOf({
    steps: [{ campaign: 0 }, ...request('a1'), { crash: 2 }, ...request('a2')],
  });
  expect(rows.filter((it) => /accept @|crashes/.test(it))).toEqual([
    'p0 accept @1 (slot 1: a1)',
    'p2 crashes',
    'p0 accept @1 (slot 2: a2)',
  ]);
});

test('a promise that arrives after the quorum is not drawn as causing a proposal', async () => {
  const state = [
    { server: 2, accepted: [{ slot: 1, ballot: 3, value: 'c1 x=3' }] },
    { server: 1, promised: 3 },
  ];
  const steps = [{ campaign: 0, ballot: 4 }, { deliver: 'all' }, { request: 'a1 x=1', to: 0 }];
  expect((await rowsOf({ state, steps })).slice(2)).toEqual([
    'p2 promise @4 (c1 @3) causes no step',
    'p0 leads @4',
    'p0 accept @4 (a1)',
  ]);
});

test("a leader's own vote is marked if it adopts that value", async () => {
  const rows = await rowsOf({ steps: TAKEOVER });
  expect(rows.filter((it) => it.includes('*'))).toEqual([
    'p1 prepare @2 (has accepted: * slot 1: a1 @1)',
    'p1 accept @2 (* slot 1: a1; slot 2: b1)',
  ]);
});

test('a promise counts towards the quorum even if the leader resends in between', async () => {
  const state = [
    { server: 1, accepted: [{ slot: 1, ballot: 2, value: 'b1 x=2' }] },
    { server: 3, promised: 2 },
    { server: 4, promised: 2 },
  ];
  const steps = [
    { campaign: 0, ballot: 6 },
    { deliver: { to: 1 } },
    { deliver: { from: 1 } },
    { resend: 0 },
    { deliver: 'all' },
  ];
  const rows = await rowsOf({ servers: 5, state, steps });
  expect(rows.filter((it) => it.includes('*'))).toEqual([
    'p1 promise @6 (* b1 @2)',
    'p0 accept @6 (* b1)',
  ]);
});

test('each ballot has its own colour, and every coloured box names its ballot', async () => {
  const { steps, ballots } = pictureOf((await played({ steps: TAKEOVER })).story);
  expect(ballots).toEqual(['1', '2']);
  for (const { heading, ballot } of steps.filter(hasBox))
    expect(heading).toContain(`@${ballots[ballot!]}`);
});

test('two steps that choose different values for a slot are marked as unsafe', async () => {
  const steps = [
    { request: 'a1 x=1', to: 0 },
    { campaign: 0 },
    { request: 'b1 x=2', to: 1 },
    { campaign: 1 },
  ];
  const rows = await rowsOf({ break: 'small-quorums', steps });
  expect(rows.filter((it) => it.endsWith('violates safety'))).toEqual([
    'p0 chosen @1 (a1) violates safety',
    'p1 chosen @2 (b1) violates safety',
  ]);
});

slowLaw([anyStory], { numRuns: draws(100) })(
  'a proposal is highlighted exactly if its value was adopted from a phase-1 reply',
  (story) => {
    const merged = mergePhases(recordStory(story, playStory(story)).recording());
    const expected = eventsOf(story).flatMap((it) =>
      it.kind === 'propose' && it.why.kind === 'reported' ? `${it.ballot} ${it.slot}` : [],
    );
    premise(expected.length > 0);
    const found = adoptionsIn(merged).map(({ to, slot }) => `${to.ballot} ${slot}`);
    expect(found.toSorted()).toEqual(expected.toSorted());
  },
);

law([anyStory, fc.boolean()], { numRuns: draws(100) })(
  'every message in a phase diagram runs left to right, from its sender to its receiver',
  async (story, isLogged) => {
    const trace =
      isLogged && (await recordTrace(formatTrace(traceOf(story.cluster, eventsOf(story)))));
    const recording =
      trace && trace.kind === 'recorded'
        ? trace.recording
        : recordStory(story, playStory(story)).recording();
    const { steps, senders, undelivered } = mergePhases(recording);
    const ends = steps.flatMap((step) => step.received.map((message) => ({ step, message })));
    expect(ends.length + undelivered.size).toBe(recording.run.messages.length);
    for (const { step, message } of ends) {
      const sender = senders.get(message)!;
      expect(recording.run.messages[message]).toMatchObject({
        from: sender.server,
        to: step.server,
      });
      expect(sender.column).toBeLessThan(step.column);
    }
    expect(new Set(steps.map((it) => `${it.server} ${it.column}`)).size).toBe(steps.length);
  },
);

law([anyStory], { numRuns: draws(100) })(
  "a server's promises and votes never go back to a lower ballot",
  (story) => {
    const { steps } = mergePhases(recordStory(story, playStory(story)).recording());
    for (const { id } of story.start) {
      const own = steps.filter(
        (it) => it.server === id && /^(prepare|promise|accept)/.test(it.kind),
      );
      const ballots = own.toSorted((a, b) => a.column - b.column).map((it) => Number(it.ballot));
      expect(ballots).toEqual(ballots.toSorted((a, b) => a - b));
    }
  },
);

law([anyStory], { numRuns: draws(100) })(
  'no arrow of a phase diagram passes through a box',
  (story) => {
    const grid = new PhaseGrid(pictureOf(story));
    const shares = Array.from({ length: 49 }, (_, i) => (i + 1) / 50);
    const points = grid.paths.flatMap((path) =>
      path.slice(1).flatMap((end, i) => shares.map((part) => along(path[i]!, end, part))),
    );
    const boxes = grid.diagram.steps.filter(hasBox).map((it) => grid.box(it));
    const crossed = boxes.filter(({ at, width, height }) =>
      points.some(({ x, y }) => Math.abs(x - at.x) < width / 2 && Math.abs(y - at.y) < height / 2),
    );
    expect(crossed).toEqual([]);
  },
);

law([anyStory, fc.integer({ min: 200, max: 1500 })], { numRuns: draws(40) })(
  'every box is drawn once at any width',
  (story, value) => {
    const picture = pictureOf(story);
    const svg = render(picture, { format: 'svg', width: { kind: 'plain', value } });
    expect(svg).not.toMatch(/NaN|Infinity|undefined/);
    expect(svg.match(/<text class="sv-bold"/g)).toHaveLength(picture.steps.filter(hasBox).length);
  },
);

test('a Multi-Paxos execution without steps is drawn without invalid coordinates', async () => {
  const picture = pictureOf((await played({})).story);
  for (const format of ['text', 'svg', 'beamer'] as const) {
    const drawn = render(picture, { format });
    expect(drawn).toContain('no value is chosen');
    expect(drawn).not.toMatch(/NaN|Infinity|undefined/);
  }
});
