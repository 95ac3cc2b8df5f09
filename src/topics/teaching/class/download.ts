import { addToGroup, groupBy } from '../../../support/collections/groups.js';
import { readableText } from '../../../support/input/bytes.js';
import { visible } from '../../../support/text/escape.js';
import { quote } from '../../../support/text/json.js';
import { list } from '../../../support/text/list.js';
import type { SubmittedFile } from '../submissions/submission.js';
import { type DownloadLayout, type LearningPlatform, PLATFORMS } from './platforms.js';
import type { Student } from './student.js';
import { wordsOf } from './student-index.js';

/** A class's files with the authors that a learning platform recorded. */
export interface Download {
  readonly files: readonly SubmittedFile[];
  readonly warnings: readonly string[];
}

/** What is known about a class before its files are read. */
export interface DownloadSetting {
  /** The name of the folder or archive. */
  readonly root: string;
  /** The assignment's title. */
  readonly title: string;
  /** With a roster: how many students these files can be traced to. */
  readonly recognised?: ((files: readonly SubmittedFile[]) => number) | undefined;
}

/**
 * Sets the origin of each file that a learning platform has named, and drops the platform's own
 * files. A group's file is returned once per member.
 *
 * A layout that hand-named files can have too applies only if most files have its form, and if it
 * finds at least as many students on the roster as the plain names do. Team folders settle the
 * question, because a team's ID can look like a student's number.
 */
export async function readDownload(
  files: readonly SubmittedFile[],
  setting: DownloadSetting,
): Promise<Download> {
  const { recognised } = setting;
  for (const { download: layout } of Object.values<LearningPlatform>(PLATFORMS)) {
    const read = layout && (await matchLayout(files, setting, layout));
    if (!read) continue;
    const isCertain = !layout.isAmbiguous || read.files.some((it) => it.origin?.isShared);
    if (isCertain || !recognised || recognised(read.files) >= recognised(files)) return read;
  }
  return { files, warnings: [] };
}

/**
 * The named groups of a layout's path pattern. `label` and `id` identify the author, `file` is the
 * student's own file name, and `time` orders the uploads.
 */
type Fields = Readonly<
  Partial<Record<'label' | 'id' | 'time' | 'file' | 'team' | 'assignment', string>>
>;

/**
 * Reads the files according to one platform's naming scheme, its layout. Returns undefined if no
 * path matches, a required manifest is missing, or the matches look like a coincidence.
 */
async function matchLayout(
  all: readonly SubmittedFile[],
  { root, title }: DownloadSetting,
  layout: DownloadLayout,
): Promise<Download | undefined> {
  const pathOf = (file: SubmittedFile): string => `/${root}/${file.path}`.normalize();
  const fieldsOf = (file: SubmittedFile): Fields | undefined =>
    layout.path.exec(pathOf(file))?.groups;
  const entries = all.flatMap((file) => fieldsOf(file) ?? []);
  if (entries.length === 0) return undefined;
  const { authors, generated } = await manifestsIn(all, pathOf, layout);
  if (layout.manifest?.isRequired && generated.size === 0) return undefined;
  if (layout.isAmbiguous && !isPlausible(all, fieldsOf, layout)) return undefined;
  const authorOf = ({ label = '', id = '' }: Fields): Student => layout.author(label, id);
  const teams = membersByTeam(entries, authorOf);
  const { isWanted, isClear, warnings } = selectAssignment(entries, title);
  const files = all.flatMap((file): readonly SubmittedFile[] => {
    const fields = fieldsOf(file);
    if (generated.has(file) || layout.ignored?.test(pathOf(file))) return [];
    if (fields === undefined) return [file];
    if (!isWanted(fields)) return [];
    const { label = '', team } = fields;
    const seconds = isClear && fields.time ? layout.seconds?.(fields.time) : undefined;
    const names = namesIn(pathOf(file), fields, layout);
    // The authors are the team, or else those in the manifest, or else the one in the path.
    return (teams.get(team) ?? authors.get(label) ?? [authorOf(fields)]).map((author) => ({
      ...file,
      time: isClear ? (seconds ?? file.time) : undefined,
      origin: {
        author: sanitizeStudent(author),
        ...names,
        upload: seconds,
        isShared: team !== undefined,
      },
    }));
  });
  return { files, warnings };
}

/**
 * What the student called a file, and its path in the upload (`place`). `unnumberedName` is set if
 * the name may have the suffix of a repeated upload: `a.chain` for `a-1.chain`.
 */
