import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { PackedExecution } from '../../kernel/model/packed-execution.js';
import { faultyIn } from '../../model/failures/omissions.js';
import { type Definitions, indicesOf, isTextbookName } from '../../model/notation/definitions.js';
import {
  IndexSum,
  type IndexValues,
  modelValues,
  variablesOf,
} from '../../model/notation/index-expression.js';
import { executionOf } from '../../model/notation/instantiate.js';
import { briefExecution, formatExecution } from '../../model/notation/notation.js';
import {
  type ExecutionPattern,
  formatName,
  formatPattern,
  type NamePattern,
} from '../../model/notation/pattern.js';
import { executionKey, isSame } from '../../model/notation/same-execution.js';
import { LinkTest } from '../../similarity/link/link-test.js';
import { once } from '../../support/collections/lazy.js';
import { variablesText } from '../../support/input/diagnostic.js';
import { LimitReached } from '../../support/work.js';
import type { FileInstances } from './file-instances.js';
import type { InstanceList } from './instances.js';
import { type IndexedName, missingStatement } from './missing-statement.js';
import { NeighbourIndex } from './neighbours.js';
import type { StatedGraph } from './stated-graph.js';
import { placeOf } from './statement.js';
import { skippedValueIn, whySkipped } from './values.js';

/*
 * Says where a file's links break off. The missing link starts at the farthest execution that they
 * reach, and leads by one change to another execution that the file names. A path with the fewest
 * unstated links would be of no use, because it takes shortcuts that the author never meant.
 */

interface NamedExecution {
  readonly execution: Execution;
  /** Its shortest names. A range that skips a process gives two members the same execution. */
  readonly names: string[];
  readonly members: IndexedName[];
}

/** Where a file's links break off. */
export interface BreakOff {
  /** Names the missing link, in a sentence without its full stop. */
  readonly text: string;
  /** Returns a true statement with variables that gives this link and others, if one is found. */
  readonly statement?: () => string | undefined;
}

const MAX_NAMES = 8;
const MAX_MEMBERS = 3;

type LinkEnds = readonly [Execution, Execution];

/** A search for the missing link among the members of some families. */
interface LinkSearch {
  readonly named: ReadonlyMap<string, NamedExecution>;
  /** The members that the links do not reach. */
  readonly index: NeighbourIndex;
  readonly ends: LinkEnds | undefined;
}

/** The maximum number of inputs and receivers in the members of families that are considered. */
const MAX_MEMBER_SIZE = 5_000_000;

/** Finds the missing link. Returns undefined if the links lead from one end to the other. */
export function findBreakOff(
  file: FileInstances,
  graph: StatedGraph,
  [start, end]: readonly [Execution, Execution],
  model: Model,
): BreakOff | undefined {
  const { definitions } = file.text;
  const startNode = graph.find(start, model.rounds);
  const nodes = startNode === undefined ? [] : graph.reachedFrom(startNode);
  const isReached = new Set<number | undefined>(nodes);
  if (isReached.has(graph.find(end, model.rounds))) return undefined;
  const reached = [start, ...nodes.slice(1).map((it) => graph.nodes[it]!.execution)];
  const searchAmong = (families: readonly NamePattern[]): LinkSearch => {
    const named = namedExecutions(families, definitions, graph, [start, end]);
    const others = [...named.values()]
      .map((it) => it.execution)
      .filter(
        (it) => !isReached.has(graph.find(it, model.rounds)) && !isSame(it, start, model.rounds),
      );
    const index = new NeighbourIndex(model, others);
    return { named, index, ends: nextLink(reached, index, graph) };
  };

  // An author who has only used α_j^i has no name yet for the other side of an input change.
  const families = familiesIn(file);
  const twins = textbookTwins(families, definitions);
  const own = searchAmong(families);
  const { named, index, ends } =
    own.ends || twins.length === 0 ? own : searchAmong([...families, ...twins]);
  const [from, to] = ends ?? inputChange(reached, end, model) ?? [reached.at(-1)!];
  const namesOf = (execution: Execution): NamedExecution =>
    named.get(formatExecution(execution)) ?? {
      execution,
      names: [briefExecution(execution, definitions.first)],
      members: [],
    };
  const source = namesOf(from);
  const target = namesOf(to ?? index.closestTo(from) ?? end);
  const [here, there] = similarNames(source, target);
  const lead =
    reached.length > 1 ? `the links lead as far as ${here}` : `no stated link leaves ${here}`;
  if (to === undefined) {
    const missing = `${lead}, and no statements give ${here} ≈ ${there}`;
    const hole = file.lists.map((it) => skippedValueIn(it, definitions)).find(Boolean);
    const advice = 'which you need to write out as links (~) with one change each';
    return { text: `${missing}, ${advice}${hole ? `. Note that ${hole}` : ''}` };
  }
  const link = `${here} ~ ${there}`;
  const skipped = file.lists.map((it) => skippedInstance(it, from, to, definitions)).find(Boolean);
  if (skipped) return { text: `${lead}; ${link} ${skipped}` };
  const changed = from.inputs.findIndex((input, process) => input !== to.inputs[process]);
  const place =
    changed < 0 ? lead : `the links stop before p${changed + definitions.first}'s input changes`;
  return {
    text: `${place}, and no statement gives ${link}`,
    statement: once(() => missingStatement(source.members, target.members, graph, definitions)),
  };
}

