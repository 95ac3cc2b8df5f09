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
 * these signs point at different students, it finds none.
 */
export function finderOf<S extends Student>(
  students: readonly S[],
): (wanted: Student) => S | undefined {
  const index = new Map<string, S[]>();
  for (const it of students) {
    const ids = [
      it.number ?? '',
      ...(it.logins ?? []).flatMap((login) => [login, login.split('@')[0]!]),
    ]
      .map((id) => wordsOf(id).join())
      .filter(Boolean);
    const keys = ids.flatMap((id) => [`id ${id}`, `id ${wordsOf(it.name).join()},${id}`]);
    for (const key of new Set([...keysOf(it), ...keys]))
      if (index.has(key)) index.get(key)!.push(it);
      else index.set(key, [it]);
  }
  const having = (key: string) => index.get(key) ?? [];
  const byPieces = (name: string) => {
    const named = new Set(namesIn(name).flatMap(having));
    const withId = (id: string) =>
      having(`id ${id}`).filter((it) => named.size === 0 || named.has(it));
    const ending =
      endsOf(name)
        .map(withId)
        .find((it) => it.length > 0) ?? [];
    return [...new Set([...ending, ...(name.match(/\d{4,}/g) ?? []).flatMap(withId)])];
  };
  return (wanted) => {
    const whole = [...keysOf(wanted), `id ${wordsOf(wanted.name).join()}`].map(having);
    const found = [...whole, byPieces(wanted.name)].find((it) => it.length === 1)?.[0];
    const isOther =
      found?.participant && wanted.participant && found.participant !== wanted.participant;
    return isOther ? undefined : found;
  };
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

/** So many words at the end of the name of a folder are looked at. */
const MOST_WORDS = 12;

/**
 * What may be a login, as in `homework-3-LOGIN`, the longest first. The last word of a name with
 * blanks is a family name, which may be the login of another student.
 */
function endsOf(name: string): readonly string[] {
  const words = name.includes(' ') ? [] : wordsOf(name).slice(-MOST_WORDS);
  return words.map((_, i) => words.slice(i).join());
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
 * Names of files, without endings, that every file system takes and tells apart. Moodle's upload
 * of feedback files takes the participant from behind the first underscore.
 */
export function fileNames(students: readonly Student[], what: string): readonly string[] {
  const taken = new Set<string>();
  const counts = new Map<string, number>();
  for (const { name } of students) counts.set(folded(name), (counts.get(folded(name)) ?? 0) + 1);
  return students.map(({ name, participant, number, logins }) => {
    const id = !participant && counts.get(folded(name))! > 1 && (number ?? logins?.[0]);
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
    return free;
  });
}

/** Some file systems take names for the same that differ in case, or in how accents are stored. */
export function folded(name: string): string {
  return name.normalize().toLowerCase();
}
