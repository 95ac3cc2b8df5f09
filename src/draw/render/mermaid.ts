import { isFault } from '../../model/failures/omissions.js';
import { isBoxed } from '../layout/diagram/axes/axis-of.js';
import { decisionPhrases } from '../model/decision.js';
import { omissionText } from '../model/describe.js';
import {
  type Arrow,
  type Diagram,
  forgedWords,
  hasCrashAtStart,
  type Mark,
  type Row,
} from '../model/diagram.js';
import type { Column } from '../model/grid.js';
import { plainLabel } from '../model/label-parts.js';
import { MARK_NAMES } from '../model/mark-names.js';
import { type ChainOutline, linkCount, OPENED_NOTE, outlineLines } from '../model/outline.js';
import { type Picture, type PictureCell, signOf } from '../model/picture.js';
import { edgesOf, nodeName, type Ring } from '../model/ring.js';
import { roundLabel } from '../model/round-label.js';

/** A zero-width space, for places where Mermaid requires text. */
const BLANK = '#8203;';

/**
 * Renders a picture as a Mermaid sequence diagram. Time runs downwards, so executions are stacked
 * vertically. Highlights and changes are described in words.
 */
export function mermaid({ title, description, cells, caption, notes }: Picture): string {
  const rows = cells.flatMap((cell) => cell.diagram.rows).sort((a, b) => a.process - b.process);
  const participants = new Map(rows.map(({ process, name }) => [`p${process}`, name]));
  const ids = [...participants.keys()];
  const allProcesses = ids.length > 1 ? `${ids[0]},${ids.at(-1)}` : (ids[0] ?? 'p0');
  const remarks = caption === undefined ? notes : [caption, ...notes];
  return [
    'sequenceDiagram',
    `  ${accessible('accTitle', title)}`,
    `  ${accessible('accDescr', description)}`,
    ...[...participants].map(([id, name]) => participant(id, name)),
    ...cells.flatMap((cell) => cellLines(cell, allProcesses)),
    ...remarks.map((line) => note(allProcesses, escapeMermaid(line))),
    '',
  ].join('\n');
}

/** The front matter that gives any Mermaid diagram a visible title. */
export function mermaidTitle(title: string): string {
  // A JSON string is a YAML string. Backticks could end the code fence around the diagram.
  const quoted = JSON.stringify(plainLabel(title)).replaceAll('`', '\\u0060');
  return `---\ntitle: ${quoted}\n---\n`;
}

/** A line that adds a caption to any flowchart. */
export function flowchartCaption(caption: string): string {
  return `  caption["${escapeMermaid(caption)}"]\n`;
}

function participant(id: string, name = id): string {
  return name === id
    ? `  participant ${id}`
    : `  participant ${id} as ${escapeMermaid(name) || BLANK}`;
}

/** A note over two processes has room for this many characters. Mermaid wraps only on request. */
const NOTE_WIDTH = 30;

function note(processes: string, words: string): string {
  // A note over one process grows with its text, until it covers its neighbours.
  const room = processes.includes(',') ? NOTE_WIDTH : 2 * NOTE_WIDTH;
  return `  Note over ${processes}:${words.length > room ? 'wrap:' : ''} ${words}`;
}

function cellLines(cell: PictureCell, allProcesses: string): readonly string[] {
  const { name = '', diagram } = cell;
  const heading = `${signOf(cell)} ${name}`.trim();
  return [
    ...(heading === '' ? [] : [note(allProcesses, escapeMermaid(heading))]),
    ...diagram.rows.flatMap((row) => rowLines(row, diagram.violation)),
    ...diagram.columns.flatMap((column, i) => [
      ...headerText(column, diagram.roundWord).map((words) => note(allProcesses, words)),
      ...columnLines(diagram, i),
    ]),
    ...(diagram.decision
      ? [note(allProcesses, escapeMermaid(decisionPhrases(diagram.decision).join(' ')))]
      : []),
  ];
}

function headerText(column: Column, word?: string): readonly string[] {
  if (column.kind === 'event') return [];
  return column.kind === 'round'
    ? [escapeMermaid(roundLabel(column.round, word))]
    : [`rounds ${column.from} to ${column.to} not shown`];
}

function rowLines(row: Row, violation: Diagram['violation']): readonly string[] {
  const { process, value, changed, omits, isByzantine } = row;
  const about = (words: string, isChanged: boolean) =>
    note(`p${process}`, isChanged ? `${words} (${markedWord('changed', violation)})` : words);
  return [
    ...(value === undefined ? [] : [about(escapeMermaid(value === '' ? '__' : value), changed)]),
    ...(omits === undefined ? [] : [about(omissionText(omits.kinds), omits.changed)]),
    ...(isByzantine ? [about('Byzantine', false)] : []),
  ];
}

