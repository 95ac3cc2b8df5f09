import { expect, test } from 'vitest';
import { lines } from '../../../src/draw/model/label.js';

test.each([String.raw`$\hat{C}_{i+1}$`, 'α_{n-1}^i', '$f(n)$', "$漢字{x}'s'$"])(
  'a label without spaces is never wrapped within %s',
  (formula) => {
    const label = `执行：${formula}，进程无法区分`;
    for (let width = 1; width < 10; width++) {
      const wrapped = lines(label, width, 1);
      expect(wrapped.length).toBeGreaterThan(1);
      expect(wrapped.join('')).toBe(label);
      expect(wrapped.join('\n')).toContain(formula);
    }
  },
);
