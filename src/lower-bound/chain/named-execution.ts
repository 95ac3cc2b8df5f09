import { type Chain, Walk } from './chain.js';
import { length, linksOf, partsOf } from './derivation.js';
import type { NumberedStep } from './excerpt.js';

/** An execution's textbook name: α^i, α_j^i or β_j^i. `name.ts` says what each one means. */
export interface TextbookName {
  readonly letter: 'α' | 'β';
  readonly i: number | 'n';
  readonly j: number;
}

const LETTER = /^\\?(?:(α|alpha|a)|β|beta|b)(?=[_^])/;
const SCRIPTS = /^(?:_(\d{1,4}))?\^(\d{1,4}|n)$|^\^(\d{1,4})_(\d{1,4})$/;

/** Reads a name such as `α_1^2`, `alpha_1^2`, `a_1^2`, `\alpha^{2}_{1}` or `α₁²`. */
export function parseTextbookName(text: string): TextbookName | undefined {
  const plain = text
    .trim()
    .replace(/[₀-₉]+/g, (digits) => `_${digits.normalize('NFKC')}`)
    .replace(/[⁰¹²³⁴-⁹ⁿ]+/g, (digits) => `^${digits.normalize('NFKC')}`)
    .replace(/[{}$]/g, '');
  const letter = LETTER.exec(plain);
  const scripts = letter && SCRIPTS.exec(plain.slice(letter[0].length));
  if (!scripts) return undefined;
  const [i, j = '0'] = [scripts[2] ?? scripts[3], scripts[1] ?? scripts[4]];
  return { letter: letter[1] ? 'α' : 'β', i: i === 'n' ? i : Number(i), j: Number(j) };
}

/** The execution with this name, or undefined if the chain has none. */
export function namedExecution(chain: Chain, name: TextbookName): NumberedStep | undefined {
  const { n } = chain.model;
  const { letter, j } = name;
  // β_0^i is α^(i+1).
  const i = (name.i === 'n' ? n : name.i) + (letter === 'β' && j === 0 ? 1 : 0);
  const wanted = j === 0 ? `α^${i}` : `${letter}_${j}^${i}`;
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
