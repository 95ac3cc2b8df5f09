import { expect, test } from 'vitest';
import { Stopwatch } from '../../../../src/topics/algorithms/isolation/stopwatch.js';

test('the stopwatch counts a long gap between readings as 100 ms, and short gaps in full', () => {
  let now = 0;
  const stopwatch = new Stopwatch(() => now);
  const after = (gap: number) => {
    now += gap;
    return stopwatch.read();
  };
  expect([after(20), after(400), after(25_000), after(20)]).toEqual([20, 420, 520, 540]);
  stopwatch.restart();
  expect(after(20)).toBe(20);
});
