import { indicesOf, isTextbookName } from '../../model/notation/definitions.js';
import { formatName } from '../../model/notation/pattern.js';
import { Connector } from '../../similarity/connect/connector.js';
import type { Invalid } from '../../support/input/diagnostic.js';
import { Reading } from '../../support/input/reading.js';
import { LimitReached, type Work, withinLimit } from '../../support/work.js';
import { settleScope } from './clause-scope.js';
import { type ReadableInstances, withEllipses } from './instance-steps.js';
import {
  constraintsOf,
  type InstanceList,
  type InstanceRoom,
  type StatementInstance,
  tooManyExecutions,
  variablesIn,
  wholeRoom,
} from './instances.js';
import { instancesByLine, joined } from './line-groups.js';
import { descendingList, processZero } from './no-instance.js';
import type { StatementText } from './read-statements.js';
import { settleEmptyLists } from './reversed-lists.js';
import { type ChainStatement, placeOf } from './statement.js';
import { StatementTrials } from './trials.js';

/** What a file's statements stand for. */
export interface FileInstances extends ReadableInstances {
  readonly text: StatementText;
  /** The instances of each statement before the lines of a group are joined. */
  readonly lines: readonly InstanceList[];
  /** Set if the executions do not all fit in memory, so that they can only be streamed. */
  readonly tooLarge: Invalid | undefined;
  /** The same file with all links of the statements that hold without a neighbour's clause. */
  readonly wider?: FileInstances;
}

/** Finds the instances of all statements that are no definitions. */
export function* instancesOf(
  text: StatementText,
  trials: StatementTrials,
): Work<FileInstances | Invalid> {
  const { groups, definitions } = text;
  const { reading } = trials;
  const all: GroupInstances[] = [];
  const room = wholeRoom(definitions.assignments);
  let tooLarge: Invalid | undefined;
  for (const group of groups) {
    const found = yield* instancesOfGroup(group, text, room, trials);
    if ('kind' in found) return found;
    if (room.executions < 0) tooLarge ??= tooManyExecutions(group[0]!);
    all.push(found);
  }
  noteRoundIndex(text, reading);
  noteOtherFont(text, reading);
  const lists = all.flatMap((it) => it.lists);
  const instances = yield* withEllipses(lists, definitions, reading, { ...room });
  const file = { ...instances, text, lines: all.flatMap((it) => it.lines), tooLarge };
  if (!all.some((it) => it.wider)) return file;
  const widest = all.flatMap((it) => it.wider ?? it.lists);
  const wider = yield* withEllipses(widest, definitions, reading.withoutNotes(), room);
  return { ...file, wider: { ...file, ...wider } };
}

interface GroupInstances extends Pick<FileInstances, 'lines' | 'lists'> {
  readonly wider?: readonly InstanceList[];
}

function* instancesOfGroup(
  group: readonly ChainStatement[],
  { groups, definitions, layout }: StatementText,
  room: InstanceRoom,
  trials: StatementTrials,
): Work<GroupInstances | Invalid> {
  const descending = group.map((it) => descendingList(it, definitions)).find((it) => it);
  if (descending) return descending;
  const given = group[0]!.definition ? [] : yield* instancesByLine(group, definitions, room);
  if ('kind' in given) return given;
  const lines: InstanceList[] = [];
  const wider: InstanceList[] = [];
  for (const [i, found] of given.entries()) {
    const { list, widest } = yield* settleScope(group[i]!, found, layout, trials);
    if ('kind' in list) return processZero(groups.flat(), definitions) ?? list;
    lines.push(yield* settleEmptyLists(list, trials));
    wider.push(...(widest ?? lines.slice(-1)));
  }
  const isWider = wider.some((it, i) => it !== lines[i]);
  return { lines, lists: joined(lines), ...(isWider && { wider }) };
}

function noteRoundIndex({ groups, definitions }: StatementText, reading: Reading): void {
  const { rounds } = definitions.model;
  const found = definitions.all.find((it) => indicesOf(it.name).some(({ text }) => text === 'r'));
  if (rounds <= 1 || found === undefined) return;
  const terms = groups.flat().flatMap((it) => it.terms);
  const at = terms.map(placeOf).find((it) => it.line === found.line)!;
  const meaning = `${formatName(found.name)} is only defined for r=${rounds}`;
  reading.note(at, `r is the number of rounds, so ${meaning}; for any round, use another letter`);
}

function noteOtherFont({ groups, definitions }: StatementText, reading: Reading): void {
  for (const { terms, patterns } of groups.flat())
    for (const [i, pattern] of patterns.entries()) {
      const name = pattern?.start;
      if (name?.kind !== 'name' || isTextbookName(name) || definitions.isOwn(name)) continue;
      const message = `${name.letter} is only defined in another font, and was read as that name`;
      reading.note(placeOf(terms[i]!), message);
    }
}

/**
 * The first instance of the statement or definition that reaches to a line. A statement comes with
 * all its instances, unless they are in error.
 */
export function* exampleAt(
  text: StatementText,
  line: number,
): Work<{ readonly instance: StatementInstance; readonly list?: InstanceList } | undefined> {
  const { groups, definitions } = text;
  const startsAbove = ({ terms }: ChainStatement): boolean => terms[0]!.line.number <= line;
  const group = groups.findLast(([first]) => startsAbove(first!));
  if (group === undefined) return undefined;
  const trials = new StatementTrials(definitions, new Reading(), new Connector(definitions.model));
  const found = yield* instancesOfGroup(group, text, wholeRoom(definitions.assignments), trials);
  const list =
    'kind' in found ? undefined : found.lists.findLast((it) => startsAbove(it.statement));
  if (list) return { instance: list.instances[0]!, list };
  const statement = group.findLast(startsAbove)!;
  const constraints = constraintsOf(statement, definitions);
  const first = yield* withinLimit(definitions.assignments.first(constraints));
  if (first === undefined || first instanceof LimitReached) return undefined;
  return { instance: { statement, variables: variablesIn(statement, first), executions: [] } };
}
