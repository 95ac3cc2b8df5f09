import { groupBy } from '../../../support/collections/groups.js';
import type { Submission } from '../submissions/submission.js';
import type { AuthorOverrides } from './authors-file.js';
import type { Clue } from './label-match.js';
import { isRuledOut, matcherOf, type RosterMatch } from './matching.js';
import type { EnrolledStudent, Roster } from './roster.js';
import type { Student } from './student.js';

/** A student on the roster with their files, or a submission that was credited to no one. */
export interface Seat extends Submission {
  readonly variant?: number;
  /** True if the student submitted files but is not on the roster. */
  readonly isUnlisted?: boolean;
  /** The students to whom an unlisted submission may belong. */
  readonly candidates?: readonly Student[];
  /** True if an unlisted submission may be this student's. */
  readonly mayHaveMore?: boolean;
  /** The submissions that were credited to this student. */
  readonly matches?: readonly SeatMatch[];
}

/** A submission's name, and why it was credited to a student. */
interface SeatMatch {
  readonly submission: string;
  readonly by: Clue;
}

/** A submission, with the students on the roster that its name and identifiers point to. */
interface MatchedSubmission extends RosterMatch<Student> {
  readonly submission: Submission;
}

/**
 * Returns a seat for every student on the roster, with or without files, and then one for each
 * unmatched submission. `settled` holds the authors that the instructor has named.
 */
export function assignSubmissions(
  submissions: readonly Submission[],
  roster: Roster,
  { settled = new Map(), title }: { settled?: AuthorOverrides | undefined; title: string },
): readonly Seat[] {
  const { students } = roster;
  const claims = claimsOf(submissions, roster, title).map((claim) =>
    withSettledAuthor(claim, settled),
  );
  const claimsByStudent = groupBy(claims, (claim) => claim.student);
  const credits = students.map((student) => ({
    student,
    credited: undisputed(claimsByStudent.get(student) ?? []),
  }));

  const matched = new Set(credits.flatMap(({ credited }) => credited));
  const unmatched = claims.filter((claim) => !matched.has(claim));
  const suspected = new Set(unmatched.flatMap(candidatesOf));
  const anonymous = unmatched.filter(isAnonymous);
  // A team's folder does not name the members who uploaded nothing.
  const hasTeams = submissions.some(({ files }) => files.some(({ origin }) => origin?.isShared));
  const mayBeUnnamedAuthor = (student: Student): boolean =>
    hasTeams || anonymous.some(({ submission }) => !isRuledOut(student, submission.student));

  const listed = credits.map(({ student, credited }) => ({
    ...seatOf(student, credited),
    mayHaveMore: suspected.has(student) || (credited.length === 0 && mayBeUnnamedAuthor(student)),
  }));
  const unlisted = unmatched.map((claim) => ({
    ...claim.submission,
    isUnlisted: true,
    candidates: candidatesOf(claim),
  }));
  return [...listed, ...unlisted];
}

/** Replaces the result of the matching, if the instructor has named the submission's author. */
function withSettledAuthor(claim: MatchedSubmission, settled: AuthorOverrides): MatchedSubmission {
  const { submission } = claim;
  if (!settled.has(submission)) return claim;

  const student = settled.get(submission);
  return { submission, student, candidates: [], similar: [], named: [], clue: 'authors file' };
}

/** Seats a student with their submissions, which supply any platform IDs that the roster lacks. */
function seatOf(student: EnrolledStudent, credited: readonly MatchedSubmission[]): Seat {
  const submissions = credited.map(({ submission }) => submission);
  const idOf = (key: 'participant' | 'account') =>
    student[key] ?? submissions.find((submission) => submission.student[key])?.student[key];

  return {
    student: { ...student, participant: idOf('participant'), account: idOf('account') },
    variant: student.variant,
    files: submissions.flatMap(({ files }) => files),
    matches: credited.map(({ submission, clue = 'name' }) => ({
      submission: submission.student.name,
      by: clue,
    })),
  };
}

/**
 * How many students the submissions can be traced to. A tie between students counts if a platform
 * named the author, since that confirms the platform's layout.
 */
export function countRecognised(submissions: readonly Submission[], roster: Roster): number {
  const students = claimsOf(submissions, roster).flatMap(({ student, candidates, submission }) =>
    student ? [student] : submission.files[0]?.origin ? candidates : [],
  );
  return new Set(students).size;
}

/** Matches each submission to the roster. Several may claim the same student. */
function claimsOf(
  submissions: readonly Submission[],
  { students }: Roster,
  title = '',
): readonly MatchedSubmission[] {
  const match = matcherOf(
    students,
    submissions.map((it) => it.student),
    title,
  );
  return submissions.map((submission) => {
    const claim = { submission, ...match(submission.student) };
    const isIdentified = claim.clue === 'number' || claim.clue === 'platform ID';
    const isReliable = isIdentified || !hasMisreadName(submission);
    return isReliable ? claim : { ...claim, student: undefined, named: [] };
  });
}

/**
 * True if a name that was read as code page 437 has symbols, which stand for unknown letters.
 * Matching ignores symbols, so it would credit the work of Élise, read as `╔lise`, to Lise.
 */
function hasMisreadName({ student, files }: Submission): boolean {
  return files.some((file) => file.hasLegacyName) && /[^\p{L}\p{ASCII}]/u.test(student.name);
}

function isFromAuthorsFile({ clue }: MatchedSubmission): boolean {
  return clue === 'authors file';
}

/** Whether an unmatched submission could be from anyone who seems absent. */
function isAnonymous(claim: MatchedSubmission): boolean {
  const isTie = claim.candidates.length > 1;
  return !isTie && claim.named.length === 0 && !isFromAuthorsFile(claim);
}

function candidatesOf({ candidates, named, similar }: MatchedSubmission): readonly Student[] {
  return [...new Set([...candidates, ...named, ...similar])];
}

/**
 * Filters the submissions that were matched to one student. Two users of a platform are two people
 * even if they share a name, so in that case only matches by ID or by the authors file are kept.
 */
function undisputed(claims: readonly MatchedSubmission[]): readonly MatchedSubmission[] {
  const users = claims.flatMap(
    ({ submission: { student } }) =>
      student.participant ??
      student.account ??
      student.user ??
      student.logins?.[0] ??
      student.number ??
      [],
  );
  return new Set(users).size > 1
    ? claims.filter((it) => it.isById || isFromAuthorsFile(it))
    : claims;
}
