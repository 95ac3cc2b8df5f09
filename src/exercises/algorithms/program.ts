import { groupBy } from '../../collections/groups.js';
import { readableText } from '../../input/bytes.js';
import { quote } from '../../text/json.js';
import { list } from '../../text/list.js';
import { type Marking, marked } from '../grading/grade.js';
import { newest } from '../handed-in/attempt.js';
import { MOST_FILES, MOST_TEXT_MIB, tooLarge } from '../handed-in/read-files.js';
import { type NamedFile, SOURCE_FILE } from '../handed-in/submission.js';

/** A student's algorithm with the files that it may import. */
export interface StudentProgram {
  /** The submitted file that has the algorithm, and its text. */
  readonly file: NamedFile;
  readonly text: string;
  /** Its name among `files`, such as `king.py`. */
  readonly main: string;
  /** By `/`-separated path. */
  readonly files: ReadonlyMap<string, Uint8Array>;
}

/** Finds the algorithm for a part among a student's files, or says why it is not graded. */
export async function programIn(
  files: readonly NamedFile[],
  name: string,
): Promise<StudentProgram | Marking> {
  if (files.length > MOST_FILES) return tooMuch(`${MOST_FILES} files`);
  const attempts = [];
  for (const file of candidatesIn(files, name)) {
    const read = await file.read();
    if (read.kind === 'invalid') return { status: 'open', faults: () => [read.diagnostic] };
    attempts.push({ file, bytes: read.bytes, text: readableText(read.bytes) });
  }
  if (attempts.length === 0) return missing(files, name);
  const attempt = newest(attempts);
  if (attempt === undefined) {
    const names = namesOf(attempts.map((it) => it.file));
    const message = `${name} was submitted ${attempts.length} times: ${names}`;
    return marked('open', 'submission.twice', message, 'submit only one file per part');
  }
  const { file, text, bytes } = attempt;
  const main = name + SOURCE_FILE.exec(file.name)![0].toLowerCase();
  const helpers = await helpersOf(file, files);
  return helpers
    ? { file, text, main, files: helpers.set(main, bytes) }
    : tooMuch(`${MOST_TEXT_MIB} MiB`);
}

/** `king.py`, `ada-king.py` and a second upload such as `king-1.py`, but not `test_king.py`. */
function candidatesIn(files: readonly NamedFile[], name: string): readonly NamedFile[] {
  const named = files.filter(
    (file) =>
      file.part === name &&
      SOURCE_FILE.test(file.name) &&
      !/^tests?[-_.]|[-_.](?:test|spec)\.\w+$/i.test(file.name),
  );
  const exact = new RegExp(`^${name}(?:-\\d+| ?\\(\\d+\\))?\\.\\w+$`, 'i');
  const called = named.filter((file) => exact.test(file.name));
  return called.length > 0 ? called : named;
}

/** An algorithm may be in any file that no other part claims, such as an archive. */
function missing(files: readonly NamedFile[], name: string): Marking {
  const loose = files.filter(
    (file) => (file.part ?? name) === name && !/^(?:readme|licen[cs]e)\b/i.test(file.name),
  );
  const hint = `name the file ${name}.py, ${name}.ts or ${name}.js`;
  return loose.length === 0
    ? marked('wrong', 'submission.missing', `${name} was not submitted`, hint)
    : marked(
        'open',
        'submission.missing',
        `${name} was not submitted, unless it is in ${namesOf(loose)}`,
        hint,
      );
}

/** The newest version of each file, by its path from the algorithm. Undefined if too large. */
async function helpersOf(
  main: NamedFile,
  files: readonly NamedFile[],
): Promise<Map<string, Uint8Array> | undefined> {
  const others = files.filter((file) => file !== main && HELPER.test(file.name));
  const helpers = new Map<string, Uint8Array>();
  let size = 0;
  for (const [path, versions] of groupBy(others, (file) => pathFrom(main, file))) {
    const rank = (file: NamedFile): number =>
      file.time ?? Number(folderOf(file).startsWith(folderOf(main)));
    const read = await versions.reduce((a, b) => (rank(b) > rank(a) ? b : a)).read();
    if (read.kind === 'invalid') continue;
    size += read.bytes.length;
    if (size > MOST_TEXT_MIB * 2 ** 20) return undefined;
    helpers.set(path, read.bytes);
  }
  return helpers;
}

const HELPER = /\.(?:py|[cm]?[jt]s|json|txt)$/i;

/** A file from another upload goes next to the algorithm. Canvas numbers repeated uploads. */
function pathFrom(main: NamedFile, file: NamedFile): string {
  const [base, folder] = [folderOf(main), folderOf(file)];
  const name = file.origin?.author.account ? file.name.replace(/-\d+(?=\.\w+$)/, '') : file.name;
  return (folder.startsWith(base) ? folder.slice(base.length) : '') + name;
}

function folderOf({ path }: NamedFile): string {
  return path.slice(0, path.lastIndexOf('/') + 1);
}

function namesOf(files: readonly NamedFile[]): string {
  const names = files.slice(0, 4).map(({ name }) => quote(name));
  return list(files.length > 4 ? [...names, `${files.length - 4} more`] : names);
}

function tooMuch(limit: string): Marking {
  return { status: 'open', faults: () => [tooLarge(limit).diagnostic] };
}
