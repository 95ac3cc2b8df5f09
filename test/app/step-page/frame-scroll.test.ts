import { expect, test } from 'vitest';
import { scrollDistance, shortestDistance } from '../../../src/app/step-page/frame-scroll.js';

const FRAME = { top: 100, height: 300 };

test('a panel that fits into the frame is shown whole, wherever its event is', () => {
  expect(scrollDistance(FRAME, { top: 240, height: 280, y: 250 })).toBe(140);
  expect(scrollDistance(FRAME, { top: 0, height: 280, y: 250 })).toBe(-100);
  expect(scrollDistance(FRAME, { top: 110, height: 280, y: 380 })).toBe(0);
});

test('a taller panel fills the frame, with its event as near the middle as possible', () => {
  expect(scrollDistance(FRAME, { top: 100, height: 900, y: 550 })).toBe(300);
  expect(scrollDistance(FRAME, { top: 500, height: 900, y: 510 })).toBe(400);
});

test('the shortest distance brings a panel only as far as the nearer edge', () => {
  expect(shortestDistance(FRAME, { top: 500, height: 100, y: 550 })).toBe(200);
  expect(shortestDistance(FRAME, { top: 0, height: 100, y: 50 })).toBe(-100);
  expect(shortestDistance(FRAME, { top: 200, height: 100, y: 250 })).toBe(0);
});
