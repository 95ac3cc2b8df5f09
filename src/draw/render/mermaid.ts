import { isFault } from '../../lower-bound/failures/omissions.js';
import { visible } from '../../text/escape.js';
import type { Column } from '../layout/grid.js';
import { edgesOf, nodeName, type Ring } from '../layout/ring.js';
import { omissionWords } from '../model/describe.js';
import type { Arrow, Diagram, Mark, Row } from '../model/diagram.js';
import { type ChainOutline, linkCount, OPENED_NOTE, outlineLines } from '../model/outline.js';
import { type Picture, type PictureCell, signOf } from '../model/picture.js';

/**
 * Renders a picture as a Mermaid sequence diagram. Time runs downwards, so executions are stacked
 * vertically. Highlights and changes are described in words.
 */
export function mermaid({ title, description, cells, caption, notes }: Picture): string {
  const processes = Math.max(0, ...cells.map((cell) => cell.diagram.rows.length));
  const allProcesses = processes > 1 ? `p0,p${processes - 1}` : 'p0';
  const remarks = caption === undefined ? notes : [caption, ...notes];
  return [
    'sequenceDiagram',
    `  accTitle: ${escapeMermaid(title)}`,
    `  accDescr: ${escapeMermaid(description)}`,
    ...Array.from({ length: processes }, (_, p) => `  participant p${p}`),
    ...cells.flatMap((cell) => cellLines(cell, allProcesses)),
    ...remarks.map((line) => note(allProcesses, escapeMermaid(line))),
    '',
  ].join('\n');
}

function note(processes: string, words: string): string {
  return `  Note over ${processes}: ${words}`;
}

function cellLines(
  { name = '', relation, diagram }: PictureCell,
  allProcesses: string,
): readonly string[] {
  const { sign, witness } = relation === undefined ? { sign: '', witness: '' } : signOf(relation);
  const heading = `${sign}${witness} ${name}`.trim();
  return [
    ...(heading === '' ? [] : [note(allProcesses, escapeMermaid(heading))]),
    ...diagram.rows.flatMap(rowLines),
    ...diagram.columns.flatMap((column, i) => [
      ...headerWords(column).map((words) => note(allProcesses, words)),
      ...columnLines(diagram, i),
    ]),
  ];
}

function headerWords(column: Column): readonly string[] {
  if (column.kind === 'event') return [];
  return column.kind === 'round'
    ? [`round ${column.round}`]
    : [`rounds ${column.from} to ${column.to} not shown`];
}

function rowLines({ process, value, changed, omits, isByzantine }: Row): readonly string[] {
  const about = (words: string, isChanged: boolean) =>
    note(`p${process}`, `${words}${isChanged ? ' (changed)' : ''}`);
  return [
    ...(value === undefined ? [] : [about(escapeMermaid(value === '' ? '__' : value), changed)]),
    ...(omits === undefined ? [] : [about(omissionWords(omits.kinds), omits.changed)]),
    ...(isByzantine ? [about('Byzantine', false)] : []),
  ];
}

/** Lists the messages sent in a column first, followed by the other events. */
function columnLines({ arrows, marks, rows }: Diagram, column: number): readonly string[] {
  const nameOf = (row: number) => `p${rows[row]!.process}`;
  const messages = arrows
    .filter((arrow) => arrow.from.column === column)
    .map((it) => `  ${nameOf(it.from.row)}${arrowSign(it)}${nameOf(it.to.row)}: ${arrowWords(it)}`);
  const events = marks
    .filter((mark) => mark.at.column === column && mark.kind !== 'compute')
    .map((mark) => note(nameOf(mark.at.row), markWords(mark)));
  return [...messages, ...events];
}

function arrowSign({ fate, tampered }: Arrow): string {
  if (fate === 'received' && tampered) return '-->>';
  return { received: '->>', lost: '--x', unseen: '--)' }[fate];
}

/** Mermaid does not allow a message without text. */
function arrowWords({ label, fate, omitted, tampered, emphasis, changed }: Arrow): string {
  const loss = isFault(omitted) ? `not ${{ send: 'sent', receive: 'received' }[omitted]}` : 'lost';
  const words = [
    ...(label === undefined ? [] : [escapeMermaid(label)]),
    ...(tampered ? [tampered] : fate === 'lost' ? [loss] : []),
    ...(fate === 'unseen' ? ['never received'] : []),
    ...(emphasis === 'lit' ? ['seen'] : []),
    ...(changed ? ['changed'] : []),
  ];
  return words.length === 0 ? '#8203;' : words.join(', ');
}

const VERBS = {
  compute: 'computes',
  decide: 'decides',
  crash: 'crashes',
  checkpoint: 'checkpoint',
};

function markWords({ kind, text, changed }: Mark): string {
  const value = text === undefined ? '' : ` ${escapeMermaid(text)}`;
  return `${VERBS[kind]}${value}${changed ? ' (changed)' : ''}`;
}

/**
 * Replaces anything that could end a statement, block or code fence with a Mermaid entity code.
 * This covers all special characters and the word `end`.
 */
export function escapeMermaid(text: string): string {
  return visible(text).replace(
    /\be(?=nd\b)|[^\p{L}\p{N} .,()/+=^~≁→·_-]/giu,
    (character) => `#${character.codePointAt(0)};`,
  );
}

/** Renders a chain's lemmas as a Mermaid flowchart. */
export function mermaidOutline(outline: ChainOutline): string {
  const lines = outlineLines(outline, 5);
  const parents: number[] = [];
  const edges = lines.flatMap(({ path }, i) => {
    parents[path.length] = i;
    return path.length === 0 ? [] : [`  n${parents[path.length - 1]} --> n${i}`];
  });
  const nodes = lines.map(
    ({ title, length }, i) => `  n${i}["${escapeMermaid(title)}<br/>${linkCount(length)}"]`,
  );
  return [
    'flowchart LR',
    `  accTitle: ${escapeMermaid(outline.title)}`,
    ...nodes,
    ...edges,
    `  note["${OPENED_NOTE}; at most five levels"]`,
    '',
  ].join('\n');
}

/** A ring as a Mermaid flowchart, once for each window. */
export function mermaidRing(ring: Ring): string {
  const windows = ring.windows.flatMap(({ title, members }, w) => [
    `  subgraph w${w}["${escapeMermaid(title)}"]`,
    ...ring.nodes.map(
      (it, i) =>
        `    w${w}n${i}(["${escapeMermaid(nodeName(it))}"])${members.includes(i) ? ':::lit' : ''}`,
    ),
    ...edgesOf(ring).map(
      (it) => `    w${w}n${it.from} ${it.isMutual ? '<' : ''}--> w${w}n${it.to}`,
    ),
    '  end',
  ]);
  const lit = '  classDef lit stroke:#005f9e,stroke-width:4px';
  return ['flowchart TB', `  accTitle: ${escapeMermaid(ring.title)}`, ...windows, lit, ''].join(
    '\n',
  );
}
