import { basename, extname } from 'node:path';
import type { Answer } from '../../../report/answer.js';
import { linesOf } from '../../../support/input/input.js';
import { Reading } from '../../../support/input/reading.js';
import { count } from '../../../support/text/count.js';
import { visible } from '../../../support/text/escape.js';
import { list } from '../../../support/text/list.js';
import type { Context } from '../../framework/host/context.js';
import { exists, type Files, isSystemError } from '../../framework/host/files.js';
import { performEach } from '../../framework/host/perform.js';
import { isHidden } from '../../framework/input/walk.js';

/** A file in a folder that was not checked, as JSON lists it. */
export interface UncheckedFile {
  readonly file: string;
  readonly reason: keyof typeof REASONS;
}

/** What the notice says about a file. The reasons that may hide a proof come first. */
const REASONS = {
  quotation: 'quotes a proof',
  unreadable: 'unreadable',
  'no-header': 'no proof header',
  extension: 'not .chain or .proof',
  backup: 'backup',
} as const;

export const PLAIN_TEXT_EXTENSIONS: readonly string[] = ['.txt', '.json', '.ndjson', '.jsonl'];

/** Returns the files that the user must be told about, which excludes hidden and binary ones. */
export async function uncheckedAmong(
  context: Context,
  { others }: { readonly others: readonly UncheckedFile[] },
): Promise<readonly UncheckedFile[]> {
  const shown = others.filter(({ file }) => !isHidden(basename(file)));
  const task = { doing: 'looked at', unit: 'files' };
  const areText = await performEach(context, task, shown, ({ file }) =>
    mayBeText(context.files, file),
  );
  return shown.filter((_, index) => areText[index]);
}

/** Like Git, this takes a file to be binary if it has a NUL byte near its start. */
async function mayBeText(files: Files, path: string): Promise<boolean> {
  if (PLAIN_TEXT_EXTENSIONS.includes(extname(path).toLowerCase())) {
    return exists(files, path);
  }
  try {
    for await (const chunk of linesOf(files.read(path, true), new Reading())) {
      return !chunk.includes(0);
    }
    return true;
  } catch (error) {
    if (!isSystemError(error)) {
      throw error;
    }
    return exists(files, path);
  }
}

/** Prints the notice about unchecked files, and adds it to an answer for the reporters. */
export async function withUnchecked<Verdicts extends Answer>(
  context: Context,
  answer: Verdicts,
  unchecked: readonly UncheckedFile[],
): Promise<Verdicts> {
  if (unchecked.length === 0) {
    return answer;
  }
  const remark = visible(noticeAbout(unchecked));
  await context.note(`note: ${remark}\n`);
  return { ...answer, remark, data: { ...answer.data, unchecked } };
}

/** Maximum number of files that the notice names. */
const MAX_NAMED = 3;

function noticeAbout(unchecked: readonly UncheckedFile[]): string {
  const named = unchecked
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .slice(0, MAX_NAMED)
    .map(({ file, reason }) => `${file} (${REASONS[reason]})`);
  const more = unchecked.length - named.length;
  const files = list(more > 0 ? [...named, `${more} more, which --json lists`] : named);
  return `skipped ${count(unchecked.length, 'text file')}: ${files}; to check a file, name it`;
}

const PROOF_IN_NAME = /\.(?:chain|proof)\b/i;

/** Orders the files by how likely it is that the user took them to be checked. */
function rankOf({ file, reason }: UncheckedFile): number {
  const hasProofName = reason !== 'backup' && PROOF_IN_NAME.test(basename(file));
  return hasProofName ? -1 : Object.keys(REASONS).indexOf(reason);
}
