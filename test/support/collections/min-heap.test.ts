import fc from 'fast-check';
import { expect } from 'vitest';
import { MinHeap } from '../../../src/support/collections/min-heap.js';
import { law } from '../../law.js';

const steps = fc.array(fc.option(fc.nat(20), { freq: 3 }), { maxLength: 60, size: 'max' });

law([steps])('a heap always returns its least item, and undefined if it is empty', (steps) => {
  const heap = new MinHeap<number>((a, b) => a < b);
  const items: number[] = [];
  for (const item of [...steps, ...steps.map(() => null)]) {
    if (item === null) expect(heap.pop()).toBe(items.sort((a, b) => a - b).shift());
    else {
      heap.push(item);
      items.push(item);
    }
  }
});
