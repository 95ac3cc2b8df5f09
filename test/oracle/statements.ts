import type { Crash, Execution, Omission } from '../../src/kernel/model/execution.js';
import { connectionIn } from './graph.js';
import { isCorrect, Names, viewsOf } from './views.js';

/*
 * Whether definitions and statements are a finished proof, by trying every assignment and comparing
 * full views. It reads one strict spelling: each line is a statement, every index is in braces,
 * signs have spaces around them, and a clause is `for a ≤ i ≤ b` or `for i = b, b-1, …, a`. An =
 * never defines a name here. The model has crashes, or else so many lost messages that all its
 * executions are connected.
 */

export interface Setting {
  readonly n: number;
  readonly f: number;
  readonly rounds: number;
  readonly first: number;
  readonly failures?: string;
  /** No variable needs a larger value. */
  readonly largest: number;
}

export const INDEX = /(?<=[{,])[\w+-]+(?=[,}])/g;

type Values = Readonly<Record<string, number>>;

interface Definition {
  readonly head: string;
  readonly body: string;
}

interface Statement {
  readonly terms: string[];
  readonly signs: string[];
  readonly clauses: string[];
}

export type Judgement = 'proof' | 'true' | 'false' | 'ill-formed';

export function judged(setting: Setting, lines: readonly string[]): Judgement {
  const file = read(lines);
  if (file === undefined) return 'ill-formed';
  const { key, isLink } = comparison(setting);
  const all = file.statements.map((it) => instancesOf(it, file.definitions, setting));
  const executions = all.flat().flatMap((it) => it.executions);
  if (all.some((it) => it.length === 0) || !executions.every((it) => isValid(it, setting)))
    return 'ill-formed';
  const steps = file.statements.flatMap(({ signs, terms }, k) =>
    signs.map((sign, i) => {
      const pairs = all[k]!.flatMap(({ values, executions: own }) =>
        sign === '~ … ~'
          ? familyPairs(
              opposite(terms[i + 1]!, terms[i]!),
              opposite(terms[i]!, terms[i + 1]!),
              values,
              file.definitions,
              setting,
            )
          : [[own[i], own[i + 1]]],
      );
      const holds = ([a, b]: Pair) => a && b && (sign === '=' ? key(a) === key(b) : isLink(a, b));
      const isStated = pairs.every(holds);
      const isGap = () =>
        !'=~'.includes(sign) &&
        all[k]!.every(({ executions: own }) => areConnected(own[i]!, own[i + 1]!, setting));
      return { pairs, isStated, isTrue: isStated || isGap() };
    }),
  );
  if (steps.some(({ isTrue }) => !isTrue)) return 'false';
  const [zeros, ones] = [0, 1].map((v) => key({ inputs: Array(setting.n).fill(v), crashes: [] }));
  const stated = steps.flatMap((it) => (it.isStated ? it.pairs : []));
  const edges = stated.map((pair) => pair.map((it) => key(it!)));
  return reachedFrom(zeros!, edges).has(ones!) ? 'proof' : 'true';
}

const connections = new WeakMap<Setting, ReturnType<typeof connectionIn>>();

function areConnected(a: Execution, b: Execution, setting: Setting): boolean {
  const { n, f, rounds, failures } = setting;
  if (failures === 'message-loss') return true;
  if (!connections.has(setting)) connections.set(setting, connectionIn({ n, f, rounds }));
  return connections.get(setting)!(a, b);
}

type Pair = readonly (Execution | undefined)[];

/** The neighbours among the members from one name to another, or a pair of nothing. */
function familyPairs(
  from: string,
  to: string,
  values: Values,
  definitions: readonly Definition[],
  setting: Setting,
): readonly Pair[] {
  const [one, other] = [from, to].map((it): string[] => it.match(INDEX) ?? []);
  const differing = one!.flatMap((index, i) => (isSameSum(index, other![i] ?? '') ? [] : i));
  const isFamily = /^[^01 ]\S*$/.test(from) && from.replace(INDEX, '') === to.replace(INDEX, '');
  if (!isFamily || differing.length > 1) return [[]];
  const [place = 0] = differing;
  const ends = [one!, other!].map((it) => sum(it[place]!, values));
  const members = between(Math.min(...ends), Math.max(...ends)).map((index) => {
    let count = 0;
    const name = from.replace(INDEX, (old) => (count++ === place ? `${index}` : old));
    return build(name, values, definitions, setting);
  });
  const valid = members.map((it) => (it && isValid(it, setting) ? it : undefined));
  return valid.slice(1).map((it, i) => [valid[i], it]);
}

