import { groupBy } from '../../../support/collections/groups.js';
import { delivered, intervals, type RestorableState } from '../pattern.js';
import type { Findings } from './findings.js';
import { messageLabel } from './message-names.js';
import { labelOf } from './text.js';

/**
 * The rollback-dependency graph for Graphviz. A node is an interval, named after the preceding
 * state, and is filled if it is undone. An edge is labelled with its messages.
 */
export function recoveryDot({ subject, recovery: { pattern, line } }: Findings): string {
  const { run, names } = subject;
  const nodes = pattern.states.flatMap((states, p) => [
    `  subgraph "cluster p${p}" {`,
    `    label=${quoted(names[p] ?? '')};`,
    '    color=none;',
    ...states
      .slice(0, -1)
      .map(
        (it, x) =>
          `    ${node(p, x)} [${nodeAttributes(stateText(subject, p, it), x >= line[p]!)}];`,
      ),
    '  }',
  ]);
  const [sent, received] = intervals(pattern);
  const parallel = groupBy(delivered(pattern), (m) => {
    const { from, to } = run.messages[m]!;
    return `${node(from, sent[m]!)} -> ${node(to, received[m]!)}`;
  });
  const edges = [...parallel].map(([edge, all]) => {
    const labels = all.map((m) => messageLabel(subject, pattern, m));
    return `  ${edge} [label=${quoted(labels.join(', '))}];`;
  });
  const next = pattern.states.flatMap((states, p) =>
    states.slice(2).map((_, x) => `  ${node(p, x)} -> ${node(p, x + 1)} [style=bold];`),
  );
  return [
    'digraph "rollback dependencies" {',
    '  rankdir=LR;',
    '  node [shape=box];',
    ...nodes,
    ...next,
    ...edges,
    '}',
    '',
  ].join('\n');
}

function stateText(
  subject: Findings['subject'],
  process: number,
  { kind, checkpoint }: RestorableState,
): string {
  if (kind === 'initial') return 'initial';
  const name = `${checkpoint}${labelOf(subject, process, checkpoint)}`;
  return kind === 'replayed' ? `replayed from ${name}` : name;
}

function nodeAttributes(label: string, isUndone: boolean): string {
  return `label=${quoted(label)}${isUndone ? ' style=filled fillcolor=gray80' : ''}`;
}

function node(process: number, interval: number): string {
  return `"p${process}.${interval}"`;
}

function quoted(text: string): string {
  return `"${text.replace(/[\\"]/gu, '\\$&')}"`;
}