function nextLink(
  reached: readonly Execution[],
  index: NeighbourIndex,
  graph: StatedGraph,
): LinkEnds | undefined {
  const isStated = (it: Execution): boolean => graph.find(it, index.model.rounds) !== undefined;
  const farthest = missingLink(reached, index);
  // A definition may allow another crash that no statement needs, which would only be a detour.
  const isDetour =
    farthest && !isStated(farthest[1]) && faultyIn(farthest[1]).size > faultyIn(farthest[0]).size;
  const joining = isDetour
    ? firstLink([farthest[0]], index, (link) => isStated(link[1]))
    : undefined;
  return joining ?? farthest;
}

/** The farthest link that gives a silenced process the input that it has at the end. */
function inputChange(
  reached: readonly Execution[],
  end: Execution,
  model: Model,
): LinkEnds | undefined {
  const from = reached.findLast((execution) => silencedIn(execution, end) !== undefined);
  if (from === undefined) return undefined;
  const process = silencedIn(from, end)!;
  const to = { ...from, inputs: from.inputs.with(process, end.inputs[process]!) };
  const isNew = !reached.some((execution) => isSame(execution, to, model.rounds));
  return isNew && new LinkTest(model).isLink(from, to, undefined) === true ? [from, to] : undefined;
}

/** A process that sends no message, and whose input is not yet the one that it has at the end. */
function silencedIn({ inputs, crashes }: Execution, end: Execution): number | undefined {
  return crashes.find(
    ({ process, round, reaches }) =>
      round === 1 && reaches.length === 0 && inputs[process] !== end.inputs[process],
  )?.process;
}

/** The names whose indices are closest, and then smallest, as in the lemma that would link them. */
function similarNames(one: NamedExecution, other: NamedExecution): readonly [string, string] {
  const indices = (name: string): readonly number[] => name.match(/\d+/g)?.map(Number) ?? [];
  const distance = (a: string, b: string): number =>
    indices(a).reduce((sum, index, i) => sum + Math.abs(index - (indices(b)[i] ?? index)), 0);
  const pairs = one.names.toSorted().flatMap((a) => other.names.map((b) => [a, b] as const));
  return pairs.sort((p, q) => distance(...p) - distance(...q))[0]!;
}

/** The farthest one. If that changes an input, one with fewer failures is likelier to be meant. */
function missingLink(reached: readonly Execution[], index: NeighbourIndex): LinkEnds | undefined {
  const farthest = firstLink(reached.toReversed(), index, () => true);
  const changesInput = ([from, to]: LinkEnds): boolean => from.inputs.join() !== to.inputs.join();
  if (farthest === undefined || !changesInput(farthest)) return farthest;
  const simplest = reached.toReversed().sort((a, b) => faultyIn(a).size - faultyIn(b).size);
  return firstLink(simplest, index, changesInput) ?? farthest;
}

function firstLink(
  starts: readonly Execution[],
  index: NeighbourIndex,
  isWanted: (link: LinkEnds) => boolean,
): LinkEnds | undefined {
  const test = new LinkTest(index.model);
  for (const from of starts) {
    if (index.isExhausted) break;
    const isLink = (to: Execution): boolean =>
      isWanted([from, to]) && test.isLink(from, to, undefined) === true;
    const to = index.neighboursOf(from).find(isLink);
    if (to) return [from, to];
  }
  return undefined;
}

/** The families that a file defines, and those of the textbook that it uses. */
function familiesIn({ text: { definitions }, lists }: FileInstances): readonly NamePattern[] {
  const used = lists.flatMap((it) => it.statement.patterns.flatMap((own) => own?.start ?? []));
  const textbook = used.flatMap((it) =>
    it.kind === 'name' && isBuiltIn(it, definitions) ? textbookFamily(it) : [],
  );
  const families = [...definitions.all.map((it) => it.name), ...textbook];
  return [...new Map(families.map((it) => [formatName(it), it])).values()];
}

