import fc from 'fast-check';
import { expect } from 'vitest';
import { UnionFind } from '../../../src/support/collections/union-find.js';
import { law } from '../../law.js';

const MAX = 12;
const unions = fc.array(fc.tuple(fc.nat(MAX - 1), fc.nat(MAX - 1)), { maxLength: 20 });

law([unions])('two elements are in the same set exactly if unions connect them', (unions) => {
  const [sets, plain] = [new UnionFind(MAX), Array.from({ length: MAX }, (_, i) => i)];
  for (const [a, b] of unions) {
    sets.union(a, b);
    const [kept, gone] = [plain[a], plain[b]];
    for (const [i, name] of plain.entries()) if (name === gone) plain[i] = kept!;
  }
  expect(sets.sets).toBe(new Set(plain).size);
  for (let a = 0; a < MAX; a++)
    for (let b = 0; b < a; b++) expect(sets.find(a) === sets.find(b)).toBe(plain[a] === plain[b]);
});
