import { expect, test } from 'vitest';
import { downloadName } from '../../src/explorer/download-name.js';
import { embeddedChain } from '../../src/explorer/embedded-chain.js';
import { generated, stopsOf } from './tour/subjects.js';

const subject = generated({ n: 4, f: 2, rounds: 2 });
const tour = stopsOf(subject);
const { whole } = embeddedChain(subject);

test('each stop of the tour gives its download a name of its own', () => {
  const names = tour.map(({ level }, stop) => downloadName({ level, stop }, tour));
  expect(names).toContain('stop-lose-1');
  expect(new Set(names).size).toBe(tour.length);
});

test('off the tour, a download is named after its links and its view', () => {
  expect(downloadName({ level: whole }, tour)).toBe(`links-1-to-${whole.to}`);
  expect(downloadName({ level: whole.link(7n) }, tour, 'motion')).toBe('link-7-motion');
});
