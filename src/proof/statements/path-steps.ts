import { type ReadResult, type ReadStep, type StepConsumer, stepTo } from '../read/step.js';
import type { StepText } from '../read/step-text.js';
import type { StatedEdge, StatedPath } from './stated-graph.js';

/** The steps along a path, as if they had been written one after another. */
export function* pathSteps(
  { start, edges }: StatedPath,
  labels: StepConsumer['labels'],
): Generator<ReadStep, ReadResult> {
  let arrival: StatedEdge | undefined;
  // All statements that reach, equate or leave an execution have a spelling of it.
  let spellings = [start];
  const hasLabels = labels !== 'none' && labels !== 'written';
  const step = (): ReadStep => {
    const label = spellings.map(hasLabels ? labelOf : commentOf).find((it) => it?.trim());
    const { witness, gap, isEllipsis, source } = arrival ?? {};
    const sign = isEllipsis ? '…' : gap ? '≈' : '~';
    const read = stepTo(spellings[0]!, { sign: arrival && sign, witness, gap, label });
    return hasLabels ? { ...read, source } : read;
  };
  for (const edge of edges) {
    spellings.push(edge.source);
    if (edge.kind !== 'equal' && edge.kind !== 'respelled') {
      yield step();
      arrival = edge;
      spellings = [];
    }
    spellings.push(edge.target);
  }
  yield step();
  const last = spellings.at(-1)!;
  return { kind: 'complete', at: last.at(last.term.textAt) };
}

/** The comment of a line with variables is about the statement, and not about an execution. */
function commentOf(text: StepText): string | undefined {
  return text.variables ? undefined : text.term.comment;
}

function labelOf(text: StepText): string | undefined {
  return commentOf(text) ?? text.ownName;
}
