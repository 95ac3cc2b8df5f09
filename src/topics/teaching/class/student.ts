import { groupBy } from '../../../support/collections/groups.js';

export interface Student {
  readonly name: string;
  /** The number that Moodle gives a participant of one assignment. */
  readonly participant: string | undefined;
  /** The user ID in Canvas, which is unrelated to the student number. */
  readonly account?: string | undefined;
  /** An ID on a platform whose rosters lack it. It tells two authors apart, but names neither. */
  readonly user?: string | undefined;
  /** The student number. */
  readonly number?: string | undefined;
  /** Usernames and email addresses that a folder may be named after. */
  readonly logins?: readonly string[] | undefined;
}

/**
 * Returns portable, unique file names. Moodle's feedback upload reads the participant ID after the
 * first underscore.
 */
export function fileNames(students: readonly Student[], what: string, suffix: string) {
  const taken = new Set<string>();
  const namesakes = groupBy(students, (it) => foldCase(it.name));
  return students.map(({ name, participant, account, number, logins }) => {
    const id =
      !participant &&
      namesakes.get(foldCase(name))!.length > 1 &&
      (number ?? logins?.[0] ?? account);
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
    for (let i = 2; taken.has(foldCase(free)); i++) free = `${base} (${i})`;
    taken.add(foldCase(free));
    return `${free}.${suffix}`;
  });
}

/** Returns a test of whether another one of these students has the same name. */
export function namesakeTest(
  students: readonly Pick<Student, 'name'>[],
): (student: Pick<Student, 'name'>) => boolean {
  const byName = groupBy(students, ({ name }) => name);
  return ({ name }) => (byName.get(name)?.length ?? 0) > 1;
}

/** How a report tells apart students with the same name. */
export function withIdentifier(name: string, identifier: string): string {
  return identifier === '' ? name : `${name} [${identifier}]`;
}

export function identifierOf({ participant, account, number, logins }: Student): string {
  return participant ? `Participant ${participant}` : (number ?? logins?.[0] ?? account ?? '');
}

/** Some file systems ignore case and Unicode normalisation when comparing names. */
export function foldCase(name: string): string {
  return name.normalize().toLowerCase();
}
