import type { Diagnostic } from '../../input/diagnostic.js';
import { escapeMarkdown, escapeXml } from '../../text/escape.js';
import type { Assignment } from '../grading/assignment.js';
import {
  diagnosticsFor,
  type Grade,
  mostPoints,
  openGrades,
  pointsOf,
  type StudentGrades,
  totalOf,
} from '../grading/grade.js';

/** Maximum number of errors shown per answer; later ones are often consequences. */
const MOST_SHOWN = 5;

interface Block {
  readonly kind: 'heading' | 'paragraph' | 'item';
  readonly text: string;
  readonly hint?: string | undefined;
}

/** One student's feedback, as Markdown. */
export function feedbackMarkdown(assignment: Assignment, grades: StudentGrades): string {
  const marks = { heading: '## ', paragraph: '', item: '- ' };
  const blocks = blocksOf(assignment, grades).map(({ kind, text, hint }, i, all) => {
    const gap = kind === 'item' && all[i - 1]?.kind === 'item' ? '' : '\n';
    const advice = hint ? `  (${escapeMarkdown(hint)})\n` : '';
    return `${gap}${marks[kind]}${escapeMarkdown(text)}\n${advice}`;
  });
  return `# ${escapeMarkdown(`${assignment.title}: ${grades.student.name}`)}\n${blocks.join('')}`;
}

/** The feedback as an HTML fragment, for a Moodle comment. */
export function feedbackHtml(assignment: Assignment, grades: StudentGrades): string {
  const blocks = blocksOf(assignment, grades).map(({ kind, text, hint }) => {
    const html = linesHtml(hint ? `${text}\n(${hint})` : text);
    return `<p>${kind === 'heading' ? `<strong>${html}</strong>` : html}</p>`;
  });
  return blocks.join('');
}

/** The feedback as a complete HTML page. */
export function feedbackPage(assignment: Assignment, grades: StudentGrades): string {
  const title = escapeXml(`${assignment.title}: ${grades.student.name}`);
  const head = `<html lang="${assignment.texts.language}"><meta charset="utf-8">`;
  const body = `<h1>${title}</h1>${feedbackHtml(assignment, grades)}`;
  return `<!doctype html>\n${head}<title>${title}</title>\n${body}</html>\n`;
}

export function linesHtml(text: string): string {
  return text.split('\n').map(escapeXml).join('<br>');
}

/** The first error in each answer, one per line. */
export function remarks(assignment: Assignment, { grades }: StudentGrades): string {
  const lines = grades.flatMap((it) => {
    const [first] = diagnosticsFor(it, assignment.hints);
    if (first === undefined) return [];
    const place = first.at ? `, ${assignment.texts.feedback.line} ${first.at.line}` : '';
    return [`${it.part?.name ?? it.file}${place}: ${messageOf(first, assignment)}`];
  });
  return lines.join('\n');
}

function blocksOf(assignment: Assignment, own: StudentGrades): readonly Block[] {
  const { earned, changed } = assignment.texts.feedback;
  const { total, comment = '' } = own.override ?? {};
  const open = openGrades(own);
  return [
    ...paragraphs(
      earned(totalOf(own), mostPoints(assignment)),
      total !== undefined && changed,
      ...comment.split('\n'),
    ),
    ...own.grades.flatMap((it) => section(it, assignment, open.includes(it))),
  ];
}

function section(grade: Grade, assignment: Assignment, isOpen: boolean): readonly Block[] {
  const { part, file = '', status, tally, proven, notes = [], override } = grade;
  const words = assignment.texts.feedback;
  const heading = part
    ? `${part.name}: ${words.earned(pointsOf(grade), part.points)}`
    : file.split('/').at(-1)!;
  return [
    { kind: 'heading', text: heading },
    ...faults(grade, assignment),
    ...paragraphs(
      status === 'right' && words.right(proven?.[0]),
      status === 'wrong' &&
        tally &&
        tally.right < tally.of &&
        words[tally.unit](tally.right, tally.of),
      isOpen && words.open,
      override !== undefined && words.changed,
      notes.length > 0 && `${words.note}: ${notes.join('; ')}`,
    ),
  ];
}

/** Lists an answer's errors, without repeating a hint. */
function faults(grade: Grade, assignment: Assignment): readonly Block[] {
  const { place, more } = assignment.texts.feedback;
  const all = diagnosticsFor(grade, assignment.hints);
  const shown = all.slice(0, MOST_SHOWN).map(
    (it, i): Block => ({
      kind: 'item',
      text: (it.at ? `${place(it.at.line, it.at.column)}: ` : '') + messageOf(it, assignment),
      hint: it.hint === all[i - 1]?.hint ? undefined : it.hint,
    }),
  );
  const left = all.length - shown.length;
  return left > 0 ? [...shown, { kind: 'item', text: more(left) }] : shown;
}

function messageOf({ code, message }: Diagnostic, { texts, hints }: Assignment): string {
  const kind =
    hints === 'none' && code.startsWith('link.') ? undefined : texts.feedback.faults[code];
  return kind ? `${kind} – ${message}` : message;
}

function paragraphs(...texts: readonly (string | false | undefined)[]): readonly Block[] {
  return texts.flatMap((text) => (text ? [{ kind: 'paragraph', text }] : []));
}
