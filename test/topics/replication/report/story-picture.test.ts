import fc from 'fast-check';
import { expect, test } from 'vitest';
import { bendsOf } from '../../../../src/draw/layout/diagram/axes/detour.js';
import type { Geometry } from '../../../../src/draw/layout/diagram/geometry.js';
import { METRICS } from '../../../../src/draw/layout/diagram/metrics.js';
import { panelsOf } from '../../../../src/draw/layout/diagram/standalone-diagram.js';
import { along } from '../../../../src/draw/layout/plane.js';
import type { Diagram } from '../../../../src/draw/model/diagram.js';
import { timedLanes } from '../../../../src/draw/render/lanes.js';
import { runPicture } from '../../../../src/topics/replication/report/picture.js';
import { storyAccount } from '../../../../src/topics/replication/report/story-account.js';
import { playStory } from '../../../../src/topics/replication/story/play-story.js';
import { recordStory } from '../../../../src/topics/replication/story/record-story.js';
import type { StoryEvent } from '../../../../src/topics/replication/story/story.js';
import { readRun } from '../../../../src/topics/rollback-recovery/format/read.js';
import { runFault } from '../../../../src/topics/rollback-recovery/run-fault.js';
import { draws, slowLaw } from '../../../law.js';
import { runToJson } from '../../rollback-recovery/format/run-to-json.js';
import { played } from '../setup.js';
import { anyStory, TAKEOVER } from './stories.js';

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

slowLaw([anyStory, fc.constantFrom(400, 900, 100_000)], { numRuns: draws(400) })(
  'figures and text diagrams show the events from left to right in the order of the narrative',
  (story, width) => {
    const found = playStory(story);
    const run = recordStory(story, found).run();
    expect(runFault(run)).toBeUndefined();
    const { diagram } = runPicture(run, { title: 'story' }).cells[0]!;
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

slowLaw([anyStory, fc.constantFrom(600, 900, 100_000)], { numRuns: draws(200) })(
  'no message is covered by a box',
  (story, width) => {
    const found = playStory(story);
    const { diagram } = runPicture(recordStory(story, found).run(), { title: 'story' }).cells[0]!;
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

test('a message that bends around a box in one row stays clear of a tall box in the other', () => {
  const boxes = [
    [{ at: { x: 760, y: 145 }, width: 114, height: 78 }],
    [{ at: { x: 865, y: 243 }, width: 54, height: 35 }],
  ];
  const [from, tip] = [
    { x: 530, y: 145 },
    { x: 913, y: 243 },
  ];
  const geometry = {
    metrics: METRICS.full,
    point: () => from,
    tip: () => tip,
    boxesIn: (row: number) => boxes[row],
    y: (row: number) => 145 + 98 * row,
  };
  const arrow = { from: { row: 0 }, to: { row: 1 } };
  const bends = bendsOf(geometry as unknown as Geometry, arrow as Diagram['arrows'][number]);
  expect(bends.map(({ x }) => Math.round(x))).toEqual([701, 894]);
});

test('a figure names the messages in words, and says why a new leader keeps a value', async () => {
  const { story, ...found } = await played({ steps: TAKEOVER });
  const { title, caption } = storyAccount(story, found, {});
  const { cells } = runPicture(recordStory(story, found).run(), { title });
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

test('a scripted Multi-Paxos execution is written as JSON that can be read back', async () => {
  const { story, ...found } = await played({ steps: TAKEOVER });
  expect(await readRun(runToJson(recordStory(story, found).run()))).toMatchObject({ run: {} });
});
