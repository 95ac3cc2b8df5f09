import { addToGroup } from '../../../support/collections/groups.js';
import { foldCase, type Student } from './student.js';

/** Looks up the students of a class by name, by part of a name, or by an identifier. */
export class StudentIndex<S extends Student> {
  readonly #students = new Map<string, S[]>();

  constructor(students: readonly S[]) {
    for (const it of students)
      for (const key of new Set(keysOf(it))) addToGroup(this.#students, key, it);
  }

  /** The students with this full name, in any word order and any spelling of accents. */
  named(name: string): readonly S[] {
    return this.#withKeys(spellingsOf(name).map((it) => `name ${it.toSorted().join()}`));
  }

  /** The students whose name contains this word. */
  withWord(word: string): readonly S[] {
    return this.#withKeys([`word ${word}`]);
  }

  /** The students whose number, login or account consists of these words. */
  withIdWords(words: readonly string[]): readonly S[] {
    return this.#withKeys([`words ${words.join()}`]);
  }

  /** The students with exactly this number or login. A login also matches an email's local part. */
  withId(id: string): readonly S[] {
    const [whole, local] = [foldCase(id), foldCase(id).split('@')[0]!];
    const exact = this.#withKeys([`id ${whole}`]);
    if (exact.length > 0) return exact;
    return this.#withKeys([whole === local ? `local ${local}` : `id ${local}`]);
  }

  /** The students who have the same platform ID as this student. */
  withPlatformId(student: Student): readonly S[] {
    return this.#withKeys(platformKeysOf(student));
  }

  #withKeys(keys: readonly string[]): readonly S[] {
    return [...new Set(keys.flatMap((it) => this.#students.get(it) ?? []))];
  }
}

function keysOf(student: Student): readonly string[] {
  const { name, number, account, logins = [] } = student;
  const ids = [...(number ? [number] : []), ...logins].map(foldCase);
  const locals = ids.map((it) => it.split('@')[0]!);
  return [
    ...platformKeysOf(student),
    ...ids.map((it) => `id ${it}`),
    ...locals.map((it) => `local ${it}`),
    ...[...ids, ...locals, account ?? '']
      .map(wordsOf)
      .flatMap((it) => (it.length > 0 ? [`words ${it.join()}`] : [])),
    ...spellingsOf(name).flatMap((words) => [
      `name ${words.toSorted().join()}`,
      // Canvas joins the words, family name first.
      ...words.map((_, i) => `name ${[...words.slice(i), ...words.slice(0, i)].join('')}`),
      ...words.map((it) => `word ${it}`),
    ]),
  ];
}

function platformKeysOf({ participant, account }: Student): readonly string[] {
  return [
    ...(participant ? [`participant ${participant}`] : []),
    ...(account ? [`account ${account}`] : []),
  ];
}

const UMLAUTS: Readonly<Record<string, string>> = { ä: 'ae', ö: 'oe', ü: 'ue' };

/** The words of a name, once with ü as ue and once with ü as u. */
export function spellingsOf(name: string): readonly (readonly string[])[] {
  const spellings = [foldCase(name).replace(/[äöü]/g, (it) => UMLAUTS[it]!), name];
  return spellings.map(wordsOf).filter((it) => it.length > 0);
}

/** Lower-case words without accents, joiners, apostrophes or letters that look like one. */
export function wordsOf(text: string): readonly string[] {
  const plain = text
    .normalize('NFD')
    .toLowerCase()
    .replace(/[\p{M}\p{Join_Control}'’ʹʻʼʽʾʿ]/gu, '')
    .replaceAll('ß', 'ss');
  return plain.match(/[\p{L}\p{N}]+/gu) ?? [];
}
