import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { formatExecution, type Notation, parseExecution } from './notation.js';

/*
 * The textbook's names for executions. α^i is the failure-free execution in which the first i
 * inputs are 1. With one round, α_j^i is α^i without the messages of p_i to the j highest-numbered
 * other processes, and β_j^i is the same with input 1 for p_i. So α_0^i is α^i, and β_0^i is
 * α^(i+1).
 */

export interface TextbookName {
  readonly letter: 'α' | 'β';
  readonly i: number | 'n';
  readonly j: number;
}

/** The part of a model that decides which names exist. */
export type NamedModel = Pick<Model, 'n' | 'rounds' | 'failures'>;

const LETTER = /^\\?(?:(α|alpha|a)|β|beta|b)(?=[_^])/;
const SCRIPTS = /^(?:_(\d{1,4}))?\^(\d{1,4}|n)$|^\^(\d{1,4})_(\d{1,4})$/;

/**
 * Reads a name such as `α_1^2`, `alpha_1^2`, `a_1^2`, `\alpha^{2}_{1}` or `α₁²`.
 * @param n the number of processes, with which an index may also be `{n-1}`
 */
export function parseTextbookName(text: string, n?: number): TextbookName | undefined {
  const plain = plainName(n === undefined ? text : text.replace(/\{n ?[-−] ?1\}/g, `${n - 1}`));
  const letter = LETTER.exec(plain);
  const scripts = letter && SCRIPTS.exec(plain.slice(letter[0].length));
  if (!scripts) return undefined;
  const [i, j = '0'] = [scripts[2] ?? scripts[3], scripts[1] ?? scripts[4]];
  return { letter: letter[1] ? 'α' : 'β', i: i === 'n' ? i : Number(i), j: Number(j) };
}

function plainName(text: string): string {
  return text
    .trim()
    .replace(/[₀-₉ⱼ]+/g, (digits) => `_${digits.normalize('NFKC')}`)
    .replace(/[⁰¹²³⁴-⁹ⁿ]+/g, (digits) => `^${digits.normalize('NFKC')}`)
    .replace(/[{}$]/g, '');
}

/**
 * The names in a family such as `alpha_j^1`, in the order of the chain. Any other text stands for
 * itself.
 */
export function familyMembers(text: string, n: number): readonly string[] {
  const member = (j: number): string => plainName(text).replace('_j', `_${j}`);
  const first = plainName(text).includes('_j') && parseTextbookName(member(0));
  if (!first) return [text];
  return Array.from({ length: n }, (_, j) => member(first.letter === 'α' ? j : n - 1 - j));
}

/** The standard spelling of a name, which has no subscript 0. */
export function formatTextbookName({ letter, i, j }: TextbookName, n: number): string {
  const ones = i === 'n' ? n : i;
  return j === 0 ? `α^${ones + Number(letter === 'β')}` : `${letter}_${j}^${ones}`;
}

function hasSubscripts({ rounds, failures }: NamedModel): boolean {
  return rounds === 1 && failures !== 'message-loss';
}

/** The execution with this name, or undefined if the model does not define the name. */
export function executionNamed(name: TextbookName, model: NamedModel): Execution | undefined {
  const { n } = model;
  const [i, j] = [name.i === 'n' ? n : name.i, name.j];
  const ones = i + Number(name.letter === 'β');
  if (ones > n || (j > 0 && (i === n || j >= n || !hasSubscripts(model)))) return undefined;
  const inputs = Array.from({ length: n }, (_, p) => Number(p < ones));
  const reaches = [...inputs.keys()].filter((p) => p !== i).slice(0, n - 1 - j);
  return { inputs, crashes: j === 0 ? [] : [{ process: i, round: 1, reaches }] };
}

/** The name of an execution, if it has one. */
export function textbookNameOf(execution: Execution, model: NamedModel): string | undefined {
  const [crash] = execution.crashes;
  const name: TextbookName = crash
    ? {
        letter: execution.inputs[crash.process] === 0 ? 'α' : 'β',
        i: crash.process,
        j: model.n - 1 - crash.reaches.length,
      }
    : { letter: 'α', i: execution.inputs.filter((input) => input === 1).length, j: 0 };
  const named = executionNamed(name, model);
  const isSame = named && formatExecution(named) === formatExecution(execution);
  return isSame ? formatTextbookName(name, model.n) : undefined;
}

/** Advice on the names that a model defines. */
export function namesHint(model: NamedModel): string {
  const { n } = model;
  return hasSubscripts(model)
    ? `use α^0 to α^${n}, or α_j^i or β_j^i with i and j up to ${n - 1}`
    : `use α^0 to α^${n}; α_j^i and β_j^i need one round and a process that may crash`;
}

/** Like `parseExecution`, but also reads a name that the model defines. */
export function parseExecutionOrName(
  text: string,
  offset: number,
  model: NamedModel,
  first: number,
): Notation {
  const name = /^\d/.test(text) ? undefined : parseTextbookName(text, model.n);
  const execution = name && executionNamed(name, model);
  return execution
    ? { kind: 'parsed', execution, columnOf: () => offset + 1 }
    : parseExecution(text, offset, model.n, first);
}
