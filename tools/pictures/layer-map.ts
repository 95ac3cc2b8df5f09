import { imports, LAYERS, moduleOf } from '../../test/layers.js';

/**
 * The map of the code as a Mermaid flowchart: a box for each module, layer by layer, and arrows
 * from a module to those that it imports from. An arrow is left out if other arrows lead to the
 * same module.
 */
export function layerMap(): string {
  const layers = LAYERS.toReversed().flatMap((modules, i) => [
    `  subgraph layer${LAYERS.length - 1 - i}[" "]`,
    '    direction LR',
    ...modules.map((module) => `    ${module}["${module}"]`),
    '  end',
  ]);
  const arrows = shortest(arrowsBetweenModules()).map(([from, to]) => `  ${from} --> ${to}`);
  return ['```mermaid', 'flowchart TB', ...layers, ...arrows, '```'].join('\n');
}

/** The map in a text, from its first line to its last. */
export const MAP = /```mermaid\nflowchart TB\n.*?```/s;

type Arrow = readonly [from: string, to: string];

/** Every pair of modules of which the first one imports from the second, in the plan's order. */
function arrowsBetweenModules(): readonly Arrow[] {
  const found = new Set(imports.map(({ file, target }) => `${moduleOf(file)} ${moduleOf(target)}`));
  const modules = LAYERS.flat().toReversed();
  return modules.flatMap((from) =>
    modules
      .filter((to) => from !== to && found.has(`${from} ${to}`))
      .map((to): Arrow => [from, to]),
  );
}

/** Without the arrows whose ends are connected by other arrows. */
function shortest(arrows: readonly Arrow[]): readonly Arrow[] {
  const leads = (from: string, to: string): boolean =>
    arrows.some(([start, end]) => start === from && (end === to || leads(end, to)));
  return arrows.filter(
    ([from, to]) => !arrows.some(([start, end]) => start === from && end !== to && leads(end, to)),
  );
}
