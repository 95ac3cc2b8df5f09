import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { Names } from '../../support/text/names.js';
import { INDEX } from './index-expression.js';
import { SUBSCRIPTS, SUPERSCRIPTS } from './math-alphabets.js';
import { others, truncatedNotation } from './notation.js';

/*
 * The textbook's names for executions. α^i is the failure-free execution in which the first i
 * inputs are 1. In α_j^i, p_i crashes in round 1 and misses the j highest-numbered other processes,
 * and β_j^i is the same with input 1 for p_i. So α_0^i is α^i, and β_0^i is α^(i+1). Under
 * message loss, the network loses those messages instead.
 *
 * Whatever reads a name uses `textbookExecution`, and `textbookNameOf` is its inverse.
 */

/** A name with the values of its indices, or with their text, as in α_{n-1}^i. */
interface TextbookName<Index> {
  readonly letter: 'α' | 'β';
  readonly i: Index;
  readonly j: Index | undefined;
}

/** The part of a model that decides which names exist. */
type NamedModel = Pick<Model, 'n' | 'rounds' | 'failures'>;

const [LOWERED, RAISED] = [SUBSCRIPTS, SUPERSCRIPTS].map((it) => new RegExp(`[${it}]+`, 'g'));

const NAME = new RegExp(
  String.raw`^\\?(?:(α|alpha|a)|β|beta|b)(?:_(${INDEX}))?\^(${INDEX})(?:_(${INDEX}))?$`,
);

/** Rules out most other texts quickly, because normalising them takes long. */
const NAME_START = /^[\s{}$\\]*(?:[ab]|[^\0-\x7f])/;

/** No name is longer, even with the spaces that take the place of markup. */
const MAX_LENGTH = 200;

/** Reads a name such as `α_1^2`, `alpha_1^2`, `a_1^2`, `\alpha^{i+1}_{n-1}` or `α₁²`. */
export function parseTextbookName(text: string): TextbookName<string> | undefined {
  if (!NAME_START.test(text) || text.trim().length > MAX_LENGTH) return undefined;
  const [, alpha, before, i, after] = NAME.exec(plainName(text)) ?? [];
  if (i === undefined || (before && after)) return undefined;
  return { letter: alpha ? 'α' : 'β', i, j: before ?? after };
}

function plainName(text: string): string {
  return text
    .trim()
    .replace(LOWERED!, '_$&')
    .replace(RAISED!, '^$&')
    .normalize('NFKC')
    .replace(/[−–]/g, '-')
    .replace(/\s*([-+_^{}])\s*/g, '$1')
    .replace(/(?<=[_^])\(([^()]*)\)/g, '$1')
    .replace(/[{}$]/g, '');
}

export function hasTextbookExecution(
  { letter, i, j = 0 }: TextbookName<number>,
  { n, rounds }: NamedModel,
): boolean {
  const canMiss = j > 0 && j < n && i < n && rounds !== 0;
  return i >= 0 && i + Number(letter === 'β') <= n && (j === 0 || canMiss);
}

export function textbookExecution(
  { letter, i, j = 0 }: TextbookName<number>,
  { n, failures }: NamedModel,
): Execution {
  const inputs = new Array<number>(n).fill(0).fill(1, 0, i + Number(letter === 'β'));
  if (j === 0) return { inputs, crashes: [] };
  const receivers = inputs.slice(1).map((_, q) => (q < i ? q : q + 1));
  return failures === 'message-loss'
    ? {
        inputs,
        crashes: [],
        omissions: [{ process: i, round: 1, kind: 'network', peers: receivers.slice(-j) }],
      }
    : { inputs, crashes: [{ process: i, round: 1, reaches: receivers.slice(0, -j) }] };
}

/** The standard name of a valid execution, if it has one. It has no subscript 0. */
export function textbookNameOf({ inputs, crashes, omissions = [] }: Execution): string | undefined {
  if (crashes.length + omissions.length > 1 || omissions.some((it) => it.kind !== 'network'))
    return undefined;
  const ones = inputs.lastIndexOf(1) + 1;
  if (inputs.some((input, p) => input !== Number(p < ones))) return undefined;
  const failure = crashes[0] ?? omissions[0];
  if (failure === undefined) return `α^${ones}`;
  const { process: i, round } = failure;
  const reaches = 'reaches' in failure ? failure.reaches : others(failure.peers, i, inputs.length);
  const [letter, j] = ['αβ'[ones - i], inputs.length - 1 - reaches.length];
  const reachesLowest = reaches.every((q) => q - Number(q > i) < reaches.length);
  return letter && round === 1 && j > 0 && reachesLowest ? `${letter}_${j}^${i}` : undefined;
}

/** What a title calls an execution. */
export function nameOrNotation(execution: Execution, names: Names): string {
  return textbookNameOf(execution) ?? truncatedNotation(execution, names);
}

/** Says which of the textbook's names exist, in the numbers of one model. */
export function namesHint({ n, rounds }: NamedModel): string {
  return rounds !== 0
    ? `use α^0 to α^${n}, or α_j^i or β_j^i with i and j up to ${n - 1}`
    : `use α^0 to α^${n}; α_j^i and β_j^i need at least one round`;
}