/** β_j^i if the families have only α_j^i, and the other way round. */
function textbookTwins(
  families: readonly NamePattern[],
  definitions: Definitions,
): readonly NamePattern[] {
  const [family, other] = families.filter(
    (name) => name.lower.length > 0 && isBuiltIn(name, definitions),
  );
  if (family === undefined || other !== undefined) return [];
  const twin = { ...family, letter: family.letter === 'α' ? 'β' : 'α' };
  return isBuiltIn(twin, definitions) ? [twin] : [];
}

function isBuiltIn(name: NamePattern, definitions: Definitions): boolean {
  return isTextbookName(name) && !definitions.isOwn(name);
}

/** The stated executions and the families' members, by their notation, with their best names. */
function namedExecutions(
  families: readonly NamePattern[],
  definitions: Definitions,
  graph: StatedGraph,
  ends: readonly Execution[],
): ReadonlyMap<string, NamedExecution> {
  const { model, first } = definitions;
  const named = new Map<string, NamedExecution>();
  const add = (execution: Execution, name: string | undefined, member?: IndexedName): void => {
    const key = formatExecution(execution);
    const { names, members = [] } = named.get(key) ?? {};
    if (member && members.length < MAX_MEMBERS) members.push(member);
    if (name === undefined || names?.includes(name)) return;
    if (!names || name.length < names[0]!.length)
      named.set(key, { execution, names: [name], members });
    else if (name.length === names[0]!.length && names.length < MAX_NAMES) names.push(name);
  };
  for (const text of graph.nodes) add(text.execution, text.name);
  const packed = new PackedExecution(model);
  let room = MAX_MEMBER_SIZE;
  for (const start of families) {
    const pattern = { start, failures: [], variables: variablesOf(indicesOf(start)), at: 0 };
    for (const { values, executions } of membersOf([pattern], definitions)) {
      room -=
        model.n * (1 + executions[0]!.crashes.length + (executions[0]!.omissions?.length ?? 0));
      if (room < 0) break;
      // A family that no statement uses may have members outside the model.
      if (packed.load(executions[0]!)) continue;
      const name = formatPattern(pattern, { ...modelValues(model), ...values });
      add(executions[0]!, name, { family: start, values });
    }
  }
  for (const execution of [...ends, ...graph.nodes.map((it) => it.execution)])
    if (!named.has(formatExecution(execution))) add(execution, briefExecution(execution, first));
  return named;
}

/** `α_j^i` for any member of that family. */
function textbookFamily(name: NamePattern): NamePattern {
  const lower = name.lower.map(() => new IndexSum('j'));
  return { ...name, lower, upper: [new IndexSum('i')] };
}

/** The values for which some patterns all exist, up to the limit on a file's assignments. */
function* membersOf(
  patterns: readonly ExecutionPattern[],
  definitions: Definitions,
): Generator<{ readonly values: IndexValues; readonly executions: readonly Execution[] }> {
  const constraints = { variables: variablesOf(patterns), conditions: [], patterns };
  try {
    for (const found of definitions.assignments.of(constraints)) {
      const executions = found
        ? patterns.map((it) => executionOf(it, found.values, definitions))
        : [];
      if (found && executions.every((it) => it !== undefined))
        yield { values: found.values, executions };
    }
  } catch (error) {
    if (!(error instanceof LimitReached)) throw error;
  }
}

/** Says so if a statement has this link for values that it skips. */
function skippedInstance(
  { statement, instances }: InstanceList,
  from: Execution,
  to: Execution,
  definitions: Definitions,
): string | undefined {
  const { terms, patterns } = statement;
  const { rounds } = definitions.model;
  const hasInputs = (it: Execution): boolean =>
    [from, to].some(({ inputs }) => inputs.every((input, p) => input === it.inputs[p]));
  const keyOf = (pair: readonly Execution[]): string =>
    pair
      .map((it) => executionKey(it, rounds))
      .sort()
      .join('\n');
  const wanted = keyOf([from, to]);
  for (const [i, term] of terms.entries()) {
    const pair = [patterns[i - 1], patterns[i]];
    if (term.sign !== '~' || !pair.every((it) => it !== undefined)) continue;
    for (const { values, executions } of membersOf(pair, definitions)) {
      if (!executions.every(hasInputs) || keyOf(executions) !== wanted) continue;
      const why = whySkipped(statement, { ...instances[0]!.variables, ...values }, definitions);
      const line = `line ${placeOf(term).line}`;
      return `would be ${line} for ${variablesText(values)}, but that is skipped because ${why}`;
    }
  }
  return undefined;
}
