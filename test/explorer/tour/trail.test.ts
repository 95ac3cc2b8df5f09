import { assert, expect, test } from 'vitest';
import { embeddedChain } from '../../../src/explorer/embedded-chain.js';
import { findStop, nearestStop } from '../../../src/explorer/tour/find-stop.js';
import { type TourPlace, TourTrail } from '../../../src/explorer/tour/trail.js';
import { generated, stopsOf } from './subjects.js';

const subject = generated({ n: 4, f: 2, rounds: 2 });
const tour = stopsOf(subject);
const { whole } = embeddedChain(subject);
const stop = findStop(tour, 'contradiction');
const outer = whole.part(1);
const inner = outer.part(0);

/** The places to which Back leads, until it reaches a stop or is disabled. */
function wayBack(...visited: readonly TourPlace[]): readonly string[] {
  const trail = new TourTrail(tour);
  for (const place of visited) trail.visit(place);

  const way: string[] = [];
  for (let place = trail.back; place; place = trail.back) {
    if (place.stop !== undefined) return [...way, `stop ${place.stop}`];
    way.push(spanOf(place.level));
    trail.visit(place);
  }
  return way;
}

const spanOf = ({ from, to }: TourPlace['level']): string => `${from}..${to}`;

test('Back closes one ≈ at a time, and then returns to the stop that was left', () => {
  assert(!inner.isLink);
  const opened = [outer, inner, inner.part(0)].map((level) => ({ level }));
  expect(wayBack({ level: whole, stop }, ...opened)).toEqual([
    spanOf(inner),
    spanOf(outer),
    `stop ${stop}`,
  ]);
});

test('Back skips the levels that a jump has skipped, and the parts that were left again', () => {
  const opened = [whole.part(0), outer, whole.link(inner.to)].map((level) => ({ level }));
  expect(wayBack({ level: whole, stop }, ...opened)).toEqual([spanOf(outer), `stop ${stop}`]);
});

test('from a URL off the tour, Back leads to the nearest stop', () => {
  expect(wayBack({ level: inner })).toEqual([`stop ${nearestStop(tour, inner)}`]);
});

test('Back closes the opened steps of a long row one by one', () => {
  const start = { level: whole, stop };
  const trail = new TourTrail(tour);
  for (const place of [start, { ...start, around: 1 }, { ...start, around: 2 }, { level: inner }]) {
    trail.visit(place);
  }

  for (const around of [2, 1, undefined]) {
    expect(trail.back).toEqual({ ...start, around });
    trail.visit(trail.back!);
  }
  expect(trail.back?.stop).toBe(stop - 1);
});

test('on the tour, Back leads to the previous stop, and is disabled at the first', () => {
  expect(wayBack({ level: whole, stop })).toEqual([`stop ${stop - 1}`]);
  expect(wayBack({ level: whole, stop: 0 })).toEqual([]);
});

test('a bookmark restores the way back', () => {
  const trail = new TourTrail(tour);
  for (const level of [outer, inner]) trail.visit({ level });
  const restore = trail.bookmark();
  trail.visit({ level: whole, stop });

  restore();
  expect(trail.back).toEqual({ level: outer });
  expect(trail.hasVisitedStop).toBe(false);
});