/** α^i is α_0^i opposite α_j^i, and α^{i+1} is β_0^i opposite β_j^i. */
function opposite(member: string, name: string): string {
  const [, letter, i] = /^([αβ])_\{.*\}\^\{(\S*)\}$/.exec(member) ?? [];
  const [, own] = /^α\^\{(\S*)\}$/.exec(name) ?? [];
  const isEnd = i && own && isSameSum(own, letter === 'α' ? i : `${i}+1`);
  return isEnd ? `${letter}_{0}^{${i}}` : name;
}

function isSameSum(one: string, other: string): boolean {
  const values = Object.fromEntries([...'fijklmnqrvxy'].map((it, i) => [it, 10 ** (i + 2)]));
  return sum(one, values) === sum(other, values);
}

function reachedFrom(start: string, edges: readonly (readonly string[])[]): ReadonlySet<string> {
  const reached = new Set([start]);
  for (let size = 0; size < reached.size; ) {
    size = reached.size;
    for (const [a, b] of edges) if (reached.has(a!) || reached.has(b!)) reached.add(a!).add(b!);
  }
  return reached;
}

/** Undefined if a name is unknown or defined twice, or if a definition has a free variable. */
function read(lines: readonly string[]) {
  const definitions: Definition[] = [];
  const statements: Statement[] = [];
  const isDefined = (term: string) => definitions.some((it) => it.head[0] === term[0]);
  const isKnown = (term: string) => /^[01αβ]/.test(term) || isDefined(term);
  for (const line of lines) {
    const [head, body] = line.split(' := ') as [string, string?];
    if (body !== undefined) {
      const isClosed = variablesIn(body).every((it) => variablesIn(head).includes(it));
      if (!isClosed || !isKnown(body) || isDefined(head)) return undefined;
      definitions.push({ head, body });
      continue;
    }
    const [chain, ...clauses] = line.split(' for ');
    const parts = chain!.split(/ (~ … ~|[~≈=]) /);
    const [terms, signs] = [0, 1].map((odd) => parts.filter((_, i) => i % 2 === odd));
    statements.push({ terms: terms!, signs: signs!, clauses: clauses.map(asBounds) });
  }
  return statements.every((it) => it.terms.every(isKnown))
    ? { definitions, statements }
    : undefined;
}

function asBounds(clause: string): string {
  return clause.replace(/(\w) = (\S+), \S+, …, (\S+)/, '$3 ≤ $1 ≤ $2');
}

function variablesIn(text: string): readonly string[] {
  return [...new Set(text.match(/[a-z]/g))].filter((it) => !'pnfr'.includes(it));
}

function sum(index: string, values: Values): number {
  let total = 0;
  for (const [, sign, term] of index.matchAll(/([+-]?)(\w+)/g))
    total += (sign === '-' ? -1 : 1) * (values[term!] ?? Number(term));
  return total;
}

function indicesIn(text: string, values: Values): number[] {
  return (text.match(INDEX) ?? []).map((it) => sum(it, values));
}

/** Empty if the statement is an error. */
function instancesOf(
  { terms, clauses }: Statement,
  definitions: readonly Definition[],
  setting: Setting,
): readonly { values: Values; executions: Execution[] }[] {
  const { n, f, rounds } = setting;
  const variables = variablesIn(terms.join());
  if (!variablesIn(clauses.join()).every((it) => variables.includes(it))) return [];
  let all: Values[] = [{ n, f, r: rounds }];
  for (const variable of variables)
    all = all.flatMap((values) =>
      Array.from({ length: setting.largest + 1 }, (_, v) => ({ ...values, [variable]: v })),
    );
  const subjects = clauses.map((it) => it.split(' ')[2]!);
  for (const clause of clauses)
    all = all.filter((values) => {
      const [low, value, high] = clause.split(' ≤ ').map((it) => sum(it, values));
      return low! <= value! && value! <= high!;
    });
  const instances = all.map((values) => ({
    values,
    executions: terms.map((term) => build(term, values, definitions, setting)!),
  }));
  const existing = instances.filter((it) => it.executions.every(Boolean));
  const isBounded = variables.every((it) => subjects.includes(it));
  return isBounded && existing.length < instances.length ? [] : existing;
}

