import { once } from '../../collections/lazy.js';
import type { Reading } from '../../input/reading.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { Definitions } from '../../model/notation/definitions.js';
import { briefExecution, formatExecution } from '../../model/notation/notation.js';
import { isSame } from '../../model/notation/same-execution.js';
import type { Work } from '../../work.js';
import type { Connector } from '../connect/connector.js';
import type { FaultTally } from '../faults/faults.js';
import { LabelReader } from '../read/labels.js';
import {
  pass,
  type ReadResult,
  type ReadStep,
  type StepConsumer,
  type Unreadable,
} from '../read/step.js';
import { StepBuilder } from '../read/step-builder.js';
import type { ChainRequirements, RequirementFault } from '../requirements/requirements.js';
import { breakOff, breakOffText, endsToTry, milestone } from './chain-ends.js';
import {
  executionAt,
  instancesOf,
  PAUSE_INTERVAL,
  type StatementInstance,
  stepsOf,
} from './instances.js';
import { pathSteps } from './path-steps.js';
import { placeOf, type StatementText } from './read-statements.js';
import { addGaps, type DecidedStatedGaps, decideStatedGaps } from './stated-gaps.js';
import type { StatedGraph, StatedPath } from './stated-graph.js';
import { StatedLinks } from './stated-links.js';

/*
 * Turns definitions and statements into a plain chain (docs/reference/statements.md). If their
 * instances continue one another, they are that chain. Otherwise the stated links form a graph, and
 * the chain is a path in it. Either way its steps go to a consumer, and so through the kernel, like
 * any other. Nothing here is trusted for an accepted verdict.
 */

export interface StatementsRequest {
  readonly consumer: StepConsumer;
  readonly reading: Reading;
  /** The model in which links are checked, which is the connector's. */
  readonly connector: Connector;
  readonly requirements: ChainRequirements;
  /** Whether to look for all false statements, and not only the first. */
  readonly all: boolean;
}

/** What a report says about a file's statements. */
export interface StatementsSummary {
  readonly counts: readonly { readonly line: number; readonly instances: number }[];
  /** Whether the file is one chain with variables, whose instances follow one another. */
  readonly isOneChain: boolean;
  /** Whether the chain is a path among the statements, so that its links have no numbers. */
  readonly isPath: boolean;
  /** See `breakOff`. */
  readonly breaksOff: () => number | undefined;
}

/** How passing the chain to the consumer ended, or why the statements give no chain. */
export interface StatementsResult {
  readonly end: ReadResult | FaultTally;
  readonly summary: StatementsSummary;
}

export function* passStatements(
  text: StatementText,
  request: StatementsRequest,
): Work<StatementsResult> {
  const { definitions } = text;
  const found = yield* instancesOf(text);
  if ('kind' in found) return { end: found, summary: NO_SUMMARY };
  const { byStatement, tooLarge } = found;
  const instances = byStatement.flat();
  const counts = byStatement.map((own) => ({
    line: placeOf(own[0]!.statement.terms[0]!).line,
    instances: own.length,
  }));
  if (continueOneAnother(instances, definitions)) {
    const total = instances.reduce((sum, it) => sum + it.statement.terms.length, 0);
    const end = yield* passAll(stepsInOrder(instances, text, request), total, request.consumer);
    const isOneChain = byStatement.length === 1 && definitions.size === 0;
    const breaksOff = once(() => breakOffInOrder(instances, definitions));
    return { end, summary: { counts, isOneChain, isPath: false, breaksOff } };
  }
  const summary = { ...NO_SUMMARY, counts, isPath: true };
  if (tooLarge) return { end: tooLarge, summary };
  const stated = yield* checkInstances(instances, definitions, request);
  if (!request.all && !stated.faults.isEmpty) return { end: stated, summary };
  const { end, ...rest } = yield* passPath(stated, byStatement.at(-1)![0]!, definitions, request);
  return { end, summary: { ...summary, ...rest } };
}

const NO_SUMMARY: StatementsSummary = {
  counts: [],
  isOneChain: false,
  isPath: false,
  breaksOff: () => undefined,
};

/** Whether each instance starts at the execution at which the one before it ends. */
function continueOneAnother(
  instances: readonly StatementInstance[],
  definitions: Definitions,
): boolean {
  return instances.every((instance, i) => {
    if (i === 0) return true;
    const last = executionAt(instances[i - 1]!, -1, definitions);
    const start = executionAt(instance, 0, definitions);
    return last && start && isSame(last, start, definitions.model.rounds);
  });
}

function* stepsInOrder(
  instances: readonly StatementInstance[],
  { definitions, end }: StatementText,
  { reading, consumer }: StatementsRequest,
): Generator<ReadStep | Unreadable, ReadResult> {
  const builder = new StepBuilder(definitions, reading, new LabelReader(consumer));
  for (const instance of instances) yield* stepsOf(instance, builder);
  return builder.end(end);
}

