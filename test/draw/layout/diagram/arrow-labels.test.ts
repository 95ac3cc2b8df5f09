import { expect, test } from 'vitest';
import {
  type Obstacles,
  placeLabels,
} from '../../../../src/draw/layout/diagram/layers/arrow-labels.js';
import type { CentredBox } from '../../../../src/draw/layout/figure.js';

const SIZE = { width: 40, height: 13 };
const NOTHING: Obstacles = { boxes: [], lines: [0, 80], arrows: [] };

/** The place of the label of an arrow from one line to the next. */
const placed = (obstacles: Partial<Obstacles>): CentredBox => {
  const arrow = { from: { x: 0, y: 80 }, to: { x: 60, y: 0 } };
  return placeLabels([{ arrow, ...SIZE }], { ...NOTHING, ...obstacles })[0]!;
};

test('a label is placed at the middle of its arrow if that spot is free', () => {
  expect(placed({}).at).toEqual({ x: 30, y: 40 });
});

test('the label of an arrow does not overlap the box of a decision', () => {
  const box = { at: { x: 30, y: 40 }, width: 40, height: 24 };
  const { at } = placed({ boxes: [box] });
  expect(
    Math.abs(at.x - box.at.x) >= (box.width + SIZE.width) / 2 ||
      Math.abs(at.y - box.at.y) >= (box.height + SIZE.height) / 2,
  ).toBe(true);
});

test('no other arrow runs through a label', () => {
  const flat = { from: { x: -100, y: 45 }, to: { x: 100, y: 40 } };
  const { at } = placed({ arrows: [flat] });
  expect(Math.abs(at.y - 42.5)).toBeGreaterThan(SIZE.height / 2);
});

test('a short arrow has its label beside it, so that it can be seen', () => {
  const arrow = { from: { x: 0, y: 20 }, to: { x: 20, y: 0 } };
  const [place] = placeLabels([{ arrow, ...SIZE }], NOTHING);
  const distance = Math.abs(place!.at.x + place!.at.y - 20) / Math.SQRT2;
  expect(distance).toBeGreaterThan((SIZE.width + SIZE.height) / Math.SQRT2 / 2);
});

test('an arrow that continues in another panel is labelled at the end where it is cut', () => {
  const arrow = { from: { x: 0, y: 80 }, to: { x: 300, y: 20 } };
  const [end, start] = placeLabels(
    [
      { arrow, width: 13, height: 13, near: 'to' },
      { arrow, width: 13, height: 13, near: 'from' },
    ],
    { ...NOTHING, lines: [] },
  );
  expect([start!.at, end!.at]).toEqual([arrow.from, arrow.to]);
});
