import type { Invalid } from '../../input/diagnostic.js';
import type { Reading } from '../../input/reading.js';
import type { Definitions } from '../../model/notation/definitions.js';
import { indicesOf, isTextbookName } from '../../model/notation/definitions.js';
import { formatName } from '../../model/notation/pattern.js';
import { LimitReached, type Work } from '../../work.js';
import { LinkTest } from '../link/link-test.js';
import { gapNote } from '../read/family-ellipsis.js';
import { LabelReader } from '../read/labels.js';
import type { StepConsumer } from '../read/step.js';
import { type EllipsisRule, StepBuilder } from '../read/step-builder.js';
import { positionIn } from '../read/step-text.js';
import type { ParsedTerm } from '../read/terms.js';
import {
  constraintsOf,
  type InstanceList,
  type InstanceRoom,
  type StatementInstance,
  stepsOf,
  tooManyExecutions,
  USUAL_SIZE,
  variablesIn,
  wholeRoom,
} from './instances.js';
import { descendingList, processZero } from './no-instance.js';
import { placeOf, type StatementText } from './read-statements.js';
import { instancesOfRun } from './runs.js';
import type { ChainStatement } from './statement.js';

/** What a file's statements stand for. */
export interface FileInstances {
  readonly text: StatementText;
  /** One for each statement that is no definition. */
  readonly lists: readonly InstanceList[];
  /** Set if the executions do not all fit in memory, so that they can only be streamed. */
  readonly tooLarge: Invalid | undefined;
  /** Starts a chain whose steps are those of some instances. */
  readonly builder: (consumer: Pick<StepConsumer, 'labels'>) => StepBuilder;
}

/** Finds the instances of all statements, and notes where the author may have meant others. */
export function* instancesOf(text: StatementText, reading: Reading): Work<FileInstances | Invalid> {
  const { runs, definitions } = text;
  const lists: InstanceList[] = [];
  const room = wholeRoom();
  let tooLarge: Invalid | undefined;
  for (const run of runs) {
    const found = yield* listsOf(run, text, room);
    if ('kind' in found) return found;
    if (room.executions < 0) tooLarge ??= tooManyExecutions(run[0]!);
    for (const list of found) lists.push(list);
  }
  noteCaps(lists, reading);
  noteRoundIndex(text, reading);
  noteOtherFont(text, reading);
  const linked = new Set<ParsedTerm>();
  for (const list of lists)
    for (const term of yield* linkedEllipses(list, definitions, reading, room)) linked.add(term);
  const rule: EllipsisRule = (_, term) => linked.has(term);
  const builder: FileInstances['builder'] = (consumer) =>
    new StepBuilder(definitions, reading, new LabelReader(consumer), rule);
  return { text, lists, tooLarge, builder };
}

function* listsOf(
  run: readonly ChainStatement[],
  { runs, definitions }: StatementText,
  room: InstanceRoom,
): Work<readonly InstanceList[] | Invalid> {
  const descending = run.map((it) => descendingList(it, definitions)).find((it) => it);
  if (descending) return descending;
  const found = run[0]!.definition ? [] : yield* instancesOfRun(run, definitions, room);
  const hasNoInstance = 'kind' in found && found.diagnostic.code === 'format.syntax';
  return (hasNoInstance && processZero(runs.flat(), definitions)) || found;
}

function noteCaps(lists: readonly InstanceList[], reading: Reading): void {
  for (const { statement, capped } of lists)
    for (const { variable, cap } of capped) {
      const at = placeOf(statement.terms[0]!);
      const message = `${variable} could take infinitely many values on line ${at.line}, so only`;
      reading.note(at, `${message} those up to ${cap} were checked`);
    }
}

function noteRoundIndex({ runs, definitions }: StatementText, reading: Reading): void {
  const { rounds } = definitions.model;
  const found = definitions.all.find((it) => indicesOf(it.name).some(({ text }) => text === 'r'));
  if (rounds <= 1 || found === undefined) return;
  const terms = runs.flat().flatMap((it) => it.terms);
  const at = terms.map(placeOf).find((it) => it.line === found.line)!;
  const meaning = `${formatName(found.name)} is only defined for r=${rounds}`;
  reading.note(at, `r is the number of rounds, so ${meaning}; for any round, use another letter`);
}

function noteOtherFont({ runs, definitions }: StatementText, reading: Reading): void {
  for (const { terms, patterns } of runs.flat())
    for (const [i, pattern] of patterns.entries()) {
      const name = pattern?.start;
      if (name?.kind !== 'name' || isTextbookName(name) || definitions.isOwn(name)) continue;
      const message = `${name.letter} is only defined in another font, and was read as that name`;
      reading.note(placeOf(terms[i]!), message);
    }
}

/** The ellipses of a statement that run over linked members in all its instances. */
function* linkedEllipses(
  { statement, instances }: InstanceList,
  definitions: Definitions,
  reading: Reading,
  room: InstanceRoom,
): Work<readonly ParsedTerm[]> {
  if (!statement.terms.some((it) => it.value.kind === 'ellipsis')) return [];
  const test = new LinkTest(definitions.model);
  const isLinked = new Map<ParsedTerm, boolean>();
  const labels = new LabelReader({ labels: 'none' });
  for (const instance of instances) {
    const rule: EllipsisRule = (ellipsis, term) => {
      if (isLinked.get(term) === false) return false;
      const size = ellipsis.length * Math.max(1, (2 * definitions.model.n) / USUAL_SIZE);
      const obstacle = size > room.executions ? 'they are too many' : ellipsis.obstacle(test);
      if (obstacle) reading.note(positionIn(term, term.signAt, undefined), gapNote(obstacle));
      else room.executions -= size;
      isLinked.set(term, obstacle === undefined);
      return false;
    };
    for (const _ of stepsOf(instance, new StepBuilder(definitions, reading, labels, rule))) yield 0;
  }
  return [...isLinked].flatMap(([term, holds]) => (holds ? term : []));
}

/**
 * The first instance of the statement or definition that reaches to a line. A statement comes with
 * all its instances, unless they are in error.
 */
export function* exampleAt(
  { runs, definitions }: StatementText,
  line: number,
): Work<{ readonly instance: StatementInstance; readonly list?: InstanceList } | undefined> {
  const startsAbove = ({ terms }: ChainStatement): boolean => terms[0]!.line.number <= line;
  const run = runs.findLast(([first]) => startsAbove(first!));
  if (run === undefined) return undefined;
  const found = run[0]!.definition ? [] : yield* instancesOfRun(run, definitions, wholeRoom());
  const list = 'kind' in found ? undefined : found.findLast((it) => startsAbove(it.statement));
  if (list) return { instance: list.instances[0]!, list };
  const statement = run.findLast(startsAbove)!;
  try {
    for (const first of definitions.assignments.of(constraintsOf(statement, definitions))) {
      if (first === undefined) yield 0;
      else
        return {
          instance: { statement, variables: variablesIn(statement, first), executions: [] },
        };
    }
  } catch (error) {
    if (!(error instanceof LimitReached)) throw error;
  }
  return undefined;
}
