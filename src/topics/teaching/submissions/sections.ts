import { NAME_LETTER } from '../../../model/notation/letters.js';
import { isExecution } from '../../../model/notation/parse.js';
import { plainNotation, wrapSeparator } from '../../../proof/read/markup/markup.js';
import { type LineTerm, termsOf } from '../../../proof/read/terms.js';
import { normalizeLine } from '../../../support/text/lookalike.js';
import { LANGUAGES } from '../texts/languages.js';
import { hasNotation, type SkippedLine } from './skipped-lines.js';

/** The lines that make up one answer, and the part that its heading or labels name. */
interface AnswerSection {
  readonly part: string | undefined;
  /** Padded with leading empty lines, so that line numbers match the file. */
  readonly text: string;
}

/** A line of an answer form: the exercise number, a letter or `code`, and the rest. */
export const FORM_LINE =
  /^[\s>*•-]*\(?(\d{1,2})[ .]{0,2}(code|[a-z])\s*(?:\)\s*:|[:)=]|\.\s)(.*)$/is;

/** Matches a link even if its ~ is mistyped, so that it is not skipped as prose. */
const LINK = /^[~≈]|^[^\w#]{0,3}p\d+\s+\d\d/;

/** Matches a line that starts with the name of an execution, unless a sentence goes on after it. */
const NAMED = new RegExp(String.raw`^${NAME_LETTER}[^\sa-z]\S*\s*(?:[~≈=]|$)`, 'u');

/** The kinds of line in a chain, in order: header, model, first execution, link. */
const CHAIN_LINES = [
  /^sameview\/chain/i,
  /^n\s*=\s*\d|^(?:f|first|t)=\d+[\s,;]*(?:[a-z]+\s*=|$)/i,
  /^[0-2]{2,}\s*(?:p\d|[#~≈]|$)/,
  LINK,
];
const FIRST_EXECUTION = 2;

/** Texts that exceed these limits are not split. */
export const MAX_TEXT_LENGTH = 1 << 16;
const MAX_CHAINS = 100;

/** The lines of one chain, from index `from` through `to`. */
interface ChainBlock {
  readonly part: string | undefined;
  readonly from: number;
  to: number;
  /** The kind of the block's last line, as an index into `CHAIN_LINES`. */
  stage: number;
  /** Whether it has a definition or a variable, so that a line may start a new statement. */
  hasStatements?: boolean;
}

/** A text, split into its answers and the lines that belong to none of them. */
export interface SplitText {
  readonly sections: readonly AnswerSection[];
  readonly skipped: readonly SkippedLine[];
}

const UNSPLIT: SplitText = { sections: [], skipped: [] };

/**
 * Splits a text into answers, which may be surrounded by headings and greetings.
 *
 * An answer is a chain, or the form lines of one exercise, such as `3a: p1`. A part is an
 * exercise's name, such as `answer3`. If a part has both kinds of answer, the chain counts.
 */
export function sectionsOf(text: string, names: PartNames): SplitText {
  if (text.length > MAX_TEXT_LENGTH) return UNSPLIT;
  const lines = text.split('\n');
  const normalised = lines.map((it) => normalizeLine(it, () => undefined).replace(/^[>\s]+/, ''));
  const exerciseOfLine = normalised.map((it) => Number(FORM_LINE.exec(it)?.[1] ?? 0));
  const numbers = new Set(exerciseOfLine.filter(Boolean));
  // Keep the prose around the form, because an answer may have ended up there.
  const prose = normalised.map((it) => isProse(it) && names.inHeading(it) === undefined);
  const form = (number: number) =>
    lines.map((it, i) => (prose[i] || exerciseOfLine[i] === number ? it : '')).join('\n');
  const blocks = chainsIn(normalised, names);
  const answered = [...blocks.map(({ part }) => part), ...[...numbers].map((it) => `answer${it}`)];
  const chains = [...blocks, ...inlineChainsIn(normalised, names, answered)];
  if (chains.length > MAX_CHAINS) return UNSPLIT;
  const sections = [
    ...chains.map(({ part, from, to }) => ({
      part,
      text: '\n'.repeat(from) + lines.slice(from, to + 1).join('\n'),
    })),
    ...[...numbers]
      .map((it) => ({ part: `answer${it}`, text: form(it) }))
      .filter(({ part }) => !chains.some((it) => it.part === part)),
  ];
  const isRead = (i: number): boolean =>
    exerciseOfLine[i]
      ? !chains.some((it) => it.part === `answer${exerciseOfLine[i]}`)
      : chains.some(({ from, to }) => from <= i && i <= to);
  // A text without sections is read as a whole, which only skips lines that look like comments.
  return {
    sections,
    skipped: skippedIn(normalised, sections.length > 0 ? isRead : () => true, names),
  };
}

/**
 * The lines that no answer includes, with the parts that they may belong to. Comments, bare
 * headings and lines of punctuation are left out.
 */
function skippedIn(
  lines: readonly string[],
  isRead: (index: number) => boolean,
  names: PartNames,
): readonly SkippedLine[] {
  let currentHeading: string | undefined;
  return lines.flatMap((line, i) => {
    const headingOnLine = names.inHeading(line);
    currentHeading = headingOnLine ?? currentHeading;
    // `#1 ~p1 000` parses as a comment, but the student meant a numbered link.
    const isNumbered = /^[\s|]*#\d/.test(line) && hasNotation(line);
    const text = (isNumbered ? line : line.replace(/#.*/s, '')).trim();
    if (
      (isRead(i) && !isNumbered) ||
      !/[\p{L}\d~]/u.test(text) ||
      (headingOnLine && !hasNotation(text))
    )
      return [];
    return [
      {
        number: i + 1,
        text,
        parts: currentHeading ? [currentHeading, ...names.inText(text)] : undefined,
      },
    ];
  });
}

/** True if a line is not a comment, and belongs to neither a form nor a chain. */
export function isProse(line: string): boolean {
  return /^[^#]/.test(line) && ![FORM_LINE, ...CHAIN_LINES].some((it) => it.test(line));
}

/** Finds the chains of at least two lines. A heading names the part of the next chain only. */
function chainsIn(lines: readonly string[], names: PartNames): readonly ChainBlock[] {
  const blocks: ChainBlock[] = [];
  let currentHeading: string | undefined;
  const plain = lines.map(plainCode);
  for (const [i, line] of lines.entries()) {
    const last = blocks.at(-1);
    const { stage, isContinuation, isStatement } = roleOf(plain, i, last, currentHeading);
    if (stage < 0) {
      currentHeading = FORM_LINE.test(line) ? undefined : (names.inHeading(line) ?? currentHeading);
      continue;
    }
    if (last && isContinuation) Object.assign(last, { to: i, stage });
    else blocks.push({ part: currentHeading, from: i, to: i, stage });
    blocks.at(-1)!.hasStatements ||= isStatement;
    currentHeading = undefined;
  }
  return joinStrayExecutions(blocks).filter((it) => it.to > it.from);
}

/**
 * Finds the chains that have several executions on a line, below the heading of a part that has no
 * other answer. Anywhere else, such a line may only state the goal or the conclusion.
 */
function inlineChainsIn(
  lines: readonly string[],
  names: PartNames,
  answered: readonly (string | undefined)[],
): readonly ChainBlock[] {
  const blocks: ChainBlock[] = [];
  let part: string | undefined;
  let open: ChainBlock | undefined;
  for (const [i, line] of lines.entries()) {
    const heading = names.inHeading(line);
    if (heading !== undefined) {
      part = answered.includes(heading) ? undefined : heading;
      open = undefined;
    } else if (part !== undefined && isWholeStatement(plainCode(line))) {
      if (open === undefined) {
        open = { part, from: i, to: i, stage: FIRST_EXECUTION };
        blocks.push(open);
      }
      open.to = i;
    }
  }
  return blocks;
}

function plainCode(line: string): string {
  return plainNotation(line.replace(/[#%].*/s, '')).trim();
}

/** What line `i` is to the block above it. */
function roleOf(
  lines: readonly string[],
  i: number,
  last: ChainBlock | undefined,
  heading: string | undefined,
): { readonly stage: number; readonly isContinuation: boolean; readonly isStatement: boolean } {
  // A long line may have been wrapped, in which case this is the rest of it.
  if (last?.to === i - 1 && wrapSeparator(lines[i - 1]!, lines[i]!) !== undefined)
    return { stage: last.stage, isContinuation: true, isStatement: false };
  if (startsStatement(lines[i]!, heading ? undefined : last))
    return { stage: FIRST_EXECUTION, isContinuation: !heading, isStatement: true };
  const stage = stageOf(lines, i, last, heading);
  return { stage, isContinuation: continues(last, stage, heading), isStatement: false };
}

/** Whether a line consists of several executions and the signs between them. */
export function isWholeStatement(line: string): boolean {
  const terms = executionTerms(line);
  return terms.length >= 2 && terms.every(({ text }) => isExecution(text));
}

function executionTerms(line: string): readonly LineTerm[] {
  return [...termsOf(line)].filter(({ sign, text }) => sign !== 'for' && text !== '…');
}

/**
 * Whether a line is a definition, or a statement of the block above it. A line with a variable may
 * also be a remark, so it only counts directly below a model or among other statements.
 */
function startsStatement(line: string, above: ChainBlock | undefined): boolean {
  if (!isWholeStatement(line)) return false;
  const terms = executionTerms(line);
  if (above?.hasStatements || terms.some(({ sign }) => sign === ':=')) return true;
  const hasVariable = terms.some(({ text }) => /[_^{+-][a-eg-moqs-z]/.test(text));
  return hasVariable && above !== undefined && above.stage < FIRST_EXECUTION;
}

/**
 * The kind of line `i`, or −1. A line such as α^0 ≈ α^n may also state the goal or the conclusion,
 * so a name starts a chain only below its model or above a link.
 */
function stageOf(
  lines: readonly string[],
  i: number,
  last: ChainBlock | undefined,
  heading: string | undefined,
): number {
  const mayStart = last && !heading ? last.stage < FIRST_EXECUTION : LINK.test(lines[i + 1] ?? '');
  if (mayStart && NAMED.test(lines[i]!)) return FIRST_EXECUTION;
  return CHAIN_LINES.findIndex((it) => it.test(lines[i]!));
}

/** A link always continues a chain. Other lines do if they come in order, with no heading. */
function continues(
  last: ChainBlock | undefined,
  stage: number,
  heading: string | undefined,
): boolean {
  return CHAIN_LINES[stage] === LINK || (heading === undefined && stage > (last?.stage ?? 0));
}

/** Treats a single execution right below a chain as a link that lacks its ~. */
function joinStrayExecutions(blocks: readonly ChainBlock[]): readonly ChainBlock[] {
  const chains: ChainBlock[] = [];
  for (const it of blocks) {
    const last = chains.at(-1);
    if (last?.to === it.to - 1 && it.stage === FIRST_EXECUTION) last.to = it.to;
    else chains.push(it);
  }
  return chains;
}

const ANSWER = `(?:${Object.values(LANGUAGES)
  .flatMap((it) => it.exercise)
  .join('|')})`;

/** Recognises an assignment's part names in what students write. */
export class PartNames {
  /** Longest name first, so that `long-chain` is not mistaken for `chain`. */
  readonly #patterns;

  constructor(names: readonly string[]) {
    this.#patterns = names
      .toSorted((a, b) => b.length - a.length)
      .map((name) => ({
        name,
        exact: new RegExp(`(?<=^|[-_. ])${name}$`, 'i'),
        loose: new RegExp(`(?<![\\p{L}\\d])${spellings(name)}(?![\\p{L}\\d])`, 'iu'),
        heading: new RegExp(`^[#*=>\\s-]*${spellings(name)}(?:[:)]|\\.(?!\\d)|[*=\\s-]*$)`, 'iu'),
      }));
  }

  /** Splits a file name into the part it names and its prefix, such as a student's name. */
  inFile(file: string): { readonly part: string | undefined; readonly before: string } {
    const stem = file.replace(/(?<=.)(?:\.chain)?\.[^.]*$/i, '');
    for (const kind of ['exact', 'loose'] as const)
      for (const pattern of this.#patterns) {
        const at = stem.search(pattern[kind]);
        if (at >= 0) return { part: pattern.name, before: trimmed(stem.slice(0, at)) };
      }
    return { part: undefined, before: trimmed(stem.replace(ALL_ANSWERS, '')) };
  }

  /** The parts that a line mentions anywhere. */
  inText(line: string): readonly string[] {
    return this.#patterns.filter((it) => it.loose.test(line)).map((it) => it.name);
  }

  /** The part that a heading refers to, such as `answer2` for `Exercise 2:`. */
  inHeading(line: string): string | undefined {
    return this.#patterns.find((it) => it.heading.test(line))?.name;
  }
}

/** Matches the name of a file that holds all answers, or of Moodle's online text. */
export const ALL_ANSWERS = new RegExp(
  `(?<!\\p{L})(?:${ANSWER}(?:s|n|en)|onlinetext)(?!\\p{L}).*`,
  'iu',
);

/** `answer1` may be written `Answer 1`, `answer_01` or `Aufgabe1`. */
function spellings(name: string): string {
  const tokens = name.match(/[a-z]+|\d+/gi) ?? [];
  const patterns = tokens.map((it) => (it === 'answer' ? ANSWER : it.replace(/^(?=\d)/, '0?')));
  return patterns.join('[-_. ]{0,3}');
}

function trimmed(text: string): string {
  return text.replace(/[-_. ]{1,9}$/, '');
}
