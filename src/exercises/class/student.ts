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
 * and spelling of accents, by a number in it, or by a login at its end. If two fit equally well, it
 * finds none.
 */
export function finderOf<S extends Student>(
  students: readonly S[],
): (wanted: Student) => S | undefined {
  const index = new Map<string, S | undefined>();
  for (const it of students) {
    const ids = [
      it.number ?? '',
      ...(it.logins ?? []).flatMap((login) => [login, login.split('@')[0]!]),
    ];
    for (const key of new Set([...keysOf(it), ...ids.map((id) => `id ${wordsOf(id).join()}`)]))
      index.set(key, index.has(key) ? undefined : it);
  }
  return (wanted) => {
    const keys = [...keysOf(wanted), ...idsIn(wanted).map((it) => `id ${it}`)];
    const found = keys.map((it) => index.get(it)).find(Boolean);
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

/**
 * The whole name, long numbers in it, and its ends, as in `homework-3-LOGIN`. The last word of a
 * name with blanks is a family name, which may be the login of another student.
 */
function idsIn({ name }: Student): readonly string[] {
  const words = wordsOf(name).slice(-12);
  const ends = words.map((_, i) => words.slice(i).join());
  return [...(name.includes(' ') ? ends.slice(0, 1) : ends), ...(name.match(/\d{4,}/g) ?? [])];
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
  return students.map(({ name, participant }) => {
    const plain = name.replace(/[/\\:*?"<>|]/g, '-').replace(/^[.~\s]+/, '');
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
