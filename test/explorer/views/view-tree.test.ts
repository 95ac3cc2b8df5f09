import fc from 'fast-check';
import { describe, expect } from 'vitest';
import { type ViewNode, viewTree } from '../../../src/explorer/views/view-tree.js';
import { compare } from '../../../src/similarity/link/comparison.js';
import { pairs, smallVariant } from '../../arbitraries.js';
import { draws, law, premise } from '../../law.js';
import { isCorrect, nestedView } from '../../oracle/views.js';

describe('the views of a process as trees', () => {
  law([pairs(smallVariant), fc.nat(5)], { numRuns: draws(100) })(
    'are the full-information views of both executions, if there is room for them',
    ({ model, a, b }, seed) => {
      const process = seed % model.n;
      fc.pre(isCorrect(a, process) && isCorrect(b, process));
      const tree = viewTree(compare(model, a, b), process, 5000);
      expect(nested(tree, 'first')).toBe(nestedView(a, process, model.rounds));
      expect(nested(tree, 'second')).toBe(nestedView(b, process, model.rounds));
    },
  );

  law([pairs(smallVariant), fc.nat(5), fc.integer({ min: 1, max: 40 })], { numRuns: draws(100) })(
    'stay within the leaf limit, and show any difference that is not collapsed',
    ({ model, a, b }, seed, room) => {
      const process = seed % model.n;
      fc.pre(isCorrect(a, process) && isCorrect(b, process));
      const tree = viewTree(compare(model, a, b), process, room);
      expect(leaves(tree).length).toBeLessThanOrEqual(room);
      const isDifferent =
        nestedView(a, process, model.rounds) !== nestedView(b, process, model.rounds);
      expect(tree.differs).toBe(isDifferent);
      if (premise(isDifferent))
        expect(leaves(tree).some((leaf) => leaf.differs || leaf.side !== 'both')).toBe(true);
    },
  );
});

/** One side of a tree in the notation of the oracle. */
function nested({ process, inputs, parts }: ViewNode, side: 'first' | 'second'): string {
  if (inputs !== undefined) return `(p${process} ${inputs[side === 'first' ? 0 : 1]})`;
  const [own, ...others] = parts.filter((it) => it.side === 'both' || it.side === side);
  const heard = others.map((it) => `p${it.process} ${nested(it, side)}`);
  return `(${nested(own!, side)} [${heard.join(' ')}])`;
}

function leaves(node: ViewNode): readonly ViewNode[] {
  return node.parts.length === 0 ? [node] : node.parts.flatMap(leaves);
}