/** @param total about how many steps there are */
function* passAll(
  steps: Generator<ReadStep | Unreadable, ReadResult>,
  total: number,
  consumer: StepConsumer,
): Work<ReadResult> {
  for (let count = 0; ; count++) {
    const next = steps.next();
    const end = next.done ? next.value : pass(next.value, consumer);
    if (end) return end;
    if (count % PAUSE_INTERVAL === 0) yield count / total;
  }
}

function breakOffInOrder(
  instances: readonly StatementInstance[],
  definitions: Definitions,
): number | undefined {
  const { model } = definitions;
  const reached = new Set<string>();
  for (const instance of instances)
    for (const i of instance.statement.terms.keys()) {
      const execution = executionAt(instance, i, definitions);
      if (execution?.crashes.length === 0) reached.add(formatExecution(execution));
    }
  const has = (execution: Execution): boolean => reached.has(formatExecution(execution));
  return breakOff(model, (it) => has(it) && has(milestone(model, 0)));
}

/** Checks each instance as a chain of its own. */
function* checkInstances(
  instances: readonly StatementInstance[],
  definitions: Definitions,
  { connector, reading, all }: StatementsRequest,
): Work<StatedLinks> {
  const stated = new StatedLinks(connector.model, all);
  const labels = new LabelReader({ labels: 'none' });
  for (const [i, instance] of instances.entries()) {
    if (!stated.add(stepsOf(instance, new StepBuilder(definitions, reading, labels)))) break;
    if (i % PAUSE_INTERVAL === 0 || instance.statement.terms.length > 8) yield i / instances.length;
  }
  return stated;
}

/** @param last the first instance of the last statement */
function* passPath(
  stated: StatedLinks,
  last: StatementInstance,
  definitions: Definitions,
  request: StatementsRequest,
): Work<Pick<StatementsResult, 'end'> & Partial<StatementsSummary>> {
  const { connector, reading, all, consumer, requirements } = request;
  const { graph, faults, model } = stated;
  const gaps = yield* decideStatedGaps(stated.finish(), graph, { connector, faults, all });
  if (!faults.isEmpty) return { end: stated };
  const breaksOff = once(() => breakOffAmong(graph, gaps, model));
  const ends = [executionAt(last, 0, definitions)!, executionAt(last, -1, definitions)!] as const;
  const path = yield* pathAmong(graph, gaps, ends, request);
  if (path === undefined) {
    const fault = unreachedEnd(model, requirements, breaksOff(), definitions.first);
    faults.add({ kind: 'demand', at: placeOf(last.statement.terms.at(-1)!), fault }, 0);
    return { end: stated, breaksOff };
  }
  const unused = gaps.undecided.find((it) => !path.edges.some(({ gap }) => gap?.at === it.gap.at));
  if (unused)
    reading.note(unused.gap.at, 'this ≈ cannot be decided, but the chain does not need it');
  const steps = pathSteps(path, consumer.labels !== 'none');
  return { end: yield* passAll(steps, path.edges.length + 1, consumer), breaksOff };
}

/** The path with the fewest links between the best ends, without a gap if that is possible. */
function* pathAmong(
  graph: StatedGraph,
  gaps: DecidedStatedGaps,
  last: readonly [Execution, Execution],
  { connector, requirements }: StatementsRequest,
): Work<StatedPath | undefined> {
  const { components } = gaps;
  const [starts, ends] =
    endsToTry(graph, connector.model, requirements, last).find(([from, to]) => {
      const reached = new Set(from.map((it) => components.find(it)));
      return to.some((it) => reached.has(components.find(it)));
    }) ?? [];
  if (!starts || !ends) return undefined;
  const stated =
    graph.shortestPath(starts, ends, 'link') ?? graph.shortestPath(starts, ends, 'respelled');
  if (stated) return stated;
  yield* addGaps(gaps, graph, connector);
  return graph.shortestPath(starts, ends, 'gap') ?? graph.shortestPath(starts, ends, 'undecided');
}

function breakOffAmong(
  graph: StatedGraph,
  { components }: DecidedStatedGaps,
  model: Model,
): number | undefined {
  const componentOf = (execution: Execution): number | undefined => {
    const node = graph.find(execution, model.rounds);
    return node === undefined ? undefined : components.find(node);
  };
  const start = componentOf(milestone(model, 0));
  return breakOff(model, (it) => start !== undefined && componentOf(it) === start);
}

const OPPOSITE_ENDS = ' between executions with different forced decisions';

function unreachedEnd(
  model: Model,
  { from, to }: ChainRequirements,
  breaksOff: number | undefined,
  first: number,
): RequirementFault {
  const [start, end] = [from, to].map((it) => it && briefExecution(it, first));
  const ends = [start && ` from ${start}`, end && ` to ${end}`].filter(Boolean).join('');
  const message =
    ends === '' && breaksOff !== undefined
      ? breakOffText(model, breaksOff)
      : `the statements give no chain${ends || OPPOSITE_ENDS}`;
  return {
    code: 'claim.end',
    path: [],
    wanted: to ?? milestone(model, model.n),
    found: from ?? milestone(model, breaksOff ?? 0),
    explanation: { message, hint: 'every statement holds, so add the links that are missing' },
  };
}
