import { expect, test } from 'vitest';
import type { Figure } from '../../../../../src/draw/layout/figure.js';
import { slotFrames } from '../../../../../src/topics/replication/report/figures/slot-figure.js';
import { PAXOS_WORDS, slotTables } from '../../../../../src/topics/replication/report/slot-grid.js';

function tables(servers: number) {
  const names = Array.from({ length: servers }, (_, i) => `s${i}`);
  const state = { kind: 'chosen', value: 'x=100' } as const;
  const learned = Array.from({ length: 24 }, (_, i) => ({ server: 0, slot: i + 1, state }));
  return slotTables({ title: '', names, words: PAXOS_WORDS, steps: [{ words: '', learned }] }, [0]);
}

test('a table that is too tall for a slide is laid out wider, up to a limit', () => {
  const scale = ([it]: readonly Figure[]) => Math.min(450 / it!.width, 300 / it!.height);
  const [tall, wide] = [slotFrames(tables(3), 450, Infinity), slotFrames(tables(3), 450, 300)];
  expect(scale(wide)).toBeGreaterThan(1.2 * scale(tall));
  expect(() => slotFrames(tables(26), 450, 300)).toThrow('624 cells');
});
