import { groupBy } from '../../../support/collections/groups.js';
import { foldCase, type Student } from './student.js';
import { type StudentIndex, spellingsOf, wordsOf } from './student-index.js';

/** The kind of evidence by which a submission was matched to a student. */
export type Clue = 'name' | 'number' | 'login' | 'platform ID' | 'authors file';

/** What a submission's name and identifiers say about its author. */
export interface AuthorMatch<S> {
  /** Set only if nothing points to another student. */
  readonly student: S | undefined;
  /** Everyone whose full name or identifier appears. */
  readonly candidates: readonly S[];
  /** What identifies the student. */
  readonly clue?: Clue | undefined;
}

/**
 * Matches free-form labels, such as folder names. The assignment's `title` and the `labels` of the
 * whole class show which words name the assignment.
 */
export function labelMatcher<S extends Student>(
  index: StudentIndex<S>,
  labels: readonly string[],
  title: string,
): (label: string) => AuthorMatch<S> {
  const loginMentions = labels.flatMap((it) => loginSuffixesIn(it, index).slice(0, 1));
  const sharing = groupBy(loginMentions, (it) => it.before.join());
  const words = groupBy(
    labels.flatMap((it) => [...new Set(wordsOf(it))]),
    (it) => it,
  );
  const usage: LabelUsage = {
    usualStart: commonPrefix(labels.map(wordsOf)),
    title: wordsOf(title),
    isAlone: labels.length <= 1,
    isSharedPrefix: (prefix) =>
      (sharing.get(prefix.join())?.length ?? 0) >= (labels.length === 2 ? 2 : MIN_SHARING),
    isCommonWord: (word) =>
      (words.get(word)?.length ?? 0) >= Math.max(MIN_SHARING, 0.8 * labels.length),
  };
  return (label) => wholeMatch(label, index) ?? partialMatch(label, index, usage);
}

/** The longest sequence of words that most labels, and at least two, begin with. */
function commonPrefix(labels: readonly (readonly string[])[]): readonly string[] {
  const usualStart: string[] = [];
  for (let sharing = labels; ; ) {
    const groups = groupBy(sharing, (words) => words[usualStart.length]);
    const [word, majority] =
      [...groups].find(([, all]) => all.length > Math.max(1, labels.length / 2)) ?? [];
    if (word === undefined || majority === undefined) return usualStart;
    usualStart.push(word);
    sharing = majority;
  }
}

/** What the labels of a class have in common, which names the assignment and not a student. */
interface LabelUsage {
  /** The words that most labels begin with. */
  readonly usualStart: readonly string[];
  readonly title: readonly string[];
  readonly isAlone: boolean;
  /** True if several labels have these words before a login. */
  readonly isSharedPrefix: (words: readonly string[]) => boolean;
  /** True if nearly all labels have this word, like a course number. */
  readonly isCommonWord: (word: string) => boolean;
}

const MIN_SHARING = 3;

/** Maximum number of words at the end of a label that are searched for a name or a login. */
const MAX_WORDS = 12;

/** A last word that marks a prefix as an assignment's name, as in `homework-3`. */
const ASSIGNMENT =
  /^(?:homework|hw|assignment|sheet|lab|exercise|blatt|aufgabe|abgabe|ue?bung)?\d{0,4}$/;

const YEAR = /^(?:19|20)\d\d$/;

