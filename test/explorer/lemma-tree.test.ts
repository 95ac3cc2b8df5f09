import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ChainPart } from '../../src/explorer/chain-part.js';
import { outlineTitle, treeLines } from '../../src/explorer/lemma-tree.js';
import { Walk } from '../../src/lower-bound/chain/chain.js';
import { children, type Derivation, length } from '../../src/lower-bound/chain/derivation.js';
import { textbook } from '../../src/lower-bound/chain/textbook.js';
import { law } from '../law.js';

const NOTHING = { opened: new Set<string>(), closed: new Set<string>(), full: new Set<string>() };
const chain = textbook({ n: 5, f: 3, rounds: 3 });
const outline = new ChainPart(chain.derivation);

describe('the tree of lemmas that make up a chain', () => {
  law([fc.bigInt({ min: 1n, max: length(chain.derivation) })])(
    'is expanded along the path to the current link, and nowhere else',
    (link) => {
      const lines = treeLines(outline, link, NOTHING).filter((line) => line.kind === 'part');
      const way = lines.filter((line) => line.current !== undefined);
      expect(way.at(-1)).toMatchObject({ current: 'here', first: link, length: 1n });
      expect(way.map((line) => line.level)).toEqual(way.map((_, i) => i + 1));
      expect(lines.filter((line) => line.expanded && line.current === undefined)).toEqual([]);
    },
  );

  law([fc.bigInt({ min: 1n, max: length(chain.derivation) })])(
    'gives each part the same first link number as a walk along the chain',
    (link) => {
      for (const line of treeLines(outline, link, NOTHING)) {
        if (line.kind !== 'part' || line.level === 1) continue;
        const walk = new Walk(chain, line.first);
        expect(titlesOn(chain.derivation, line.first)).toContain(line.title);
        expect(walk.current.witness).toBeDefined();
      }
    },
  );

  test('expands and collapses parts on request, and can list all parts of a long lemma', () => {
    const lines = (more: object) => treeLines(outline, 1n, { ...NOTHING, ...more });
    expect(lines({ closed: new Set(['']) })).toHaveLength(1);
    expect(lines({ opened: new Set(['4']) }).length).toBe(
      treeLines(outline, 1n, NOTHING).length + 3,
    );
    const wide = new ChainPart(textbook({ n: 12, f: 1, rounds: 1 }).derivation);
    const few = treeLines(wide, 1n, NOTHING);
    expect(few.find((line) => line.kind === 'more' && line.level === 2)).toMatchObject({
      count: 9,
      position: 3,
    });
    expect(
      treeLines(wide, 1n, { ...NOTHING, full: new Set(['']) }).filter((line) => line.level === 2),
    ).toHaveLength(12);
  });

  test('hides the middle of a very deep path and says how many levels are hidden', () => {
    const deep = new ChainPart(textbook({ n: 100, f: 98, rounds: 98 }).derivation);
    const link = 10n ** 180n;
    const lines = treeLines(deep, link, NOTHING);
    const hidden = lines.find((line) => line.kind === 'levels');
    const all = treeLines(deep, link, { ...NOTHING, full: new Set(['levels']) });
    expect(lines.length).toBeLessThan(100);
    expect(hidden?.kind === 'levels' && hidden.count).toBe(
      Math.max(...all.map((line) => line.level)) - 10,
    );
  });
});

/** The titles of the parts around a link, found by going down. */
function titlesOn(derivation: Derivation, link: bigint): string[] {
  let left = link;
  for (const part of children(derivation)) {
    if (left <= length(part)) return [outlineTitle(derivation), ...titlesOn(part, left)];
    left -= length(part);
  }
  return [outlineTitle(derivation)];
}
