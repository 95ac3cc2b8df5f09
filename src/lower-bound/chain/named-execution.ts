import { type Chain, Walk } from './chain.js';
import { length, linksOf, partsOf } from './derivation.js';
import type { NumberedStep } from './excerpt.js';
import { formatTextbookName, type TextbookName } from './textbook-name.js';

/** The execution with this name, or undefined if the chain has none. */
export function namedExecution(chain: Chain, name: TextbookName): NumberedStep | undefined {
  const { n } = chain.model;
  const { letter, j } = name;
  // β_0^i is α^(i+1).
  const i = (name.i === 'n' ? n : name.i) + (letter === 'β' && j === 0 ? 1 : 0);
  const wanted = formatTextbookName(name, n);
  const turns = partsOf(chain.derivation);
  let index = i === n ? length(chain.derivation) : 0n;
  for (let turn = 0; i < n && turn < Math.min(i, turns.length); turn++)
    index += linksOf(turns, turn);
  // Only the turns of one-round chains have names with j, and those have fewer than 2n links.
  const walk = new Walk(chain, index);
  for (let left = 2 * n; left > 0; left--, index++) {
    const called = walk.name === 'α^n' ? `α^${n}` : walk.name;
    if (called === wanted) return { ...walk.current, index, name: wanted, witness: undefined };
    if (walk.next() === undefined) break;
  }
  return undefined;
}
