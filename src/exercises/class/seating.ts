import { groupBy } from '../../collections/groups.js';
import type { Submission } from '../handed-in/submission.js';
import { isRuledOut, matcherOf, type RosterMatch } from './matching.js';
import type { Roster } from './roster.js';
import type { Student } from './student.js';

/** A student on the roster with their files, or a submission that was credited to no one. */
export interface Seat extends Submission {
  readonly variant?: number;
  readonly isUnlisted?: boolean;
  /** The students to whom an unlisted submission may belong. */
  readonly candidates?: readonly Student[];
  /** True if an unlisted submission may be this student's. */
  readonly mayHaveMore?: boolean;
}

interface Claim extends RosterMatch<Student> {
  readonly submission: Submission;
}

/** Every student on the roster, with or without files, and then the unmatched submissions. */
export function seated(submissions: readonly Submission[], { students }: Roster): readonly Seat[] {
  const match = matcherOf(
    students,
    submissions.map((it) => it.student),
  );
  const claims = submissions.map((submission) => ({ submission, ...match(submission.student) }));
  const claimed = groupBy(claims, (it) => it.student);
  const credited = students.map((it) => undisputed(claimed.get(it) ?? []));
  const settled = new Set(credited.flat());
  const unmatched = claims.filter((it) => !settled.has(it));
  const suspected = new Set(unmatched.flatMap(candidatesOf));
  // Unless it is a tie between known students, a submission could be from anyone who seems absent.
  const anonymous = unmatched.filter((it) => it.candidates.length < 2);
  const listed = students.map((student, i) => {
    const own = credited[i]!.map((it) => it.submission);
    const idOf = (key: 'participant' | 'account') =>
      student[key] ?? own.find((it) => it.student[key])?.student[key];
    const mayBeAnonymous =
      own.length === 0 && anonymous.some((it) => !isRuledOut(student, it.submission.student));
    return {
      student: { ...student, participant: idOf('participant'), account: idOf('account') },
      variant: student.variant,
      files: own.flatMap((it) => it.files),
      mayHaveMore: suspected.has(student) || mayBeAnonymous,
    };
  });
  const unlisted = unmatched.map((it) => ({
    ...it.submission,
    isUnlisted: true,
    candidates: candidatesOf(it),
  }));
  return [...listed, ...unlisted];
}

function candidatesOf({ candidates, similar }: Claim): readonly Student[] {
  return [...new Set([...candidates, ...similar])];
}

/** Two users of a platform are two people, so a shared name does not make them one student. */
function undisputed(claims: readonly Claim[]): readonly Claim[] {
  const users = claims.flatMap(
    ({ submission: { student } }) =>
      student.participant ?? student.account ?? student.logins?.[0] ?? student.number ?? [],
  );
  return new Set(users).size > 1 ? claims.filter((it) => it.isById) : claims;
}
