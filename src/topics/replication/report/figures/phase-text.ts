import stringWidth from 'fast-string-width';
import { type TextOptions, textParagraph } from '../../../../draw/render/text.js';
import { visible } from '../../../../support/text/escape.js';
import {
  detailsText,
  PHASE_KEYS,
  type PhaseDiagram,
  type PhaseMessage,
  type PhaseStep,
} from './phase-diagram.js';

/** The words of a step get this many columns, however many lanes there are. */
const NARROWEST = 40;

/**
 * The phases of a ballot-based protocol as text. Each server has a vertical lane, and time runs
 * downwards with a row for each step.
 */
export function phaseText(diagram: PhaseDiagram, { width = 80, legend }: TextOptions): string {
  const { steps, messages, caption } = diagram;
  const names = diagram.lanes.map(visible);
  const widths = names.map((it) => Math.max(4, stringWidth(it) + 1));
  const room = Math.max(NARROWEST, width - widths.reduce((sum, it) => sum + it, 0));
  const sent = steps.map((): PhaseMessage[] => []);
  for (const it of messages) sent[it.from]!.push(it);
  const lines = names.map(() => '│');
  const inOrder = [...steps.entries()].sort(([, a], [, b]) => a.column - b.column);
  const rows = inOrder.flatMap(([i, step]) => {
    if (step.kind === 'arrival') return [];
    const signs = signsOf(diagram, step, sent[i]!);
    const first = rowOf(lines, signs, widths);
    lines[step.lane] = step.kind === 'crash' ? ' ' : '│';
    const words = textParagraph(
      `${names[step.lane]} ${stepWords(diagram, step, sent[i]!)}`,
      room - 2,
    );
    return words.map((it, k) => (k === 0 ? first : `${rowOf(lines, new Map(), widths)}  `) + it);
  });
  const header = names.map((it, i) => it + ' '.repeat(widths[i]! - stringWidth(it))).join('');
  const remarks = [legend === false ? '' : keysOf(diagram).join(', '), caption ?? ''];
  const below = remarks.filter(Boolean).flatMap((it) => textParagraph(it, width));
  return [header.trimEnd(), ...rows, ...(below.length > 0 ? ['', ...below] : []), ''].join('\n');
}

const FATES = { lost: 'ø', 'in transit': '◦' } as const;

/** The signs in a step's row, by lane. */
function signsOf(
  { steps }: PhaseDiagram,
  step: PhaseStep,
  sent: readonly PhaseMessage[],
): ReadonlyMap<number, string> {
  const signs = new Map([[step.lane, step.kind === 'crash' ? 'X' : '●']]);
  for (const it of sent) if (it.fate !== 'received') signs.set(it.lane, FATES[it.fate]);
  for (const it of sent.filter((it) => it.fate === 'received')) {
    const { lane } = steps[it.to]!;
    signs.set(lane, lane < step.lane ? '◄' : '►');
  }
  return signs;
}

/** The lanes' lines, with a horizontal line that joins the signs. */
function rowOf(
  lines: readonly string[],
  signs: ReadonlyMap<number, string>,
  widths: readonly number[],
): string {
  const [first, last] = [Math.min(...signs.keys()), Math.max(...signs.keys())];
  const cells = lines.map((line, lane) => {
    const fill = lane >= first && lane < last ? '─' : ' ';
    return (signs.get(lane) ?? (fill === ' ' ? line : fill)).padEnd(widths[lane]!, fill);
  });
  return cells.join('');
}

function stepWords(
  { steps }: PhaseDiagram,
  { heading, details, violates }: PhaseStep,
  sent: readonly PhaseMessage[],
): string {
  const marked = details.map((it) => ({ text: it.isMarked ? `* ${it.text}` : it.text }));
  const isIdle = (it: PhaseMessage): boolean =>
    it.fate === 'received' && steps[it.to]!.kind === 'arrival';
  return [
    heading,
    ...(details.length > 0 ? [`(${detailsText(marked)})`] : []),
    ...(sent.length > 0 && sent.every(isIdle) ? [PHASE_KEYS.arrival] : []),
    ...(violates ? [PHASE_KEYS.violation] : []),
  ].join(' ');
}

function keysOf({ steps, messages, ballots }: PhaseDiagram): readonly string[] {
  const isMarked = steps.some(({ details }) => details.some((it) => it.isMarked));
  return [
    ...Object.entries({ received: '►', ...FATES })
      .filter(([fate]) => messages.some((it) => it.fate === fate))
      .map(([fate, sign]) => `${sign} ${fate}`),
    ...(isMarked ? [`* ${PHASE_KEYS.marked}`] : []),
    ...(ballots.length > 0 ? [PHASE_KEYS.ballot] : []),
  ];
}
