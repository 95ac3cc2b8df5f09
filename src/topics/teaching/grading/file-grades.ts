import { quote } from '../../../support/text/json.js';
import { list } from '../../../support/text/list.js';
import type { Attempt } from '../submissions/attempt.js';
import type { NamedFile } from '../submissions/submission.js';
import type { TextPart } from './assignment.js';
import { fixedFaults, type Grade, simpleMarking } from './grade.js';

/* Grades for files that cannot be marked: unreadable, duplicate, missing and stray ones. */

export function unreadableGrade(part: TextPart, { file, fault }: Attempt): Grade {
  return { part, file: file.path, status: 'open', faults: fixedFaults([fault!]) };
}

export function duplicateGrade(part: TextPart, attempts: readonly Attempt[]): Grade {
  const message = `${part.name} was submitted ${attempts.length} times: ${namesOf(attempts)}`;
  return {
    part,
    ...simpleMarking('open', 'submission.twice', message, 'submit only one file per part'),
  };
}

/** A missing answer is wrong, unless one of `possibleAnswers` may contain it. Then it is open. */
export function missingGrade(part: TextPart, possibleAnswers: readonly Attempt[]): Grade {
  const unreadableFolder = possibleAnswers.find((it) => it.file.path.endsWith('/'));
  if (unreadableFolder) return unreadableGrade(part, unreadableFolder);
  const message = `${part.name} was not submitted`;
  if (possibleAnswers.length === 0)
    return { part, ...simpleMarking('wrong', 'submission.missing', message) };
  const reason =
    possibleAnswers.length === 1 && possibleAnswers[0]!.fault
      ? `: ${possibleAnswers[0]!.fault.message}`
      : '';
  const likelyFirst = possibleAnswers.toSorted((a, b) => Number(b.isAnswer) - Number(a.isAnswer));
  return {
    part,
    ...simpleMarking(
      'open',
      'submission.missing',
      `${message}, unless it is in ${namesOf(likelyFirst)}${reason}`,
    ),
  };
}

export function strayFileGrade({ name, path }: NamedFile, parts: readonly TextPart[]): Grade {
  const message = `the name ${quote(name)} does not match any part`;
  const hint = `the parts are ${list(parts.map((it) => it.name))}`;
  return {
    part: undefined,
    file: path,
    ...simpleMarking('wrong', 'submission.part', message, hint),
  };
}

/** Lists a few file names, including the folder where two files in `all` have the same name. */
export function namesOf(attempts: readonly Attempt[], all = attempts): string {
  const files = [...new Set(attempts.map((it) => it.file))];
  const names = files.slice(0, 4).map(({ name, path }) => {
    const isUnique = all.every(({ file }) => file.name !== name || file.path === path);
    return quote(isUnique ? name : shortPath(path));
  });
  return list(files.length > 4 ? [...names, `${files.length - 4} more`] : names);
}

const MAX_PATH_LENGTH = 60;

function shortPath(path: string): string {
  return path.length > MAX_PATH_LENGTH ? `…${path.slice(-MAX_PATH_LENGTH)}` : path;
}
