import type { Work } from '../../work.js';
import { type ChainSink, continuesAfterError, type ReadResult } from '../read/result.js';
import type { WrittenStep } from '../read/written-step.js';
import type { StatedEdge, StatedGraph, StatedPath } from './stated-graph.js';

/** Passes a path to a sink, as if its steps had been written one after another. */
export function* feedPath(
  { start, edges }: StatedPath,
  graph: StatedGraph,
  sink: ChainSink,
): Work<ReadResult> {
  let last = edges[0]?.source ?? graph.nodes[start]!;
  let stop = feedStep(sink, last);
  for (const [i, edge] of edges.entries()) {
    if (stop) return stop;
    yield i / edges.length;
    // An execution without a name may have one in the statement that leaves it.
    rename(sink, last, edge.source);
    if (edge.kind === 'equal' || edge.kind === 'respelled') rename(sink, last, edge.target);
    else stop = feedStep(sink, edge.target, edge);
    last = edge.target;
  }
  return stop ?? { kind: 'complete', at: last.at(last.term.textAt) };
}

function feedStep(
  sink: ChainSink,
  written: WrittenStep,
  edge?: StatedEdge,
): ReadResult | undefined {
  const leap = edge?.leap;
  sink.announce?.(written);
  const path = sink.execution(written.execution, edge?.witness, labelFor(sink, written), leap);
  if (path === undefined) return undefined;
  const at = leap?.at ?? written.locate(path);
  return continuesAfterError(sink, at, undefined) ? undefined : { kind: 'stopped', at };
}

function rename(sink: ChainSink, last: WrittenStep, other: WrittenStep): void {
  const label = labelFor(sink, last) === undefined ? labelFor(sink, other) : undefined;
  if (label !== undefined) sink.rename?.(label);
}

/** The comment of a line with variables is about the statement, and not about an execution. */
function labelFor(sink: ChainSink, written: WrittenStep): string | undefined {
  if (sink.ignoresNames) return undefined;
  return (written.variables ? undefined : written.term.comment) ?? written.ownName;
}
