import fc from 'fast-check';
import { expect } from 'vitest';
import { emptySet, has, insert, lowest, remove } from '../../../src/kernel/model/process-set.js';
import { law } from '../../law.js';

const N = 70;
const someChange = fc.record({ isInsert: fc.boolean(), p: fc.nat(N - 1) });

law([fc.array(someChange, { maxLength: 100 })])(
  'a process set matches a built-in Set after the same insertions and removals',
  (changes) => {
    const [set, oracle] = [emptySet(N), new Set<number>()];
    for (const { isInsert, p } of changes) {
      if (isInsert) expect(insert(set, p)).toBe(!oracle.has(p));
      else remove(set, p);
      if (isInsert) oracle.add(p);
      else oracle.delete(p);
    }
    const members = Array.from({ length: N }, (_, p) => p).filter((p) => has(set, p));
    expect(members).toEqual([...oracle].sort((a, b) => a - b));
    const w = set.findIndex((word) => word !== 0);
    if (w >= 0) expect(lowest(set[w]!, w)).toBe(members[0]);
  },
);
