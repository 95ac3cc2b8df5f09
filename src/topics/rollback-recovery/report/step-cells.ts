import { type Diagram, diagram } from '../../../draw/model/diagram.js';
import type { PictureCell } from '../../../draw/model/picture.js';
import type { NamedRun } from '../../../model/events/named-run.js';
import type { Run } from '../../../model/events/run.js';
import { crossing, presentCut } from '../cut.js';
import type { Recovery } from '../recovery.js';
import { cutDiagram, withoutCrashes } from './rollback-diagram.js';
import { RECOVERED_TEXT, RUN_TEXT, recoveryStages } from './stages.js';
import { messageList } from './text.js';
import { untangledCascade } from './untangled-rollback.js';

/**
 * A recovery in the order in which it happens: the run, the crash, and one diagram per rollback.
 * Each cut has its own orphans marked. The last cut has none, and is the recovery line.
 * @param run the subject's run, with the labels to draw
 * @param limit the maximum number of rollbacks to draw before the last one
 */
export function stepCells(
  subject: NamedRun,
  recovery: Recovery,
  run: Run,
  limit = Number.POSITIVE_INFINITY,
): readonly PictureCell[] {
  const { pattern, steps } = recovery;
  const stages = recoveryStages(subject, recovery);
  const crashed = diagram(run);
  if (steps.length === 0) return [cell(crashed, RUN_TEXT)];
  let cut = presentCut(pattern);
  const earlier = steps.slice(0, Math.min(limit, steps.length - 1)).map(({ process, to }, i) => {
    const { kept, description } = stages[i + 1]!;
    cut = cut.with(process, to);
    return cell(cutDiagram(run, kept, crossing(pattern, cut).orphans), `${i + 1}. ${description}`);
  });
  const recovered = untangledCascade(
    run,
    stages.map(({ kept }) => ({ kept })),
  );
  const ending = `${RECOVERED_TEXT}.${inTransitText(subject, recovery)}`;
  return [
    cell(withoutCrashes(crashed), RUN_TEXT),
    cell(crashed, stages[0]!.description),
    ...earlier,
    cell(recovered, `${steps.length}. ${stages.at(-1)!.description}. ${ending}`),
  ];
}

/** Such a message is drawn as undone, although only its receipt is. */
function inTransitText(subject: NamedRun, { pattern, line }: Recovery): string {
  const { inTransit } = crossing(pattern, line);
  if (inTransit.length === 0) return '';
  return ` In transit across it: ${messageList(subject, pattern, inTransit)}.`;
}

export function cell(drawn: Diagram, name?: string): PictureCell {
  return { diagram: drawn, name, relation: undefined };
}
