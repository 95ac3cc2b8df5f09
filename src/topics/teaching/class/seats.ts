import type { PartNames } from '../submissions/sections.js';
import {
  isOneProject,
  type Submission,
  type SubmittedFile,
  singleSubmission,
  submissionsIn,
} from '../submissions/submission.js';
import { type AuthorEntry, authorOverridesFrom } from './authors-file.js';
import { readDownload } from './download.js';
import type { Roster } from './roster.js';
import { assignSubmissions, countRecognised, type Seat } from './seating.js';

/** A class's files, and what is known about their authors. */
export interface ClassFiles {
  readonly files: readonly SubmittedFile[];
  /** The name of the folder or archive. */
  readonly name: string;
  /** True if all files are one student's. */
  readonly isSingle?: boolean | undefined;
  readonly roster?: Roster | undefined;
  readonly authors?: readonly AuthorEntry[] | undefined;
}

/**
 * Divides a class's files into seats: one per student on the roster, and one per submission that
 * matches no one. Without a roster, each author is a student.
 */
export async function seatsOf(
  classFiles: ClassFiles,
  title: string,
  parts: PartNames,
): Promise<{ readonly seats: readonly Seat[]; readonly warnings: readonly string[] }> {
  const { roster, authors = [] } = classFiles;
  const { submissions, warnings } = await submissionsOf(classFiles, title, parts);
  if (roster === undefined) return { seats: submissions, warnings };

  const overrides = authorOverridesFrom(authors, submissions);
  const seats = assignSubmissions(submissions, roster, { settled: overrides.settled, title });
  return { seats, warnings: [...warnings, ...overrides.warnings, ...adviceOn(seats)] };
}

/** Explains why some students may have more files than were credited to them. */
function adviceOn(seats: readonly Seat[]): readonly string[] {
  if (!seats.some((seat) => seat.mayHaveMore)) return [];
  return [seats.some((seat) => seat.isUnlisted) ? UNMATCHED : IN_TEAMS];
}

async function submissionsOf(
  { files, name, isSingle, roster }: ClassFiles,
  title: string,
  parts: PartNames,
): Promise<{ readonly submissions: readonly Submission[]; readonly warnings: readonly string[] }> {
  if (isSingle) return { submissions: [singleSubmission(files, parts, name)], warnings: [] };
  const download = await readDownload(files, {
    root: name,
    title,
    recognised: roster && ((read) => countRecognised(submissionsIn(read, parts, name), roster)),
  });
  const submissions = submissionsIn(download.files, parts, name);
  const advice = roster === undefined && isOneProject(submissions, name) ? [ONE_PROJECT] : [];
  return { submissions, warnings: [...download.warnings, ...advice] };
}

const ONE_PROJECT =
  "These files were graded as a class, but they look like one student's project. If they are, " +
  'grade again with --single.';

const UNMATCHED =
  'Some submissions could not be matched to a student on the roster. Name their authors in a ' +
  'CSV file with the columns submission and student, and grade again with --authors FILE.';

const IN_TEAMS =
  'The download names only the team members who uploaded a file, so students without a ' +
  'submission need review.';