/** Matches a label that is nothing but a name, an identifier, or a name and then an identifier. */
function wholeMatch<S extends Student>(
  label: string,
  index: StudentIndex<S>,
): AuthorMatch<S> | undefined {
  const words = wordsOf(label);
  if (words.length > MAX_WORDS && index.named(label).length === 0) return undefined;
  const both = words
    .slice(0, MAX_WORDS)
    .flatMap((_, i) =>
      index
        .withIdWords(words.slice(i))
        .filter((it) => index.named(words.slice(0, i).join(' ')).includes(it)),
    );
  const candidates = [...new Set([...index.named(label), ...index.withIdWords(words), ...both])];
  if (candidates.length === 0) return undefined;
  // Exact spelling decides between two similar names or logins, but not between a name and a login.
  const literal = index.withId(label);
  const fits = new Set([
    ...preferExact(index.named(label), label),
    ...(literal.length > 0 ? literal : index.withIdWords(words)),
    ...both,
  ]);
  const student = fits.size === 1 ? [...fits][0] : undefined;
  const isNumber = student?.number !== undefined && words.includes(foldCase(student.number));
  const isName = student !== undefined && index.named(label).includes(student);
  return { student, candidates, clue: isName ? 'name' : isNumber ? 'number' : 'login' };
}

/** The students whose name is spelled exactly like this, or all of them if there is none. */
export function preferExact<S extends Student>(students: readonly S[], name: string): readonly S[] {
  const exact = students.filter((it) => it.name.normalize() === name.normalize());
  return exact.length > 0 ? exact : students;
}

/** A login or student number within a label, with the label's words before and after it. */
interface Mention<S> {
  readonly student: S;
  readonly before: readonly string[];
  readonly id: readonly string[];
  readonly after: readonly string[];
}

/** Matches a label that contains a number or ends in a login, if no other word contradicts it. */
function partialMatch<S extends Student>(
  label: string,
  index: StudentIndex<S>,
  usage: LabelUsage,
): AuthorMatch<S> {
  const named = namesIn(label, index);
  const suffixes = loginSuffixesIn(label, index);
  const numbers = numbersIn(label, index).filter((it) => !usage.isCommonWord(it.id[0]!));
  const isUncontested = (mention: Mention<S>, words: readonly string[]) =>
    (named.length === 0 || named.includes(mention.student)) &&
    !words.some((it) => matchesOthersOnly(it, mention.student, index));
  const byLogin = suffixes.filter((it) => {
    // A login that is part of a name does not tell namesakes apart.
    if (named.length > 1 && named.some((student) => isPartOfName({ ...it, student }))) return false;
    // Student numbers have their own rules below.
    if (/^\d{4,}$/.test(it.id.join())) return false;
    const isShared = usage.isSharedPrefix(it.before);
    const words = it.before.filter((word) => !isShared || !usage.isCommonWord(word));
    return isUncontested(it, words) && (isShared || hasPlausiblePrefix(it, usage));
  });
  const byNumber = numbers.filter((it) => {
    const words = [...it.before, ...it.after];
    const isYear = YEAR.test(it.id.join());
    if (!isUncontested(it, words)) return false;
    if (named.length > 0 && !isYear) return true;
    // `10003-lee` has one student's number and another's login, even if both are called Lee.
    if (suffixes.some(({ student }) => student !== it.student)) return false;
    // A number that may be a year counts only next to a name that fits no one else.
    return (
      !isYear ||
      named.length === 1 ||
      words.some((word) => studentsMatching(word, index).size === 1)
    );
  });
  // If `dev` and `pl-dev` are both logins, `hw-pl-dev` is never credited to `dev`, even if the
  // filter above has ruled out `pl-dev`.
  const longest = byLogin.length > 0 && byNumber.length === 0 ? suffixes.slice(0, 1) : [];
  const fits = [...byLogin, ...byNumber, ...longest];
  const students = new Set(fits.map((it) => it.student));
  const candidates = [...new Set([...named, ...[...suffixes, ...numbers].map((it) => it.student)])];
  const clue = byNumber.length > 0 ? 'number' : 'login';
  return { student: students.size === 1 ? [...students][0] : undefined, candidates, clue };
}

/** True if a word belongs to the name or an identifier of other students only. */
function matchesOthersOnly<S extends Student>(
  word: string,
  student: S,
  index: StudentIndex<S>,
): boolean {
  const students = studentsMatching(word, index);
  return students.size > 0 && !students.has(student);
}

