import { expect, test } from 'vitest';
import type { Figure } from '../../../src/draw/layout/figure.js';
import { FigureTooLarge } from '../../../src/draw/layout/figure-too-large.js';
import { text } from '../../../src/draw/layout/items.js';
import { beamer } from '../../../src/draw/render/beamer.js';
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

test('an article leaves out what a growing picture no longer has at its end', () => {
  const series = [figure('early', 1), { ...figure('late', 1), buildsOnPrevious: true }];
  const layers = beamer('Log', () => series).split('\\only<');
  expect(layers.find((layer) => layer.includes('early'))).toContain('|article:0>');
  expect(layers.find((layer) => layer.includes('late'))).not.toContain('article:0');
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