function namesIn(path: string, { file }: Fields, layout: DownloadLayout) {
  const name = file ?? path.split('/').at(-1)!;
  const { index, 0: matched } = layout.path.exec(path)!;
  const place = path.slice(index + matched.length).replace(/^\//, '') || name;
  const unnumbered = layout.suffix && name.replace(layout.suffix, '');
  return { name, place, unnumberedName: unnumbered === name ? undefined : unnumbered };
}

function membersByTeam(
  entries: readonly Fields[],
  authorOf: (fields: Fields) => Student,
): ReadonlyMap<string | undefined, readonly Student[]> {
  const inTeams = entries.filter(({ team }) => team !== undefined);
  const members = new Map(inTeams.map((fields) => [`${fields.team}/${fields.id}`, fields]));
  const teams = groupBy([...members.values()], ({ team }) => team);
  return new Map([...teams].map(([team, all]) => [team, all.map(authorOf)]));
}

/**
 * Selects the assignment with this title, if a download has several. If none has it, all files
 * count, but it is not clear which of them is the latest attempt.
 */
function selectAssignment(entries: readonly Fields[], title: string) {
  const found = [...new Set(entries.flatMap(({ assignment }) => assignment ?? []))];
  const withTitle = found.filter((name) => wordsOf(name).join() === wordsOf(title).join());
  const isClear = found.length <= 1 || withTitle.length === 1;
  const warning =
    `The download has the assignments ${list(found.map(quote))}, and none is called ` +
    `${quote(title)}. Select one with --title.`;
  return {
    isWanted: ({ assignment }: Fields): boolean =>
      withTitle.length !== 1 || assignment === withTitle[0],
    isClear,
    warnings: isClear ? [] : [warning],
  };
}

/**
 * Reads the manifests, the files in which a platform lists who submitted what. Returns the authors
 * by label, and the manifests that contain nothing a student wrote (`generated`).
 */
async function manifestsIn(
  files: readonly SubmittedFile[],
  pathOf: (file: SubmittedFile) => string,
  { manifest }: DownloadLayout,
) {
  const authors = new Map<string, Student[]>();
  const generated = new Set<SubmittedFile>();
  const depthOf = (it: SubmittedFile) => it.path.split('/').length;
  const found = files.filter((it) => manifest?.path.test(pathOf(it)));
  // A deeper file with a manifest's name is a student's upload.
  const minDepth = found.reduce((min, it) => Math.min(min, depthOf(it)), Number.POSITIVE_INFINITY);
  for (const file of found.filter((it) => depthOf(it) === minDepth)) {
    const read = await file.read();
    if (manifest === undefined || read.kind === 'invalid') continue;
    const text = readableText(read.bytes).replaceAll('\r', '');
    const manifestLabel = manifest.path.exec(pathOf(file))?.groups?.['label'] ?? '';
    const listed = new Map<string, Student[]>();
    for (const [label, author] of manifest.authors(text, manifestLabel))
      addToGroup(listed, label, author);
    for (const [label, group] of listed) authors.set(label, group);
    if (text.replace(manifest.boilerplate, '').trim() === '') generated.add(file);
  }
  return { authors, generated };
}

/**
 * True if most files have a layout's form, and an author has only one ID. This rules out
 * `Submissions/DS_HW_3_NUMBER/`.
 *
 * In a flat layout, the matching files must also be in one folder.
 */
function isPlausible(
  files: readonly SubmittedFile[],
  fieldsOf: (file: SubmittedFile) => Fields | undefined,
  { isFlat, author }: DownloadLayout,
): boolean {
  const matching = files.filter(fieldsOf);
  if (matching.length <= files.length / 2) return false;
  const entries = matching.map((file) => fieldsOf(file)!);
  const ids = new Set(entries.map(({ id }) => id));
  const authors = new Set(
    entries.map(({ label = '', id = '' }) => JSON.stringify(author(label, id))),
  );
  if (authors.size < ids.size) return false;
  // One student's files have different names, unlike hw_3_NUMBER_answer1.chain.
  const isRepeated = new Set(entries.map(({ file }) => file)).size < entries.length;
  return !isFlat || (isInOneFolder(matching, files) && !(ids.size === 1 && isRepeated));
}

/** True if the matching files are in one folder without siblings, unlike `ada/hw_3_1_a.chain`. */
function isInOneFolder(
  matching: readonly SubmittedFile[],
  files: readonly SubmittedFile[],
): boolean {
  const folderOf = ({ path }: SubmittedFile): string => path.slice(0, path.lastIndexOf('/') + 1);
  const folder = folderOf(matching[0]!);
  return (
    matching.every((it) => folderOf(it) === folder) &&
    files.every((it) => it.path.startsWith(folder) || folder.startsWith(folderOf(it)))
  );
}

function sanitizeStudent({ name, number, logins, ...ids }: Student): Student {
  return {
    name: visible(name).trim() || '?',
    ...ids,
    ...(number && { number: visible(number) }),
    ...(logins && { logins: logins.map(visible) }),
  };
}
