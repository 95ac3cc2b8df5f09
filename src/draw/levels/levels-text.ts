import { decisionPhrases } from '../model/decision.js';
import { symbolOf } from '../model/picture.js';
import { ASCII, UNICODE } from '../render/glyphs.js';
import { accessible, escapeMermaid } from '../render/mermaid.js';
import { type TextOptions, textParagraph } from '../render/text.js';
import type { LevelCell, ProofLevels } from './proof-levels.js';

/** Each level as a sketch in the notation of chains. */
export function levelsText(
  { rows, lead, definitions = [], caption }: ProofLevels,
  { width = 80, ascii }: TextOptions,
): string {
  const { text } = ascii ? ASCII : UNICODE;
  const prose = (words: string | undefined): readonly string[] =>
    words ? textParagraph(text(words), width) : [];
  const blocks = rows.map(({ heading, cost, explanation, cells }) => {
    const lines = cells.map((it) => `  ${text(signOf(it)).padEnd(3)} ${text(it.notation)}`);
    const column = Math.max(...lines.map((it) => it.length));
    const commented = cells.map(({ name, step, isOpened }, i) => {
      const comment = [name, step].filter(Boolean).join(': ') + (isOpened ? ' (opened below)' : '');
      return comment ? `${lines[i]!.padEnd(column)}  # ${text(comment)}` : lines[i]!;
    });
    return [...prose(`${heading} (${cost})`), ...prose(explanation), ...commented];
  });
  const all = [prose(lead), definitions.flatMap(prose), ...blocks, prose(caption)].filter(
    (it) => it.length > 0,
  );
  return all.map((it) => `${it.join('\n')}\n`).join('\n');
}

/** A flowchart with one subgraph per level. The opened ≈ is a thick line. */
export function levelsMermaid({ title, rows, sketchNote }: ProofLevels): string {
  const body = rows.flatMap(({ heading, cost, cells }, r) => [
    `subgraph l${r}["${escapeMermaid(`${heading} (${cost})`)}"]`,
    'direction LR',
    ...cells.map((it, i) => {
      const node = `l${r}e${i}["${nodeLines(it).map(escapeMermaid).join('<br>')}"]`;
      const edge = `${it.isOpened ? '===' : '---'}|"${escapeMermaid(signOf(it))}"|`;
      return i === 0 ? node : `l${r}e${i - 1} ${edge} ${node}`;
    }),
    'end',
    ...(r > 0 ? [`l${r - 1} --> l${r}`] : []),
  ]);
  const note = sketchNote ? [`sketch["${escapeMermaid(sketchNote)}"]`] : [];
  return `${['flowchart TB', accessible('accTitle', title), ...note, ...body].join('\n  ')}\n`;
}

function nodeLines({ name, notation, diagram: { decision } }: LevelCell): readonly string[] {
  return [name, notation, decision && decisionPhrases(decision).join(' ')].flatMap(
    (it) => it || [],
  );
}

function signOf({ relation }: LevelCell): string {
  const { sign = '', witness = '' } = relation ? symbolOf(relation) : {};
  return sign + witness;
}
