import { addToGroup, groupBy } from '../../collections/groups.js';

export interface Student {
  readonly name: string;
  /** The number that Moodle gives a participant of one assignment. */
  readonly participant: string | undefined;
  /** The student number. */
  readonly number?: string | undefined;
  /** User names and mail addresses, after which a folder may be called. */
  readonly logins?: readonly string[] | undefined;
}

/**
 * Finds a student in a list by the name of a folder: by participant, by the whole name in any order
 * and spelling of accents, by a number in it, or by a login at its end. If two fit equally well, or
 * these signs point at different students, it finds none. The `folders` of the whole class show
 * what stands before a login.
 */
export function finderOf<S extends Student>(
  students: readonly S[],
  folders: readonly Student[] = [],
): (wanted: Student) => S | undefined {
  const index = new Map<string, S[]>();
  for (const it of students)
    for (const key of new Set([...keysOf(it), ...idKeysOf(it)])) addToGroup(index, key, it);
  const match = (wanted: Student) => matchOf(wanted, (key) => index.get(key) ?? []);
  const sharing = groupBy(folders.map(match), (it) => it?.prefix);
  const isOfAssignment = (prefix: string) =>
    ASSIGNMENT.test(prefix) ||
    (sharing.get(prefix)?.length ?? 0) >= (folders.length === 2 ? 2 : FEWEST_SHARING);
  return (wanted) => {
    const { student, prefix } = match(wanted) ?? {};
    const isOther =
      student?.participant && wanted.participant && student.participant !== wanted.participant;
    return isOther || (prefix && !isOfAssignment(prefix)) ? undefined : student;
  };
}

/**
 * `homework-3-meier` is of the login `meier`, but `anna-meier` is another person. A prefix names
 * the assignment if it ends like this, or if several folders share it.
 */
const ASSIGNMENT =
  /(?:^|,)(?:homework|hw|assignment|sheet|lab|exercise|blatt|aufgabe|abgabe|ue?bung)?\d{0,4}$/;
const FEWEST_SHARING = 3;

/** Where only a login fits that is part of the name, `prefix` has the other words before it. */
function matchOf<S extends Student>(
  wanted: Student,
  having: (key: string) => readonly S[],
): { readonly student: S; readonly prefix?: string } | undefined {
  const { name } = wanted;
  const words = wordsOf(name);
  const whole = [...keysOf(wanted), `id ${words.join()}`].map(having).find((it) => it.length === 1);
  if (whole) return { student: whole[0]! };
  const named = new Set(namesIn(name).flatMap(having));
  const withId = (id: string) =>
    having(`id ${id}`).filter((it) => named.size === 0 || named.has(it));
  const login = endsOf(name).find((it) => withId(it.join()).length > 0) ?? [];
  const numbered = (name.match(/\d{4,}/g) ?? []).flatMap(withId);
  const [student, other] = new Set([...withId(login.join()), ...numbered]);
  if (student === undefined || other) return undefined;
  const own = wordsOf(student.name);
  const isName = login.every((it) => own.includes(it));
  const before = numbered.length > 0 || !isName ? [] : words.slice(0, -login.length);
  return { student, prefix: before.filter((it) => !own.includes(it)).join() };
}

/** The number and the logins of a student, alone and behind the name. */
function idKeysOf({ name, number = '', logins = [] }: Student): readonly string[] {
  return [number, ...logins.flatMap((login) => [login, login.split('@')[0]!])]
    .map((id) => wordsOf(id).join())
    .flatMap((id) => (id ? [`id ${id}`, `id ${wordsOf(name).join()},${id}`] : []));
}

const WRITTEN_OUT: Readonly<Record<string, string>> = { ä: 'ae', ö: 'oe', ü: 'ue' };

/** The surest first. */
function keysOf({ name, participant }: Student): readonly string[] {
  const small = name.normalize().toLowerCase();
  const spellings = [small.replace(/[äöü]/g, (it) => WRITTEN_OUT[it]!), small].map(wordsOf);
  return [
    ...(participant ? [`participant ${participant}`] : []),
    `exactly ${name.normalize()}`,
    ...spellings.filter((it) => it.length > 0).map((it) => `name ${it.toSorted().join()}`),
  ];
}

/** Only this many words at the end of a folder's name count. */
const MOST_WORDS = 12;

/**
 * What may be a login, as in `homework-3-LOGIN`, the longest first. The last word of a name with
 * blanks is a family name, which may be the login of another student.
 */
function endsOf(name: string): readonly (readonly string[])[] {
  const words = name.includes(' ') ? [] : wordsOf(name).slice(-MOST_WORDS);
  return words.map((_, i) => words.slice(i));
}

/** The keys of all names that two or more words in a row may be. */
function namesIn(name: string): readonly string[] {
  const words = wordsOf(name).slice(-MOST_WORDS);
  const rows = words.flatMap((_, from) => words.map((_, to) => words.slice(from, to + 1)));
  return rows.filter((it) => it.length > 1).map((it) => `name ${it.toSorted().join()}`);
}

function wordsOf(text: string): readonly string[] {
  const plain = text
    .normalize('NFD')
    .toLowerCase()
    .replace(/[\p{M}'’]/gu, '')
    .replaceAll('ß', 'ss');
  return plain.match(/[\p{L}\p{N}]+/gu) ?? [];
}

/**
 * Names of files that every file system takes and tells apart. Moodle's upload
 * of feedback files takes the participant from behind the first underscore.
 */
export function fileNames(students: readonly Student[], what: string, ending: string) {
  const taken = new Set<string>();
  const namesakes = groupBy(students, (it) => folded(it.name));
  return students.map(({ name, participant, number, logins }) => {
    const id = !participant && namesakes.get(folded(name))!.length > 1 && (number ?? logins?.[0]);
    const plain = (id ? `${name} ${id}` : name)
      .replace(/[/\\:*?"<>|]/g, '-')
      .replace(/^[.~\s]+/, '');
    const own =
      [...plain]
        .slice(0, participant ? 45 : 60)
        .join('')
        .replace(/[.\s]+$/, '') || 'student';
    const base = participant
      ? `${own.replaceAll('_', ' ')}_${participant}_assignsubmission_file_${what}`
      : own;
    let free = base;
    for (let i = 2; taken.has(folded(free)); i++) free = `${base} (${i})`;
    taken.add(folded(free));
    return `${free}.${ending}`;
  });
}

/** Some file systems take names for the same that differ in case, or in how accents are stored. */
export function folded(name: string): string {
  return name.normalize().toLowerCase();
}
