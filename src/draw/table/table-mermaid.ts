import { decisionPhrases } from '../model/decision.js';
import { signOf } from '../model/picture.js';
import { accessible, escapeMermaid } from '../render/mermaid.js';
import { headingOf, openingOf, type ProofTable, type TableCell } from './table.js';

/** A flowchart with one subgraph per row. The opened ≈ is a thick line. */
export function tableMermaid(table: ProofTable): string {
  const { title, rows, sketchNote, contradiction } = table;
  // A question needs its setting and its definitions as well as its task.
  const isQuestion = table.task !== undefined || table.sizes !== undefined;
  const instructions = isQuestion ? openingOf(table).join(' ') : table.otherAnswers;
  const body = rows.flatMap((row, r) => [
    `subgraph l${r}["${escapeMermaid(headingOf(row) || ' ')}"]`,
    'direction LR',
    ...row.cells.map((it, i) => {
      const node = `l${r}e${i}["${nodeLines(it).map(escapeMermaid).join('<br>')}"]`;
      const edge = `${it.isOpened ? '===' : '---'}|"${escapeMermaid(signOf(it))}"|`;
      return i === 0 ? node : `l${r}e${i - 1} ${edge} ${node}`;
    }),
    'end',
    ...(r > 0 ? [`l${r - 1} --> l${r}`] : []),
  ]);
  const note = sketchNote ? [`sketch["${escapeMermaid(sketchNote)}"]`] : [];
  const task = instructions ? [`task["${escapeMermaid(instructions)}"]`] : [];
  const end = contradiction
    ? [`l${rows.length - 1} --> result["${escapeMermaid(contradiction)}"]`]
    : [];
  const lines = ['flowchart TB', accessible('accTitle', title), ...note, ...task, ...body, ...end];
  return `${lines.join('\n  ')}\n`;
}

function nodeLines({ name, notation, diagram: { decision } }: TableCell): readonly string[] {
  return [name, notation, decision && decisionPhrases(decision).join(' ')].flatMap(
    (it) => it || [],
  );
}