/** Lists a column's events: the crashes at its start, its messages, and then the others. */
function columnLines(diagram: Diagram, column: number): readonly string[] {
  const { arrows, marks, rows } = diagram;
  const nameOf = (row: number) => `p${rows[row]!.process}`;
  const messages = arrows
    .filter((arrow) => arrow.from.column === column)
    .map((it) => {
      const [from, to] = [nameOf(it.from.row), nameOf(it.to.row)];
      return `  ${from}${arrowSymbol(it)}${to}: ${arrowText(it, diagram)}`;
    });
  const events = marks.filter(
    (mark) => mark.at.column === column && (mark.kind !== 'compute' || mark.text),
  );
  const isFirst = ({ kind, at }: Mark) => kind === 'crash' && hasCrashAtStart(diagram, at);
  const noteOf = (mark: Mark) => note(nameOf(mark.at.row), markText(mark, diagram));
  const later = events.filter((mark) => !isFirst(mark));
  return [...events.filter(isFirst).map(noteOf), ...messages, ...later.map(noteOf)];
}

function arrowSymbol({ fate, tampered }: Arrow): string {
  if (fate === 'received' && tampered) return '-->>';
  return { received: '->>', lost: '--x', unseen: '--)' }[fate];
}

function arrowText(arrow: Arrow, diagram: Diagram): string {
  const { violation } = diagram;
  const { label, fate, omitted, tampered, emphasis, changed } = arrow;
  const loss = isFault(omitted) ? `not ${{ send: 'sent', receive: 'received' }[omitted]}` : 'lost';
  const words = [
    ...(label === undefined ? [] : [escapeMermaid(label)]),
    ...(tampered === 'forged' ? [forgedWords(diagram)] : []),
    ...(fate === 'lost' ? [tampered ?? loss] : []),
    ...(fate === 'unseen' ? [MARK_NAMES.unseen] : []),
    ...(emphasis === 'lit' ? [markedWord('seen', violation)] : []),
    ...(changed ? [markedWord('changed', violation)] : []),
    ...(arrow.tells ? [MARK_NAMES.tells] : []),
  ];
  return words.length === 0 ? BLANK : words.join(', ');
}

/** A counterexample has its own words for the marked messages. */
function markedWord(fallback: string, violation: Diagram['violation']): string {
  return violation ? escapeMermaid(violation.path) : fallback;
}

const VERBS = {
  compute: 'computes',
  decide: 'decides',
  crash: 'crashes',
  checkpoint: 'checkpoint',
};

function markText(mark: Mark, diagram: Diagram): string {
  const { violation } = diagram;
  const { kind, text, changed, isWrong } = mark;
  if (isBoxed(diagram, mark)) return escapeMermaid(text ?? '');
  const value = text === undefined ? '' : ` ${escapeMermaid(text)}`;
  if (isWrong && violation) return `${VERBS[kind]}${value} (${escapeMermaid(violation.decisions)})`;
  return `${VERBS[kind]}${value}${changed ? ` (${markedWord('changed', violation)})` : ''}`;
}

/**
 * Replaces anything that could end a statement, block or code fence with a Mermaid entity code.
 * This covers all special characters and the word `end`.
 */
export function escapeMermaid(text: string): string {
  return plainLabel(text).replace(
    /\be(?=nd\b)|[^\p{L}\p{N} .,()/+=^~≁→·_-]/giu,
    (character) => `#${character.codePointAt(0)};`,
  );
}

/**
 * A title or description for screen readers. Mermaid reads it to the end of the line and does not
 * decode entity codes there, so characters that could start markup get their full-width forms.
 */
export function accessible(key: 'accTitle' | 'accDescr', text: string): string {
  const plain = plainLabel(text).replace(/[#%&<>`]/g, (it) =>
    String.fromCharCode(it.charCodeAt(0) + 0xfee0),
  );
  return `${key}: ${plain.trim() || 'Diagram'}`;
}

/** Renders a chain's lemmas as a Mermaid flowchart. */
export function mermaidOutline(outline: ChainOutline): string {
  const lines = outlineLines(outline, 5);
  // The latest node at each depth. The lines are in preorder, so a node's parent is one level up.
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
    `  ${accessible('accTitle', outline.title)}`,
    ...nodes,
    ...edges,
    `  note["${OPENED_NOTE}; at most five levels"]`,
    '',
  ].join('\n');
}

/**
 * The ring of a Byzantine impossibility proof as a Mermaid flowchart. It is repeated for each
 * window, which is a set of nodes that act as the correct processes of one execution.
 */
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
  return ['flowchart TB', `  ${accessible('accTitle', ring.title)}`, ...windows, lit, ''].join(
    '\n',
  );
}
