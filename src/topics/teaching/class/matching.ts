import { once } from '../../../support/collections/lazy.js';
import { type AuthorMatch, type Clue, labelMatcher, namesIn, preferExact } from './label-match.js';
import { plainLatin } from './plain-latin.js';
import type { Student } from './student.js';
import { StudentIndex, wordsOf } from './student-index.js';

export interface RosterMatch<S> extends AuthorMatch<S> {
  /** True if an identifier that a platform recorded confirms the match. */
  readonly isById?: boolean;
  /** If no student was found, the students with a login or a part of their name in the author's. */
  readonly similar: readonly S[];
  /** The students whose whole name is in the author's, unless a platform ID rules them out. */
  readonly named: readonly S[];
}

/**
 * Finds the author of a submission among `students`. It finds no one if two students fit, or if
 * the name and an identifier point to different students. `authors` are those of all submissions,
 * and `title` is the assignment's.
 */
export function matcherOf<S extends Student>(
  students: readonly S[],
  authors: readonly Student[] = [],
  title = '',
): (author: Student) => RosterMatch<S> {
  const matchAsSpelled = spellingMatcher(students, authors, title);
  const plainMatcher = once(() =>
    spellingMatcher(students.map(withPlainName), authors.map(withPlainName), title),
  );

  return (author) => {
    const match = matchAsSpelled(author);
    if (match.student !== undefined) return match;

    // The plain spelling decides only if the name points to no one as it is spelled.
    const plain = withOriginalNames(plainMatcher()(withPlainName(author)));
    const fitsOneStudent = plain.student !== undefined && plain.candidates.length === 1;
    if (fitsOneStudent && match.candidates.length === 0) return plain;

    return {
      ...match,
      similar: [...new Set([...match.similar, ...plain.similar])],
      named: [...new Set([...match.named, ...plain.named])],
    };
  };
}

type Respelled<S> = Student & { readonly original: S };

function withPlainName<S extends Student>(original: S): Respelled<S> {
  return { ...original, name: plainLatin(original.name), original };
}

function withOriginalNames<S>(match: RosterMatch<Respelled<S>>): RosterMatch<S> {
  return {
    ...match,
    student: match.student?.original,
    candidates: match.candidates.map(({ original }) => original),
    similar: match.similar.map(({ original }) => original),
    named: match.named.map(({ original }) => original),
  };
}

/** Like `matcherOf`, but letters such as ı and ł differ from the plain ones. */
function spellingMatcher<S extends Student>(
  students: readonly S[],
  authors: readonly Student[],
  title: string,
): (author: Student) => RosterMatch<S> {
  const index = new StudentIndex(students);
  const matchLabel = labelMatcher(
    index,
    authors.map((it) => it.name),
    title,
  );
  const sharesLogins = authors.some((it) => it.logins?.some((id) => index.withId(id).length > 0));
  return (author) => {
    const match = recordMatch(author, index, sharesLogins) ?? matchLabel(author.name);
    const possible = (all: readonly S[]) => all.filter((it) => !isRuledOut(it, author));
    const words = match.student ? [] : wordsOf(author.name);
    return {
      ...match,
      student: match.student && !isRuledOut(match.student, author) ? match.student : undefined,
      similar: possible([...new Set(similarStudents(words, index))]),
      named: possible(namedStudents(author.name, index)),
    };
  };
}

/** The students whose whole name is in a label. A number or an initial is too weak a clue. */
function namedStudents<S extends Student>(label: string, index: StudentIndex<S>): readonly S[] {
  const oneWordNames = wordsOf(label).filter((word) => NAME_WORD.test(word));
  return [...namesIn(label, index), ...oneWordNames.flatMap((word) => index.named(word))];
}

const NAME_WORD = /^\D{2}/;

/** Maximum number of words in a login that is looked for inside a name. */
const MAX_LOGIN_WORDS = 4;

/** A second repository is called `homework-3-alove-1`, so a login may be anywhere. */
function similarStudents<S extends Student>(
  words: readonly string[],
  index: StudentIndex<S>,
): readonly S[] {
  return words.flatMap((word, from) => {
    if (/^\d+$/.test(word)) return [];
    const runs = words.slice(from, from + MAX_LOGIN_WORDS).map((_, i, all) => all.slice(0, i + 1));
    const named = NAME_WORD.test(word) ? index.withWord(word) : [];
    return [...named, ...runs.flatMap((run) => index.withIdWords(run))];
  });
}

/** Like `matcherOf`, but returns only the student. */
export function finderOf<S extends Student>(
  students: readonly S[],
  authors: readonly Student[] = [],
): (author: Student) => S | undefined {
  const match = matcherOf(students, authors);
  return (author) => match(author).student;
}

/** True if the two have different IDs on the same platform. */
export function isRuledOut(a: Student, b: Student): boolean {
  return (['participant', 'account'] as const).some((it) => a[it] && b[it] && a[it] !== b[it]);
}

/**
 * Matches an author whose name and identifiers are known separately. Returns undefined if the name
 * is only a label. `sharesLogins` says that the roster and the platform use the same logins.
 */
function recordMatch<S extends Student>(
  author: Student,
  index: StudentIndex<S>,
  sharesLogins: boolean,
): Omit<RosterMatch<S>, 'similar' | 'named'> | undefined {
  const { name, number, account, user, logins = [] } = author;
  const ids = [...(number ? [number] : []), ...logins];
  const byPlatform = index.withPlatformId(author);
  const byId = [byPlatform, ...ids.map((it) => index.withId(it))].filter((it) => it.length > 0);
  if (byId.length === 0 && ids.length === 0 && !account && !user) return undefined;
  const isById = byId.length > 0;
  const named = isById && logins.includes(name) ? [] : index.named(name);
  const clues = named.length > 0 ? [...byId, named] : byId;
  const candidates = [...new Set(clues.flat())];
  const agreed = candidates.filter((it) => clues.every((clue) => clue.includes(it)));
  const [student, rival] = (account ?? user) && !isById ? agreed : preferExact(agreed, name);
  if (student === undefined || rival) return { student: undefined, candidates };
  const isContradicted = isById
    ? byPlatform.length === 0 && resemblesAnother(author, student, index)
    : hasOtherIds(student, author, sharesLogins);
  const clue = clueIn(author, index);
  return { student: isContradicted ? undefined : student, candidates, isById, clue };
}

/** The most specific field of an author's record that is on the roster. */
function clueIn(author: Student, index: StudentIndex<Student>): Clue {
  if (index.withPlatformId(author).length > 0) return 'platform ID';
  if (author.number && index.withId(author.number).length > 0) return 'number';
  return author.logins?.some((login) => index.withId(login).length > 0) ? 'login' : 'name';
}

/** True if another student's name shares more words with the author's name. */
function resemblesAnother<S extends Student>(
  { name, logins = [] }: Student,
  student: S,
  index: StudentIndex<S>,
): boolean {
  if (logins.includes(name)) return false;
  const shared = new Map<S, number>();
  for (const word of new Set(wordsOf(name)))
    for (const it of index.withWord(word)) shared.set(it, (shared.get(it) ?? 0) + 1);
  return Math.max(0, ...shared.values()) > (shared.get(student) ?? 0);
}

/** True if the identifiers show that the author is a namesake of the student. */
function hasOtherIds(student: Student, author: Student, sharesLogins: boolean): boolean {
  const [own, other] = [student.number, author.number];
  // Numbers of different lengths may come from different systems, so they prove nothing.
  if (own !== undefined && own.length === other?.length && own !== other) return true;
  return sharesLogins && [student, author].every((it) => (it.logins ?? []).length > 0);
}
