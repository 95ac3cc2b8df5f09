import { relative } from 'node:path';
import { itemAt } from '../../support/collections/item-at.js';
import { commandsOf } from '../command-line.js';
import { isWithin, type Location } from '../location.js';
import type { PlannedScenario } from '../plan/plan.js';
import { FIGURE_COMMANDS, outdatedFigures } from './figures.js';
import type { PipelineResult } from './pipeline.js';

/** How to bring an outdated figure up to date. */
export interface Redraw {
  readonly figure: Location;
  /** The figure's path from the working folder. */
  readonly file: string;
  /** The scenario's pipeline, up to the command that writes the figure. */
  readonly commands: readonly (readonly string[])[];
  readonly directory: string;
  /** Whether `--update --trust` draws it. */
  readonly isAutomatic: boolean;
}

/** Returns a redraw for each figure that a replay has found to be stale or missing. */
export function redrawsOf(
  { scenario, paths }: PlannedScenario,
  result: PipelineResult | undefined,
): readonly Redraw[] {
  const outdated = result ? outdatedFigures(result) : [];
  return outdated.map(({ kind, file, commandIndex }) => {
    const figure = itemAt(
      paths.figures.filter(({ path }) => path === file),
      0,
    );
    const commands = commandsOf(scenario.run).slice(0, commandIndex + 1);
    const [writer = ''] = itemAt(commands, commandIndex);
    // A scenario that has been moved would draw a second figure, and no longer compare the first.
    const mayBeElsewhere = kind === 'missing' && paths.likelyDirectory !== undefined;
    return {
      figure,
      file: relative('.', figure.absolute),
      commands,
      directory: paths.directory,
      isAutomatic: FIGURE_COMMANDS.has(writer) && isWithin('.', figure.real) && !mayBeElsewhere,
    };
  });
}
