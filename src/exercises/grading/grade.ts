import { type Diagnostic, diagnosticOf } from '../../input/diagnostic.js';
import { openInput } from '../../input/input.js';
import { Reading } from '../../input/reading.js';
import { type ChainJudgement, judgeChain } from '../../lower-bound/chain/chain-judge.js';
import { explainFaults, type Hints } from '../../lower-bound/chain/explain-fault.js';
import { list } from '../../words/list.js';
import { quote } from '../../words/quote.js';
import type { AsyncWork } from '../../work.js';
import type { FeedbackHints, Part } from './assignment.js';
import type { Student, Submission, SubmittedFile } from './submission.js';

/** What came of one submission. */
export interface Grade {
  readonly student: Student;
  readonly part: Part | undefined;
  /** The path of the file; undefined if there is none, or several. */
  readonly file: string | undefined;
  readonly result: ChainJudgement | NotJudged;
}

interface NotJudged {
  readonly kind: 'not judged';
  readonly diagnostic: Diagnostic;
}

/** Grades all submissions, and tells how many are done. None stops the others. */
export async function* gradeAll(
  submissions: readonly Submission[],
  parts: readonly Part[],
  reading = () => new Reading(),
): AsyncWork<readonly Grade[]> {
  const grades: Grade[] = [];
  for (const { student, part, files } of submissions) {
    const [file, ...more] = files;
    const result =
      part === undefined || file === undefined || more.length > 0
        ? notJudged(faultOf(part, files, parts))
        : await judge(file, part, parts, reading);
    grades.push({ student, part, file: more.length > 0 ? undefined : file?.path, result });
    yield grades.length;
  }
  return grades;
}

function notJudged(diagnostic: Diagnostic): NotJudged {
  return { kind: 'not judged', diagnostic };
}

/** Why there is not one file for one part. */
function faultOf(
  part: Part | undefined,
  files: readonly SubmittedFile[],
  parts: readonly Part[],
): Diagnostic {
  const names = files.map((it) => quote(it.path.split('/').at(-1)));
  if (part === undefined)
    return diagnosticOf(
      'submission.part',
      undefined,
      `the name ${names.join()} does not say which part this is`,
      `the parts are ${list(parts.map((it) => it.name))}`,
    );
  return files.length === 0
    ? diagnosticOf('submission.missing', undefined, `${part.name} was not handed in`)
    : diagnosticOf(
        'submission.twice',
        undefined,
        `${part.name} was handed in ${files.length} times: ${list(names)}`,
        'hand in one of them',
      );
}

async function judge(
  file: SubmittedFile,
  part: Part,
  parts: readonly Part[],
  reading: () => Reading,
): Promise<Grade['result']> {
  const read = await file.read();
  if (read.kind === 'invalid') return notJudged(read.diagnostic);
  const open = () => openInput([read.bytes], reading());
  const judgement = await judgeChain(await open(), part.demands, true);
  if (judgement.kind === 'accepted' || judgement.faults[0].kind !== 'demand') return judgement;
  for (const other of parts) {
    const isOther = other !== part && (await judgeChain(await open(), other.demands)).kind;
    if (isOther === 'accepted')
      return notJudged(
        diagnosticOf('submission.other-part', undefined, `this is an answer to ${other.name}`),
      );
  }
  return judgement;
}

/** The points of a submission: all of its part, or none; undefined if it could not be read. */
export function pointsOf({ part, result }: Grade): number | undefined {
  if (result.kind === 'not judged' && result.diagnostic.code === 'file.unreadable')
    return undefined;
  return result.kind === 'accepted' ? (part?.points ?? 0) : 0;
}

/** What is wrong with a submission. */
export function diagnosticsOf({ part, result }: Grade, hints: Hints): readonly Diagnostic[] {
  if (result.kind === 'accepted') return [];
  if (result.kind === 'not judged') return [result.diagnostic];
  return explainFaults(result, part?.demands ?? {}, hints);
}

/** The same for the student, who is to find the rest. */
export function diagnosticsFor(grade: Grade, hints: FeedbackHints): readonly Diagnostic[] {
  const all = diagnosticsOf(grade, hints === 'all' ? 'all' : 'few');
  if (hints !== 'none') return all;
  const told = all.filter((it) => !it.code.startsWith('link.'));
  const other = all.find((it) => it.code.startsWith('link.'));
  return other === undefined
    ? told
    : [...told, diagnosticOf(other.code, undefined, 'there is a link that does not hold')];
}
