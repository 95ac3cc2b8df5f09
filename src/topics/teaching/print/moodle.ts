import { bytesOf } from '../../../support/input/bytes.js';
import { escapeXml } from '../../../support/text/escape.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import {
  choiceWord,
  chosenProcess,
  type Exercise,
  firstInAnswers,
  type Question,
} from '../exercise.js';
import { prose, type Wording } from '../prose.js';
import { checkDigits } from '../salted-seed.js';
import { exerciseKeys, type Worksheet } from '../worksheet.js';
import { alternativeText } from './alternative-text.js';
import { inline, paragraph, preformatted, tableText } from './html.js';
import { preface } from './preface.js';
import { isSolutionPrinted, pictureOf, solutionOf, tableOf, withOwnText } from './sheet-blocks.js';
import { unpagedSvg } from './sheet-figure.js';
import type { SheetStyle } from './sheet-style.js';
import { namesInFiles, sheetTitle } from './sheet-text.js';

/**
 * Worksheets as Moodle XML, for a question bank. Moodle grades questions with short answers; a
 * chain is an essay. The variants of an exercise share a category, from which a quiz can draw one.
 */
export function moodle(sheets: Worksheet | readonly Worksheet[], style: SheetStyle): string {
  const variants = [...new Map([sheets].flat().map((it) => [it.variant, it])).values()];
  const first = variants[0]!;
  const path = [style.course ?? 'sameview', sheetTitle(first)];
  const questions = first.list.tasks.flatMap((task, i) => [
    ...(variants.length > 1
      ? [category([...path, `${i + 1}. ${task.kind === 'generated' ? task.type : task.name}`])]
      : []),
    ...variants.map((sheet) => questionText(sheet, i, style)),
  ]);
  const xmlDeclaration = '<?xml version="1.0" encoding="UTF-8"?>';
  return [xmlDeclaration, '<quiz>', category(path), ...questions, '</quiz>', ''].join('\n');
}

/** A slash in a name is doubled, and must not be adjacent to a separator slash. */
function category(names: readonly string[]): string {
  const path = names.map((it) =>
    escapeXml(it.replaceAll('/', '//').replace(/^(?=\/)|(?<=\/)$/g, ' ')),
  );
  const text = `<text>$course$/${path.join('/')}</text>`;
  return `<question type="category"><category>${text}</category></question>`;
}

/** Moodle can grade only short answers itself. */
export function isEssay({ questions }: Exercise): boolean {
  return questions.length === 0;
}

function questionText(sheet: Worksheet, index: number, style: SheetStyle): string {
  const exercise = sheet.exercises[index]!;
  const task = sheet.list.tasks[index]!;
  const { title, quizTask = exercise.task, table, questions, chain } = exercise;
  const { naming = DEFAULT_NAMES } = style;
  const asked = pictureOf(exercise, sheet, { ...style, isSolved: false });
  const answer = solutionOf(exercise, sheet);
  const named = (text: Wording) => prose(text, naming);
  const essay = isEssay(exercise) ? chain : undefined;
  const id = checkDigits([sheet.variant, ...exerciseKeys(sheet)].join(), 9);
  const file = `exercise-${index + 1}-${id}.svg`;
  const alt = asked && escapeXml(alternativeText(asked, sheet.texts));
  const statement = [
    ...[...preface(sheet, [task], style), withOwnText(task, named(quizTask))].map(paragraph),
    ...(asked ? [`<p><img src="@@PLUGINFILE@@/${file}" alt="${alt}"></p>`] : []),
    ...(table ? [tableText(tableOf(exercise))] : []),
    ...(chain ? [paragraph(named((it) => namesInFiles(task, sheet, it).join(' ')))] : []),
    ...(essay ? [preformatted(essay.form)] : []),
  ];
  const word = (choice: string) =>
    chosenProcess(choice, naming) ??
    choiceWord(choice, sheet.texts, firstInAnswers(naming, sheet.firstInChains));
  const body = [
    ...statement.filter(Boolean).map(escapeBraces),
    ...questions.map(
      (it) => `<div>${escapeBraces(inline(named(it.text)))} ${field(it, word)}</div>`,
    ),
  ];
  const svg = asked && unpagedSvg(asked, sheet.texts);
  const picture = svg
    ? `<file name="${file}" path="/" encoding="base64">${base64(svg)}</file>`
    : '';
  const solvedForm = essay && isSolutionPrinted(exercise) ? preformatted(essay.solution) : '';
  const solution = paragraph(named(answer)) + solvedForm;
  return [
    `<question type="${isEssay(exercise) ? 'essay' : 'cloze'}">`,
    `<name><text>${escapeXml(`${index + 1}. ${title} (${id})`)}</text></name>`,
    `<questiontext format="html">${cdata(body.join('\n'))}${picture}</questiontext>`,
    `<generalfeedback format="html">${cdata(solution)}</generalfeedback>`,
    ...(isEssay(exercise) ? essayFields(task.points, essay?.form) : []),
    '</question>',
  ].join('\n');
}

/** An answer without a form, such as a program, may be uploaded. */
function essayFields(points: number, form: string | undefined): readonly string[] {
  return [
    `<defaultgrade>${points}</defaultgrade>`,
    '<responseformat>monospaced</responseformat>',
    ...(form === undefined
      ? ['<responserequired>0</responserequired>', '<attachments>1</attachments>']
      : [`<responsetemplate format="plain_text">${cdata(form)}</responsetemplate>`]),
  ];
}

/** A menu or checkboxes, so that spelling and order cannot cost points. */
function field({ choices, answers, needsAll }: Question, word: (choice: string) => string): string {
  const options = choices.map((it) => (answers.includes(it) ? '=' : '') + option(word(it)));
  return `{1:${needsAll ? 'MULTIRESPONSE_H' : 'MULTICHOICE'}:${options.join('~')}}`;
}

/**
 * An option is HTML, in which Moodle supports only the escapes `\}` and `\#`. Other special
 * characters become character references, such as `&#126;` for `~`. The `#` in a reference is
 * escaped too, because Moodle would otherwise decode it on import and turn `<b>` into markup.
 */
function option(text: string): string {
  return escapeXml(text)
    .replace(/[~=%\\{]/g, (it) => `&#${it.charCodeAt(0)};`)
    .replace(/[}#]/g, '\\$&');
}

/** A brace in a name must not begin a field. */
function escapeBraces(html: string): string {
  return html.replaceAll('{', '&#123;');
}

function cdata(text: string): string {
  return `<text><![CDATA[${text.replaceAll(']]>', ']]]]><![CDATA[>')}]]></text>`;
}

function base64(text: string): string {
  return btoa(Array.from(bytesOf(text), (byte) => String.fromCharCode(byte)).join(''));
}
