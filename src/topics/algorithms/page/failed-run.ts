import { diagram } from '../../../draw/model/diagram.js';
import { namedDiagram } from '../../../draw/model/named-diagram.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { hasSignatures } from '../../../model/failures/adversary.js';
import { DEFAULT_NAMES, type Names } from '../../../support/text/names.js';
import type { TracedRound } from '../engine/runtime/simulator/trace.js';
import { sentRun } from '../report/refute/sent-run.js';
import type { ShownRun } from './shown-run.js';

/** A run that ends in an error, with its `shownTrace` up to that point. */
export function failedRun(
  { model, names = DEFAULT_NAMES }: { readonly model: Model; readonly names?: Names | undefined },
  execution: Execution,
  error: { readonly words: string; readonly round: number },
  trace: readonly TracedRound[] = [],
): Omit<ShownRun, 'name' | 'coin'> {
  const sent = trace.flatMap(({ round, steps }) =>
    steps.flatMap(({ process: from, sends }) =>
      sends.flatMap(({ message: text, peers }) => peers.map((to) => ({ from, to, round, text }))),
    ),
  );
  const drawn = diagram(sentRun(execution, model.rounds, sent), { isComplete: true });
  return {
    violation: { round: error.round },
    sentences: [error.words],
    decisions: execution.inputs.map(() => '?'),
    diagram: { ...namedDiagram(drawn, names), isSigned: hasSignatures(model) },
    trace,
    sent,
  };
}