/** Undefined if the execution does not exist. */
function build(
  term: string,
  values: Values,
  definitions: readonly Definition[],
  setting: Setting,
): Execution | undefined {
  const [start, ...failures] = term.split(/ (?=p)/);
  let execution = startOf(start!, values, definitions, setting);
  for (const failure of failures) execution &&= withFailure(execution, failure, values, setting);
  return execution;
}

function startOf(
  text: string,
  values: Values,
  definitions: readonly Definition[],
  setting: Setting,
): Execution | undefined {
  const indices = indicesIn(text, values);
  if (/^[01]/.test(text)) {
    if (indices.some((it) => it < 0)) return undefined;
    const inputs = text.split(' ').flatMap((run, i) => Array(indices[i]).fill(Number(run[0])));
    return { inputs, crashes: [] };
  }
  const definition = definitions.find((it) => it.head[0] === text[0]);
  if (definition) {
    const own = variablesIn(definition.head).map((it, i) => [it, indices[i]]);
    return build(definition.body, { ...values, ...Object.fromEntries(own) }, definitions, setting);
  }
  const { n } = setting;
  const [i, j = 0] = indices.toReversed() as [number, number?];
  const ones = i + Number(text[0] === 'β');
  if (i < 0 || ones > n || j < 0 || j >= n || (j > 0 && i >= n)) return undefined;
  const reaches = between(0, n - 1).filter((q) => q !== i);
  return {
    inputs: between(0, n - 1).map((p) => Number(p < ones)),
    crashes: j === 0 ? [] : [{ process: i, round: 1, reaches: reaches.slice(0, -j) }],
  };
}

/** Reads `p@k`, `p@k:a..b`, `p/k` or `p/k..l`. */
function withFailure(
  execution: Execution,
  text: string,
  values: Values,
  { n, rounds, first }: Setting,
): Execution | undefined {
  const [number, round, ...rest] = indicesIn(text, values) as [number, number, ...number[]];
  const process = number - first;
  const others = between(0, n - 1).filter((q) => q !== process);
  if (others.length === n) return undefined;
  if (text.includes('/')) {
    const last = rest[0] ?? round;
    if (round < 1 || last > rounds || round > last + 1) return undefined;
    const lost = between(round, last).map(
      (it): Omission => ({ process, round: it, kind: 'network', peers: others }),
    );
    return { ...execution, omissions: [...(execution.omissions ?? []), ...lost] };
  }
  const [low = 0, high = -1] = rest.map((it) => it - first);
  if (round < 1 || round > rounds || low < 0 || high >= n || low > high + 1) return undefined;
  if (!isCorrect(execution, process)) return undefined;
  const reaches = others.filter((q) => low <= q && q <= high);
  return { ...execution, crashes: [...execution.crashes, { process, round, reaches }] };
}

function between(from: number, to: number): number[] {
  return Array.from({ length: to - from + 1 }, (_, i) => from + i);
}

function isValid({ inputs, crashes }: Execution, { n, f }: Setting): boolean {
  return inputs.length === n && crashes.length <= f;
}

function comparison({ n, rounds }: Setting) {
  const names = new Names();
  const known = new Map<string, readonly (number | undefined)[]>();
  const crashKey = ({ process, round, reaches }: Crash): string =>
    reaches.length === n - 1 && round < rounds
      ? `${process}@${round + 1}:`
      : `${process}@${round}:${reaches}`;
  const key = ({ inputs, crashes, omissions = [] }: Execution): string => {
    const lost = new Set(omissions.map((it) => `${it.process}/${it.round}`));
    return [inputs.join(''), ...[...crashes.map(crashKey), ...lost].sort()].join(' ');
  };
  const lastViews = (execution: Execution) => {
    const id = key(execution);
    if (!known.has(id)) known.set(id, viewsOf(execution, rounds, names)[rounds]!);
    return known.get(id)!;
  };
  const isLink = (a: Execution, b: Execution): boolean => {
    const [one, other] = [lastViews(a), lastViews(b)];
    return one.some((view, p) => isCorrect(a, p) && isCorrect(b, p) && view === other[p]);
  };
  return { key, isLink };
}
