import { once } from '../../collections/lazy.js';
import type { Invalid } from '../../input/diagnostic.js';
import type { Reading } from '../../input/reading.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { Definitions } from '../../model/notation/definitions.js';
import { briefExecution, formatExecution } from '../../model/notation/notation.js';
import type { Work } from '../../work.js';
import type { Connector } from '../connect/connector.js';
import { type ChainFault, FaultList, type FaultyChain } from '../faults/faults.js';
import type { ChainSink, ReadResult } from '../read/result.js';
import { placeOf, type StatementText } from '../read/statement-reader.js';
import { StepFeeder } from '../read/step-feeder.js';
import type { ChainRequirements } from '../requirements/requirements.js';
import { breakOff, breakOffText, endsToTry, milestone } from './chain-ends.js';
import { feedPath } from './feed-path.js';
import {
  continueOneAnother,
  executionIn,
  instancesOf,
  type StatementInstances,
  sizeFault,
} from './instances.js';
import { addGaps, type DecidedClaims, decideClaims } from './stated-gaps.js';
import type { StatedGraph, StatedPath } from './stated-graph.js';
import { StatedLinks } from './stated-links.js';

/*
 * Turns definitions and statements into a plain chain (docs/reference/statements.md). If their
 * instances continue one another, they are that chain. Otherwise the stated links form a graph, and
 * the chain is a path in it. Either way it goes to a sink, and so through the kernel, like any
 * other. Nothing here is trusted for an accepted verdict.
 */

export interface StatementsRequest {
  readonly sink: ChainSink;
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

/** How feeding the chain to the sink ended, or why the statements give no chain. */
export interface StatementsResult {
  readonly outcome: ReadResult | FaultyChain;
  readonly summary: StatementsSummary;
}

export function* feedStatements(
  text: StatementText,
  request: StatementsRequest,
): Work<StatementsResult> {
  const { definitions } = text;
  const found = yield* instancesOf(text);
  if ('kind' in found) return { outcome: found, summary: NO_SUMMARY };
  const counts = found.map(({ statement, instances }) => ({
    line: placeOf(statement.terms[0]!).line,
    instances: instances.length,
  }));
  if (!continueOneAnother(found, definitions)) {
    const { outcome, breaksOff = NO_SUMMARY.breaksOff } = yield* feedPathAmong(
      found,
      text,
      request,
    );
    return { outcome, summary: { counts, isOneChain: false, isPath: true, breaksOff } };
  }
  const feeder = new StepFeeder(request.sink, definitions, request.reading);
  const outcome = (yield* feedInstances(found, feeder)) ?? feeder.end(text.end);
  const isOneChain = found.length === 1 && definitions.size === 0;
  const breaksOff = once(() => breakOffInOrder(found, definitions));
  return { outcome, summary: { counts, isOneChain, isPath: false, breaksOff } };
}

const NO_SUMMARY: StatementsSummary = {
  counts: [],
  isOneChain: false,
  isPath: false,
  breaksOff: () => undefined,
};

/** @param restart called before each instance, if it does not continue the previous one */
function* feedInstances(
  all: readonly StatementInstances[],
  feeder: StepFeeder,
  restart?: () => void,
): Work<ReadResult | undefined> {
  for (const [i, { statement, instances }] of all.entries())
    for (const [k, variables] of instances.entries()) {
      restart?.();
      const stop = feeder.feed(statement.terms, variables);
      if (stop) return stop;
      if (k % 64 === 0 || statement.terms.length > 8) yield (i + k / instances.length) / all.length;
    }
  return undefined;
}

function breakOffInOrder(
  all: readonly StatementInstances[],
  definitions: Definitions,
): number | undefined {
  const { model } = definitions;
  const reached = new Set<string>();
  for (const { statement, instances } of all)
    for (const variables of instances)
      for (const term of statement.terms) {
        const execution = executionIn(term, variables, definitions);
        if (execution?.crashes.length === 0) reached.add(formatExecution(execution));
      }
  const has = (execution: Execution): boolean => reached.has(formatExecution(execution));
  return breakOff(model, (it) => has(it) && has(milestone(model, 0)));
}

function* feedPathAmong(
  found: readonly StatementInstances[],
  { definitions }: StatementText,
  request: StatementsRequest,
): Work<{
  readonly outcome: ReadResult | FaultyChain | Invalid;
  breaksOff?: () => number | undefined;
}> {
  const tooLarge = sizeFault(found, definitions);
  if (tooLarge) return { outcome: tooLarge };
  const { connector, reading, all, sink, requirements } = request;
  const { model } = connector;
  const faults = new FaultList();
  const stated = new StatedLinks(model, faults, all);
  const faulty = (): FaultyChain => ({
    kind: 'faulty',
    model,
    ...faults.faults(all),
    links: stated.links,
    right: stated.validLinks,
    ...(definitions.first !== 0 && { first: definitions.first }),
  });
  const feeder = new StepFeeder(stated, definitions, reading);
  const stop = yield* feedInstances(found, feeder, () => {
    feeder.restart();
    stated.restart();
  });
  if (stop) return { outcome: faulty() };
  const { graph } = stated;
  const pending = stated.finish();
  graph.joinSpellings(model.rounds);
  const claims = yield* decideClaims(pending, graph, { connector, faults, all });
  if (!faults.isEmpty) return { outcome: faulty() };
  const breaksOff = once(() => breakOffAmong(graph, claims, model));
  const { statement, instances } = found.at(-1)!;
  const endOf = (at: number): Execution =>
    executionIn(statement.terms.at(at)!, instances[0], definitions)!;
  const path = yield* pathAmong(graph, claims, [endOf(0), endOf(-1)], request);
  if (path === undefined) {
    const at = placeOf(statement.terms.at(-1)!);
    const fault = unreachedEnd(model, requirements, breaksOff(), definitions.first);
    faults.add({ kind: 'demand', at, fault }, 0);
    return { outcome: faulty(), breaksOff };
  }
  const unused = claims.undecided.find(
    (it) => !path.edges.some(({ leap }) => leap?.at === it.leap.at),
  );
  if (unused)
    reading.note(unused.leap.at, 'this ≈ cannot be decided, but the chain does not need it');
  return { outcome: yield* feedPath(path, graph, sink), breaksOff };
}

/** The path with the fewest links between the best ends, without a gap if that is possible. */
function* pathAmong(
  graph: StatedGraph,
  claims: DecidedClaims,
  last: readonly [Execution, Execution],
  { connector, requirements }: StatementsRequest,
): Work<StatedPath | undefined> {
  const { components } = claims;
  const [starts, ends] =
    endsToTry(graph, connector.model, requirements, last).find(([from, to]) => {
      const reached = new Set(from.map((it) => components.find(it)));
      return to.some((it) => reached.has(components.find(it)));
    }) ?? [];
  if (!starts || !ends) return undefined;
  const stated =
    graph.shortestPath(starts, ends, 'link') ?? graph.shortestPath(starts, ends, 'respelled');
  if (stated) return stated;
  yield* addGaps(claims, graph, connector);
  return graph.shortestPath(starts, ends, 'gap') ?? graph.shortestPath(starts, ends, 'undecided');
}

function breakOffAmong(
  graph: StatedGraph,
  { components }: DecidedClaims,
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
): Extract<ChainFault, { readonly kind: 'demand' }>['fault'] {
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
