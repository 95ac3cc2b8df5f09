import type { DrawnGraph } from '../../draw/graph/drawn-graph.js';
import type { Ring } from '../../draw/layout/ring.js';
import { namedCell } from '../../draw/model/named-cell.js';
import type { Picture } from '../../draw/model/picture.js';
import type { ConfigurationTree } from '../../draw/tree/configuration-tree.js';
import { type Names, processName } from '../../text/names.js';

function valueName({ values }: Names, value: string): string {
  return (/^\d$/.test(value) ? values?.[Number(value)] : undefined) ?? value;
}

/** Replaces p0, p1 … in a text with their custom names. */
export function renameProcesses(text: string, naming: Names): string {
  return text.replace(/(?<![\p{L}\p{N}])p(\d{1,4})(?![\p{L}\p{N}])/gu, (_, process) =>
    processName(naming, Number(process)),
  );
}

/** Applies custom names to a picture, including its title, caption and notes. */
export function renamePicture(picture: Picture, naming: Names): Picture {
  if (picture.names) return picture;
  const renamed = (text: string) => renameProcesses(text, naming);
  return {
    ...picture,
    title: renamed(picture.title),
    description: renamed(picture.description),
    caption: picture.caption === undefined ? undefined : renamed(picture.caption),
    notes: picture.notes.map(renamed),
    links: picture.links && (() => picture.links!().map((it) => renamePicture(it, naming))),
    cells: picture.cells.map((cell) => ({
      ...namedCell(cell, naming),
      name: cell.name && renamed(cell.name),
    })),
  };
}

export function renameRing({ title, nodes, windows }: Ring, naming: Names): Ring {
  const renamed = (text: string) =>
    renameProcesses(text, naming).replace(/(?<=(?:input|decide) )\d/g, (it) =>
      valueName(naming, it),
    );
  return {
    title,
    nodes: nodes.map((it) => ({
      ...it,
      name: renamed(it.name),
      value: valueName(naming, it.value),
    })),
    windows: windows.map((it) => ({ ...it, title: renamed(it.title), note: renamed(it.note) })),
  };
}

export function renameTree(tree: ConfigurationTree, naming: Names): ConfigurationTree {
  const renamed = (text: string) =>
    renameProcesses(text, naming).replace(/(?<=decides )\d|\d(?=-valent)/g, (it) =>
      valueName(naming, it),
    );
  return {
    title: tree.title,
    caption: renamed(tree.caption),
    relation: tree.relation && renamed(tree.relation),
    levels: tree.levels.map((level) => ({
      ...level,
      nodes: level.nodes.map((it) => ({
        ...it,
        lines: it.lines.map(renamed),
        valence: renamed(it.valence),
      })),
    })),
  };
}

/** Applies custom names to a graph's decisions, and to the processes in its chain. */
export function renameGraph(graph: DrawnGraph, naming: Names): DrawnGraph {
  const { decisions, end } = graph;
  const named: DrawnGraph = {
    ...graph,
    decisions: [valueName(naming, decisions[0]), valueName(naming, decisions[1])],
  };
  if (end.kind === 'disconnected') return named;
  const chain = end.chain.map(({ node, execution, witness }) => ({
    node,
    execution: renameProcesses(execution, naming),
    witness: witness && renameProcesses(witness, naming),
  }));
  return { ...named, end: { ...end, chain } };
}
