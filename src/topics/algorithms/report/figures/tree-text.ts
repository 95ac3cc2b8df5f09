import { COLOURS } from '../../../../draw/layout/looks.js';
import { ASCII, UNICODE } from '../../../../draw/render/glyphs.js';
import { accessible, escapeMermaid } from '../../../../draw/render/mermaid.js';
import { type ConfigurationTree, nodeText } from './configuration-tree.js';

/**
 * The configurations of a bivalence argument as an indented list. In each level, only the followed
 * node has children. It comes last, so that they are directly below it.
 */
export function treeText({ caption, levels, relation }: ConfigurationTree, ascii: boolean): string {
  const glyphs = ascii ? ASCII : UNICODE;
  const lines = levels.flatMap(({ name, nodes, followed }, level) => {
    const ordered = [
      ...nodes.filter((_, i) => i !== followed),
      ...nodes.filter((_, i) => i === followed),
    ];
    return ordered.map((node, i) => {
      const words = glyphs.text(nodeText(node));
      if (level === 0) return words;
      const branch = glyphs.line(i === nodes.length - 1 ? '└─' : '├─');
      return `${'   '.repeat(level - 1)}${branch} ${name}, ${words}`;
    });
  });
  const related = relation === undefined ? [] : [`The last two are related by ${relation}.`];
  const sentences = [...related, ...caption.split(/(?<=\.) /)];
  return [...lines, '', ...sentences.map(glyphs.text), ''].join('\n');
}

/** The tree as a Mermaid flowchart. */
export function treeMermaid({ title, levels, relation }: ConfigurationTree): string {
  const lines = levels.flatMap(({ name, nodes, followed }, level) =>
    nodes.map(({ lines, valence, tone }, i) => {
      const label = [...lines, valence].map(escapeMermaid).join('<br>');
      const node = `c${level}_${i}["${label}"]:::${tone}`;
      if (level === 0) return node;
      const parent = `c${level - 1}_${levels[level - 1]!.followed}`;
      return `${parent} ${i === followed ? '==>' : '-->'}|${name}| ${node}`;
    }),
  );
  const last = levels.length - 1;
  const { band, lit, change, lost, ink, paper } = COLOURS;
  const body = [
    accessible('accTitle', title),
    ...lines,
    ...(relation ? [`c${last}_0 -.-|"${escapeMermaid(relation)}"| c${last}_1`] : []),
    `classDef zero fill:${band[0]},color:${ink[0]}`,
    `classDef one fill:${lit[0]},color:${paper[0]}`,
    `classDef bivalent fill:${change[0]},color:${ink[0]},stroke:${lost[0]},stroke-width:3px`,
  ];
  return `flowchart TB\n${body.map((it) => `  ${it}\n`).join('')}`;
}
