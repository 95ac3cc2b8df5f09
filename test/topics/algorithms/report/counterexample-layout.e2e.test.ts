import fc from 'fast-check';
import { expect, test } from 'vitest';
import { METRICS } from '../../../../src/draw/layout/diagram/metrics.js';
import type { BoxItem, LineItem, TextItem } from '../../../../src/draw/layout/figure.js';
import { layOutPicture } from '../../../../src/draw/layout/lay-out-picture.js';
import { lookOf } from '../../../../src/draw/layout/looks.js';
import { arrowHead, distance, flattened } from '../../../../src/draw/layout/plane.js';
import { disc } from '../../../../src/draw/layout/symbols.js';
import { titleBlock } from '../../../../src/draw/layout/title.js';
import type { Execution } from '../../../../src/kernel/model/execution.js';
import type { Model } from '../../../../src/kernel/model/model.js';
import { failureFields } from '../../../../src/model/failures/adversary.js';
import { bundled } from '../../../../src/topics/algorithms/algorithm/bundled/bundled.js';
import { type ReplaySetting, replay } from '../../../../src/topics/algorithms/analyses/replay.js';
import { readRun } from '../../../../src/topics/algorithms/page/place.js';
import { executionFigure } from '../../../../src/topics/algorithms/report/refute/figure.js';

/** p0 forges these texts for all others in round 2, and they disagree. */
function figureOf(texts: readonly string[], width: number) {
  const n = texts.length + 1;
  const peers = texts.map((_, i) => i + 1);
  const forged = Object.fromEntries(peers.map((to) => [to, texts[to - 1]!]));
  const omissions = [{ kind: 'send', process: 0, round: 2, peers, forged } as const];
  const execution = { inputs: Array<number>(n).fill(1), crashes: [], omissions };
  const all = [0, ...peers];
  const sent = [1, 2].flatMap((round) =>
    all.flatMap((from) =>
      all.flatMap((to) => (to === from ? [] : { from, to, round, text: forged[to] ?? '1' })),
    ),
  );
  const picture = executionFigure({
    algorithm: 'test',
    model: { n, f: 1, rounds: 2 },
    problem: { properties: ['agreement'], agreement: 1, validity: 'unanimous' },
    outcome: { execution, decisions: all.map((p) => (p ? { value: p % 2, round: 2 } : undefined)) },
    violation: { property: 'agreement', processes: [1, 2] },
    sent,
  });
  return flattened(layOutPicture(picture, { legend: false, width }).items);
}

test('the boxes around forged messages and decisions never cover an arrowhead', () => {
  const text = fc.stringMatching(/^[01,[\]]{1,12}$/);
  fc.assert(
    fc.property(
      fc.array(text, { minLength: 2, maxLength: 6 }),
      fc.integer({ min: 250, max: 900 }),
      (texts, room) => {
        const items = figureOf(texts, room);
        const frames = items.filter(
          (it): it is BoxItem => it.kind === 'box' && it.role === 'change',
        );
        expect(frames).toHaveLength(texts.length + 2);
        const arrows = items.filter((it): it is LineItem => it.kind === 'line' && it.head);
        for (const { x, y } of arrows.flatMap((arrow) => arrowHead(arrow, 1)))
          for (const { at, width, height } of frames)
            expect(Math.abs(x - at.x) > width / 2 || Math.abs(y - at.y) > height / 2).toBe(true);
      },
    ),
  );
});

test('a counterexample figure is narrowed to fit a column instead of being split', () => {
  const names = figureOf(['[0,1]', '[1,1]'], 460).filter(
    (it) => it.kind === 'text' && it.role === 'process',
  );
  expect(names).toHaveLength(3);
});

/** The items of a bundled algorithm's counterexample. */
function itemsOf(name: string, run: string, setting: ReplaySetting & Model) {
  const execution = readRun(run, setting, {}) as Execution;
  const replayed = replay(bundled.get(name)!, execution, { ...setting, isTraced: true });
  if (replayed.kind !== 'replayed') throw new Error(replayed.kind);
  const picture = executionFigure({ ...replayed, violation: replayed.violations[0] });
  return flattened(layOutPicture(picture, { legend: false }).items);
}

test('every label of a Byzantine counterexample is on an arrow that is not faded', () => {
  const model = { n: 5, f: 1, rounds: 2, ...failureFields('byzantine') };
  const items = itemsOf('short-phase-king', '10111 p0*1:p4=0 p0*2:p4=0', model);
  const strong = items.filter(
    (it): it is LineItem => it.kind === 'line' && it.head && it.emphasis !== 'muted',
  );
  const labels = items.filter((it): it is TextItem => it.kind === 'text' && it.role === 'label');
  expect(labels).toHaveLength(8);
  for (const { at } of labels) {
    const detours = strong.map(
      ({ from, to }) => distance(from, at) + distance(at, to) - distance(from, to),
    );
    expect(Math.min(...detours)).toBeCloseTo(0);
  }
});

test('a broadcast that leads to the violation is labelled once, not once per receiver', () => {
  const items = itemsOf('floodset', '1110 p0@2:p1 p3@1:p0', { n: 4, f: 2, rounds: 2 });
  const labels = items.flatMap((it) => (it.kind === 'text' && it.role === 'label' ? it.text : []));
  expect(labels.toSorted()).toEqual(['{0, 1}', '{0}']);
});

test('each input value is drawn as a circle with its own fill colour', () => {
  const fills = [...'01234567'].map(
    (value) => lookOf(flattened(disc({ x: 0, y: 0 }, value, METRICS.full))[0]!).fill,
  );
  expect(new Set(fills).size).toBe(8);
});

test('a title breaks after its colon if it can, and never before a number', () => {
  const title = 'stubborn phase king violates agreement: p1 decides 0 and p2 decides 1';
  const linesAt = (width: number) =>
    flattened(titleBlock(title, width).items).map((it) => (it as TextItem).text);
  expect(linesAt(600)).toEqual(title.split(/(?<=:) /));
  for (let width = 120; width < 800; width += 5)
    expect(linesAt(width).filter((it) => /^\d/.test(it))).toEqual([]);
});
