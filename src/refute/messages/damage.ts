import type { Model } from '../../kernel/model/model.js';
import type { MessageTerm } from './term.js';

/** Maximum number of parts of one container that are damaged, and of levels that are entered. */
const MOST = { parts: 4, depth: 4 };

/**
 * The fixed list of ways to damage a message, each in one place: a number out of range, a wrong
 * type, a missing field or a wrong length. An opaque message has none.
 */
export function damagedForms(message: MessageTerm, model: Model): readonly MessageTerm[] {
  return damaged(message, model, 0);
}

function damaged(term: MessageTerm, model: Model, depth: number): readonly MessageTerm[] {
  const { values = 2, n } = model;
  const isLeaf = term.top.kind === 'leaf';
  const numbers = term.number === undefined ? [0] : [values, -1, n, 1000];
  // At the top level, Python's None is the same as no message.
  const literals = [...numbers, ...(isLeaf ? ['x'] : []), ...(depth > 0 ? [null] : [])];
  const inner = depth === MOST.depth ? [] : placesIn(term);
  return [
    ...[...new Set(literals)].map((it) => term.literal(it)),
    ...resized(term),
    ...inner.flatMap((i) =>
      damaged(term.parts[i]!, model, depth + 1).map((it) => term.withParts(term.parts.with(i, it))),
    ),
  ].filter((it) => it !== undefined);
}

/** The first and last parts. A signer stays, because a damaged one may still name a process. */
function placesIn({ parts, top, signerIndex }: MessageTerm): readonly number[] {
  const most = top.kind === 'record' ? MOST.parts : 2;
  const all = [...parts.keys()].filter((i) => i !== signerIndex);
  return all.length <= most ? all : [...all.slice(0, most - 1), all.at(-1)!];
}

function resized(term: MessageTerm): readonly (MessageTerm | undefined)[] {
  const { parts, top } = term;
  if (top.kind === 'record')
    return placesIn(term).map((i) => term.withParts(parts.toSpliced(i, 1), i));
  if (parts.length === 0) return [];
  const longer = top.kind === 'list' ? [[...parts, parts.at(-1)!]] : [];
  const shorter = parts.length > 1 ? [[], parts.slice(0, -1)] : [[]];
  return [...shorter, ...longer].map((it) => term.withParts(it));
}
