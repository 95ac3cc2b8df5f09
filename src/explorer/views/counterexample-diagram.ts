import type { Diagram } from '../../draw/model/diagram.js';
import { executionDiagram } from '../../draw/model/execution-diagram.js';
import { defaultZoom, viewportOf } from '../../draw/model/viewport.js';
import type { Model } from '../../kernel/model/model.js';
import { compare } from '../../similarity/link/comparison.js';
import { embeddedExecution } from '../embedded-chain.js';
import type { RefutedAlgorithm } from '../subject/subject.js';

/** Draws the execution in which an algorithm fails. A large one is cut down to its decisions. */
export function counterexampleDiagram(
  { execution, decisions, processes }: RefutedAlgorithm['counterexample'],
  { f, rounds }: Model,
): Diagram {
  const parsed = embeddedExecution(execution);
  const model = { n: parsed.inputs.length, f, rounds };
  const comparison = compare(model, parsed, parsed);

  const decisionRounds = processes.map((p) => Math.max(1, decisions[p]?.round ?? rounds));
  const zoom = { ...defaultZoom(model), centre: decisionRounds[0] ?? rounds };
  const focus = { processes, rounds: decisionRounds, decisions: [decisions] };
  const viewport = viewportOf(comparison, zoom, focus);
  return executionDiagram({ model, shown: comparison.first, viewport, decisions });
}
