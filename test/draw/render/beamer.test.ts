import { expect, test } from 'vitest';
import type { Figure } from '../../../src/draw/layout/figure.js';
import { FigureTooLarge } from '../../../src/draw/layout/figure-too-large.js';
import { text } from '../../../src/draw/layout/items.js';
import { beamer } from '../../../src/draw/render/beamer.js';
import { slotFrames } from '../../../src/draw/slots/slot-figure.js';
import { PAXOS_WORDS, slotTables } from '../../../src/topics/replication/report/slot-grid.js';
import { slowTest } from '../../law.js';

function figure(label: string, labels: number, height = 100): Figure {
  const items = Array(labels).fill(text({ x: 0, y: 0 }, 'start', label, 12, 'name'));
  return { title: '', description: '', stroke: 1, width: 100, height, items };
}

const show = (length: number) =>
  beamer('Log', () => Array.from({ length }, (_, i) => figure(`step ${i}`, 200)));

test('a short slide show is one frame', () => {
  expect(show(5).match(/\\begin\{frame\}/g)).toHaveLength(1);
});

slowTest('a long slide show is split into small frames that keep every overlay in order', () => {
  const frames = show(40).split('\\begin{frame}').slice(1);
  const steps = new Set(frames.join().match(/step \d+/g));
  expect([...steps]).toEqual(Array.from({ length: 40 }, (_, i) => `step ${i}`));
  expect(frames.filter((it) => !it.startsWith('[noframenumbering]'))).toHaveLength(1);
  for (const frame of frames) {
    expect(frame.length).toBeLessThan(51_000);
    expect(frame).toContain('\\only<1|');
  }
});

test.each([figure('x', 6000), figure('x', 1, 17_000)])('a huge figure is rejected (%#)', (it) => {
  expect(() => beamer('Log', () => [it])).toThrow(FigureTooLarge);
});

function tables(servers: number) {
  const names = Array.from({ length: servers }, (_, i) => `s${i}`);
  const state = { kind: 'chosen', value: 'x=100' } as const;
  const learned = Array.from({ length: 24 }, (_, i) => ({ server: 0, slot: i + 1, state }));
  return slotTables({ title: '', names, words: PAXOS_WORDS, steps: [{ words: '', learned }] }, [0]);
}

test('a table that is too tall for a slide is laid out wider, up to a limit', () => {
  const scale = ([it]: readonly Figure[]) => Math.min(450 / it!.width, 300 / it!.height);
  const [tall, wide] = [slotFrames(tables(3), 450), slotFrames(tables(3), 450, 300)];
  expect(scale(wide)).toBeGreaterThan(1.2 * scale(tall));
  expect(() => slotFrames(tables(26), 450, 300)).toThrow('624 cells');
});
