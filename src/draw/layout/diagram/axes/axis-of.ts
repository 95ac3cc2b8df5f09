import { type AxisKind, axisKindOf } from '../../../model/axis-kind.js';
import type { Diagram, Mark } from '../../../model/diagram.js';
import { CAUSAL_AXIS } from './causal-axis.js';
import { CELL_AXIS, ROUND_AXIS } from './round-axes.js';
import type { TimeAxis } from './time-axis.js';
import { TIMED_AXIS } from './timed-axis.js';

const AXES: Readonly<Record<AxisKind, TimeAxis>> = {
  rounds: ROUND_AXIS,
  cell: CELL_AXIS,
  causal: CAUSAL_AXIS,
  timed: TIMED_AXIS,
};

export function axisOf(diagram: Diagram): TimeAxis {
  return AXES[axisKindOf(diagram)];
}

/** Whether a mark is drawn as a box with its text, instead of a symbol. */
export function isBoxed(diagram: Diagram, mark: Mark): boolean {
  return axisOf(diagram).hasBoxes && mark.text !== undefined;
}
