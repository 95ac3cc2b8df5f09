import fc from 'fast-check';
import { expect, test } from 'vitest';
import { bendsOf } from '../../../src/draw/layout/detour.js';
import { panelsOf } from '../../../src/draw/layout/layout.js';
import { METRICS } from '../../../src/draw/layout/metrics.js';
import { along } from '../../../src/draw/layout/plane.js';
import type { Diagram } from '../../../src/draw/model/diagram.js';
import { timedLanes } from '../../../src/draw/render/lanes.js';
import { runFault } from '../../../src/events/fault.js';
import { readRun } from '../../../src/events/format/read.js';
import { runToJson } from '../../../src/events/format/write.js';
import { newServers } from '../../../src/replication/protocol/instance.js';
import { playStory } from '../../../src/replication/story/play-story.js';
import { runOf } from '../../../src/replication/story/run-of.js';
import type { Story, StoryEvent, StoryStep } from '../../../src/replication/story/story.js';
import { storyPicture } from '../../../src/report/replication/story-picture.js';
import { law } from '../../law.js';
import { CLUSTER, played } from '../../replication/setup.js';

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

const anyStory = fc
  .array(anyStep, { minLength: 10, maxLength: 40 })
  .map((steps) => storyOf([{ kind: 'campaign', server: 0 }, ...steps]));

/** What the narrative says about an event, as far as a diagram shows it. */
function narrated(event: StoryEvent): readonly string[] {
  if (event.kind === 'loss') return [`p${event.message.from} to p${event.message.to} lost`];
  const { action, transition } = event;
  const arrival = action.kind === 'deliver' && action.message;
  return [
    ...(arrival ? [`p${arrival.from} to p${arrival.to} received`] : []),
    ...transition.events.flatMap(({ kind, server }) =>
      ['crash', 'recover', 'chosen'].includes(kind) ? `p${server} ${kind}` : [],
    ),
  ];
}

type Shown = Diagram['arrows'][number] | Diagram['marks'][number];

/** The same words for the ends of a diagram's messages and for its marks, from left to right. */
function read(whole: Diagram, part: Diagram, xOf: (it: Shown) => number): readonly string[] {
  const ends = part.arrows.flatMap((it) => {
    const { from, to } = whole.arrows.find(({ message }) => message === it.message)!;
    const isEnd = it.fate !== 'unseen' && it.cut !== 'to';
    return isEnd ? { x: xOf(it), words: `p${from.row} to p${to.row} ${it.fate}` } : [];
  });
  const marks = part.marks.flatMap((it) => {
    const restart = it.text === 'up' ? 'recover' : 'crash';
    const kind = { crash: 'crash', decide: 'chosen', checkpoint: restart, compute: '' }[it.kind];
    return kind ? { x: xOf(it), words: `p${it.at.row} ${kind}` } : [];
  });
  const all = [...ends, ...marks].sort((a, b) => a.x - b.x);
  expect(new Set(all.map(({ x }) => x)).size).toBe(all.length);
  return all.map(({ words }) => words);
}

law([anyStory, fc.constantFrom(400, 900, 100_000)], { numRuns: 400 })(
  'figures and text diagrams show the events from left to right in the order of the narrative',
  (story, width) => {
    const found = playStory(story);
    const run = runOf(story, found);
    expect(runFault(run)).toBeUndefined();
    const { diagram } = storyPicture(story, found, run).cells[0]!;
    const expected = found.events.flatMap(narrated);
    const inFigure = panelsOf(diagram, METRICS.full, width).flatMap((panel) =>
      read(diagram, panel.diagram, (it) => {
        if ('fate' in it) return panel.tip(it).x;
        return (it.kind === 'crash' ? panel.crash(it.at) : panel.point(it.at)).x;
      }),
    );
    expect(inFigure).toEqual(expected);
    const lanes = timedLanes(diagram, (text) => text);
    expect(read(diagram, diagram, (it) => lanes.x('fate' in it ? it.to : it.at))).toEqual(expected);
  },
);

law([anyStory, fc.constantFrom(600, 900, 100_000)], { numRuns: 200 })(
  'no message is covered by a box',
  (story, width) => {
    const found = playStory(story);
    const { diagram } = storyPicture(story, found, runOf(story, found)).cells[0]!;
    for (const panel of panelsOf(diagram, METRICS.full, width)) {
      const boxes = diagram.rows.flatMap((_, row) => panel.boxesIn(row));
      const points = panel.diagram.arrows.flatMap((it) => {
        const path = [panel.point(it.from), ...bendsOf(panel, it), panel.tip(it)];
        const shares = Array.from({ length: 50 }, (_, i) => i / 50);
        return path.slice(1).flatMap((end, i) => shares.map((part) => along(path[i]!, end, part)));
      });
      const covered = boxes.filter(({ at, width, height }) =>
        points.some(
          ({ x, y }) => Math.abs(x - at.x) < width / 2 && Math.abs(y - at.y) < height / 2,
        ),
      );
      expect(covered).toEqual([]);
    }
  },
);

const TAKEOVER = [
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

test('a figure names the messages in words, and says why a new leader keeps a value', async () => {
  const { story, ...found } = await played({ steps: TAKEOVER });
  const { title, caption, cells } = storyPicture(story, found, runOf(story, found));
  const boxes = cells[0]!.diagram.marks.filter(({ text }) => text);
  const inOrder = boxes.toSorted((a, b) => a.at.column - b.at.column);
  expect(inOrder.slice(0, 9).map(({ at, text }) => `p${at.row} ${text}`)).toEqual([
    'p0 prepare ballot 1',
    'p1 promise ballot 1',
    'p0 accept a1 for slot 1',
    'p1 accepted a1 for slot 1',
    'p1 prepare ballot 2',
    'p2 promise ballot 1',
    'p2 accepted a1 for slot 1',
    'p2 promise ballot 2, reports a1 for slot 1 (ballot 1)',
    'p1 accept a1 for slot 1',
  ]);
  expect(title).toContain('a new leader keeps a value');
  expect(caption).toContain(
    'p0 crashes. In ballot 2, p1 proposes the reported value a1 for slot 1',
  );
});

test('a timed run is written as JSON that can be read again', async () => {
  const { story, ...found } = await played({ steps: TAKEOVER });
  expect(await readRun(runToJson(runOf(story, found)))).toMatchObject({ run: {} });
});
