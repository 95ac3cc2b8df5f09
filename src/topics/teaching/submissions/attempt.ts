import { decodeHTML } from 'entities/decode';
import { bytesOf } from '../../../support/input/bytes.js';
import { type Diagnostic, diagnosticOf } from '../../../support/input/diagnostic.js';
import type { Reading } from '../../../support/input/reading.js';
import type { Pause } from '../../../support/work.js';
import { decodeSavedText, notText } from '../class/decode-text.js';
import { isWholeStatement, MAX_TEXT_LENGTH, type PartNames, sectionsOf } from './sections.js';
import { hasNotation, type SkippedLine } from './skipped-lines.js';
import type { NamedFile } from './submission.js';

/** A file, or a section of one, that may be the answer to a part. */
export interface Attempt {
  readonly file: NamedFile;
  readonly part: string | undefined;
  readonly text: string;
  readonly bytes: Uint8Array;
  /** Set if the file cannot be read at all. */
  readonly fault?: Diagnostic;
  /** True if the text contains chain or form lines. */
  readonly isAnswer: boolean;
  /** The parts that have a heading in its file, whether or not an answer was found below. */
  readonly headed?: readonly string[];
  /** True if its file has more than one answer. */
  readonly hasSeveral?: boolean;
  /** The lines of its file that were not read as part of any answer. */
  readonly skipped?: readonly SkippedLine[];
  /** True if it has no heading or header and solves no part, so it may be half of a chain. */
  readonly mayBeFragment?: boolean;
  /** True if it names no part and needs review, so the part that it was matched to is a guess. */
  readonly mayAnswerAnyPart?: boolean;
  /** Notes on how the text was interpreted. */
  readonly notes: readonly string[];
  /** Awaited regularly during marking, which takes seconds for a long chain. */
  readonly pause?: Pause | undefined;
}

/** Reads a file. A file named after a part is split only if it contains several answers. */
export async function attemptsIn(
  file: NamedFile,
  names: PartNames,
  reading: Reading,
): Promise<readonly Attempt[]> {
  const whole = await wholeFile(file, reading);
  const { sections, skipped } = sectionsOf(whole.text, names);
  const isSingleAnswer =
    file.part !== undefined &&
    (sections.length < 2 || sections.every((it) => (it.part ?? file.part) === file.part));
  const isAnswer = sections.length > 0 || whole.text.includes('sameview/chain');
  const lines = sections.length > 0 ? whole.text.split('\n') : [];
  const headed = [...new Set(lines.flatMap((it) => names.inHeading(it) ?? []))];
  const found = { ...whole, isAnswer, headed, hasSeveral: sections.length > 1 };
  if (reading.isStrict) return [found];
  if (isSingleAnswer || sections.length === 0) {
    // The file is read as a whole, so a statement on a line of its own is a piece of the answer.
    const unread = skipped.filter((it) => !isWholeStatement(it.text));
    return [{ ...found, skipped: [...titlesIn(whole.text), ...unread] }];
  }
  return sections.map((it) => ({ ...found, ...it, bytes: bytesOf(it.text), skipped }));
}

/** The first line with notation above a chain's header, which the reader skips as a title. */
function titlesIn(text: string): readonly SkippedLine[] {
  const header = text.slice(0, MAX_TEXT_LENGTH).search(/^[^\w#\n]*sameview\/chain/im);
  const lines = text.slice(0, Math.max(0, header)).replace(/#.*/g, '').split('\n');
  const index = lines.findIndex(hasNotation);
  return index < 0 ? [] : [{ number: index + 1, text: lines[index]!.trim(), parts: undefined }];
}

async function wholeFile(file: NamedFile, reading: Reading): Promise<Attempt> {
  const empty = { file, part: file.part, text: '', bytes: bytesOf(''), isAnswer: false, notes: [] };
  const read = await file.read();
  if (read.kind === 'invalid') return { ...empty, fault: read.diagnostic };
  const { bytes } = read;
  const saved = notText(bytes, 'plain text') ?? (await decodeSavedText(bytes, reading));
  if (saved.kind === 'invalid') return { ...empty, fault: saved.diagnostic };
  const isPage = !reading.isStrict && (isHtml(saved.text) || /\.html?$/i.test(file.name));
  const text = isPage ? htmlText(saved.text) : saved.text;
  if (text.trim() === '') return { ...empty, fault: EMPTY };
  const notes = [
    ...reading.notes.map((it) => it.message),
    ...(isPage ? ['HTML was read as text'] : []),
  ];
  return { ...empty, text, bytes: isPage ? bytesOf(text) : bytes, notes };
}

const EMPTY = diagnosticOf('format.syntax', { line: 1, column: 1 }, 'the input is empty');

/** Zip timestamps have two-second resolution, and archiving a class also takes some time. */
const TIME_TOLERANCE = 2;

export function isNewer({ file: one }: Attempt, { file: other }: Attempt): boolean {
  return (
    one.time !== undefined && other.time !== undefined && one.time > other.time + TIME_TOLERANCE
  );
}

/**
 * The attempt that is newer than every attempt with different text, or undefined if that is
 * unclear.
 */
export function newest(attempts: readonly Attempt[]): Attempt | undefined {
  const last = attempts.reduce((a, b) => ((b.file.time ?? 0) > (a.file.time ?? 0) ? b : a));
  const isClear = attempts.every((it) => it.text.trim() === last.text.trim() || isNewer(last, it));
  return isClear ? last : undefined;
}

function isHtml(text: string): boolean {
  return /^\s*<(?:!doctype html|html|body|p|div|pre|span)[\s>]/i.test(text);
}

const SEPARATORS = [
  [/^\/?(?:br|p|div|pre|li|tr|h[1-6])$/, '\n'],
  [/^\/t[dh]$/, ' '],
] as const;
const HIDDEN_TAGS = /^(?:style|script|title|del|s|strike)$/;

/** Converts HTML from a rich-text editor to plain text, dropping hidden and struck-out content. */
export function htmlText(html: string): string {
  const fragments: string[] = [];
  let hiddenTag: string | undefined;
  for (const [fragment, name] of html.matchAll(
    /<!--.*?(?:-->|$)|<([/!]?[a-z]\w*)\b[^<>]*>|<?[^<]*/gis,
  )) {
    const tag = name?.toLowerCase();
    if (hiddenTag) hiddenTag = tag === `/${hiddenTag}` ? undefined : hiddenTag;
    else if (tag === undefined)
      fragments.push(fragment.startsWith('<!--') ? '' : decodeHTML(fragment));
    else if (HIDDEN_TAGS.test(tag)) hiddenTag = tag;
    else fragments.push(SEPARATORS.find(([tags]) => tags.test(tag))?.[1] ?? '');
  }
  const lines = fragments.join('').replaceAll('\u00a0', ' ').split('\n');
  return lines.flatMap((it) => (it.trim() === '' ? [] : `${it}\n`)).join('');
}
