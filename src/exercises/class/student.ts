import { groupBy } from '../../collections/groups.js';

export interface Student {
  readonly name: string;
  /** The number that Moodle gives a participant of one assignment. */
  readonly participant: string | undefined;
  /** The user ID in Canvas, which is unrelated to the student number. */
  readonly account?: string | undefined;
  /** The student number. */
  readonly number?: string | undefined;
  /** User names and mail addresses, after which a folder may be called. */
  readonly logins?: readonly string[] | undefined;
}

/**
 * Names of files that every file system takes and tells apart. Moodle's upload
 * of feedback files takes the participant from behind the first underscore.
 */
export function fileNames(students: readonly Student[], what: string, ending: string) {
  const taken = new Set<string>();
  const namesakes = groupBy(students, (it) => folded(it.name));
  return students.map(({ name, participant, account, number, logins }) => {
    const id =
      !participant && namesakes.get(folded(name))!.length > 1 && (number ?? logins?.[0] ?? account);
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
