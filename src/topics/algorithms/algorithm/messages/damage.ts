import type { Model } from '../../../../kernel/model/model.js';
import type { MessageTerm } from './term.js';

/**
 * The fixed list of ways to damage the top level of a term (a message or a part of one, see
 * `term.ts`), so that a Byzantine process can send it malformed: a number out of range, a wrong
 * type, a missing field or a wrong length.
 * @param depth 0 for a whole message
 */
export function damageTo(term: MessageTerm, model: Model, depth: number): readonly MessageTerm[] {
  const { values = 2, n } = model;
  const isLeaf = term.top.kind === 'leaf';
  const numbers = term.number === undefined ? [0] : [values, -1, n, 1000];
  // At the top level, Python's None is the same as no message.
  const literals = [...numbers, ...(isLeaf ? ['x'] : []), ...(depth > 0 ? [null] : [])];
  return [...[...new Set(literals)].flatMap((it) => term.literal(it) ?? []), ...resized(term)];
}

/**
 * A signature keeps its signer, because without one it would escape the rule that a correct
 * process's signature can only be copied.
 */
function resized(term: MessageTerm): readonly MessageTerm[] {
  const { parts, top, signerIndex } = term;
  if (top.kind === 'record')
    return parts.flatMap((_, i) =>
      i === signerIndex ? [] : term.withParts(parts.toSpliced(i, 1), i),
    );
  if (parts.length === 0) return [];
  const longer = top.kind === 'list' ? [[...parts, parts.at(-1)!]] : [];
  const shorter = parts.length > 1 ? [[], parts.slice(0, -1)] : [[]];
  return [...shorter, ...longer].map((it) => term.withParts(it));
}