function studentsMatching<S extends Student>(word: string, index: StudentIndex<S>): ReadonlySet<S> {
  if (word.length < 2 || (ASSIGNMENT.test(word) && !/^\d{4}$/.test(word))) return new Set();
  const ids = [word, ...(word.match(/\d{4,}/g) ?? [])].flatMap((it) => index.withIdWords([it]));
  return new Set([...index.withWord(word), ...index.named(word), ...ids]);
}

/**
 * A login must be all that follows the prefix that the labels share, because `homework-3-pl-dev`
 * is not from `dev`. Without such a prefix, `homework-3-meier` ends in the login `meier`, but
 * `anna-meier` may be someone else's login.
 */
function hasPlausiblePrefix(mention: Mention<Student>, usage: LabelUsage): boolean {
  const { student, before } = mention;
  const nameWords = spellingsOf(student.name).flat();
  // The student's own name may appear anywhere before the login.
  const prefix = before.filter((it) => !nameWords.includes(it));
  if (usage.isSharedPrefix(prefix)) return true;
  if (prefix.length > 0 && prefix.join() === usage.title.join()) return true;
  // Extra words after a shared prefix, or after the usual start, may belong to a longer login.
  if (prefix.some((_, i) => i > 0 && usage.isSharedPrefix(prefix.slice(0, i)))) return false;
  const { usualStart, isAlone } = usage;
  const hasUsualStart = usualStart.length > 0 && usualStart.every((word, i) => word === before[i]);
  if (hasUsualStart && before.slice(usualStart.length).some((word) => !nameWords.includes(word)))
    return false;
  if (ASSIGNMENT.test(prefix.at(-1) ?? '')) return true;
  // Nothing marks the end of the assignment's name. So accept only a login that is not just part of
  // a name, after familiar words, or after a single word if there is no other label to compare.
  const hasNoOtherWords = before.every(
    (word, i) => word === usualStart[i] || nameWords.includes(word),
  );
  return !isPartOfName(mention) && (hasNoOtherWords || (isAlone && prefix.length === 1));
}

function isPartOfName({ student, id }: Mention<Student>): boolean {
  const nameWords = spellingsOf(student.name).flat();
  return id.every((it) => nameWords.includes(it));
}

/** The logins that a label ends in, longest first. A word after a space is a family name. */
function loginSuffixesIn<S extends Student>(
  label: string,
  index: StudentIndex<S>,
): readonly Mention<S>[] {
  const words = label.includes(' ') ? [] : wordsOf(label).slice(-MAX_WORDS);
  return words.flatMap((_, i) => {
    const [before, id] = [words.slice(0, i), words.slice(i)];
    const all = index.withIdWords(id);
    const literal = all.filter((it) =>
      it.logins?.some((login) => foldCase(label).endsWith(foldCase(login))),
    );
    return (literal.length > 0 ? literal : all).map((student) => ({
      student,
      before,
      id,
      after: [],
    }));
  });
}

function numbersIn<S extends Student>(
  label: string,
  index: StudentIndex<S>,
): readonly Mention<S>[] {
  const words = wordsOf(label).slice(-4 * MAX_WORDS);
  return words.flatMap((word, i) =>
    (word.match(/\d{4,}/g) ?? []).flatMap((number) => {
      const before = [...words.slice(0, i), ...wordsOf(word.replace(number, ' '))];
      const mention = { before, id: [number], after: words.slice(i + 1) };
      return index.withIdWords([number]).map((student) => ({ student, ...mention }));
    }),
  );
}

/** The students whose full name is two or more consecutive words of a label. */
export function namesIn<S extends Student>(label: string, index: StudentIndex<S>): readonly S[] {
  const words = wordsOf(label).slice(-MAX_WORDS);
  const runs = words.flatMap((_, from) => words.map((_, to) => words.slice(from, to + 1)));
  const names = runs.filter((it) => it.length > 1).map((it) => it.join(' '));
  return [...new Set(names.flatMap((it) => index.named(it)))];
}
