import { addToGroup } from '../../collections/groups.js';
import { readableText } from '../../input/bytes.js';
import { visible } from '../../text/escape.js';
import type { SubmittedFile } from '../handed-in/submission.js';
import { type DownloadLayout, type LearningPlatform, PLATFORMS } from './platforms.js';
import type { Student } from './student.js';

/**
 * Sets the origin of each file that a learning platform has named, and drops the platform's own
 * files. A group's file is returned once per member. `root` names the folder or archive.
 */
export async function withOrigins(
  files: readonly SubmittedFile[],
  root: string,
): Promise<readonly SubmittedFile[]> {
  let all = files;
  for (const { download } of Object.values<LearningPlatform>(PLATFORMS))
    if (download && !all.some((it) => it.origin)) all = await attributed(all, root, download);
  return all;
}

async function attributed(
  files: readonly SubmittedFile[],
  root: string,
  layout: DownloadLayout,
): Promise<readonly SubmittedFile[]> {
  const pathOf = (it: SubmittedFile) => `/${root}/${it.path}`.normalize();
  const groupsOf = (it: SubmittedFile) => layout.path.exec(pathOf(it))?.groups;
  const { authors, generated } = await manifestsIn(files, pathOf, layout);
  if (layout.manifest?.isRequired && generated.size === 0) return files;
  if (layout.isFlat && !isFlatDownload(files, groupsOf)) return files;
  return files.flatMap((it) => {
    const groups = groupsOf(it);
    if (generated.has(it)) return [];
    if (groups === undefined) return [it];
    const { label = '', id = '', time, file: name = pathOf(it).split('/').at(-1)! } = groups;
    return (authors.get(label) ?? [layout.author(label, id)]).map((author) => ({
      ...it,
      time: time === undefined ? it.time : secondsOf(time),
      origin: { author: shown(author), name },
    }));
  });
}

/** The authors by label, and the manifests that contain nothing a student wrote. */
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
  const top = found.reduce((least, it) => Math.min(least, depthOf(it)), Number.POSITIVE_INFINITY);
  for (const file of found.filter((it) => depthOf(it) === top)) {
    const read = await file.read();
    if (manifest === undefined || read.kind === 'invalid') continue;
    const text = readableText(read.bytes).replaceAll('\r', '');
    const own = manifest.path.exec(pathOf(file))?.groups?.['label'] ?? '';
    const listed = new Map<string, Student[]>();
    for (const [label, author] of manifest.authors(text, own)) addToGroup(listed, label, author);
    for (const [label, group] of listed) authors.set(label, group);
    if (text.replace(manifest.boilerplate, '').trim() === '') generated.add(file);
  }
  return { authors, generated };
}

/**
 * True if most files match, all in one folder that has no sibling, and no file name repeats if
 * there is only one author. This rules out `ada/hw_3_2026_answer1.chain` and
 * `hw_3_NUMBER_answer1.chain`.
 */
function isFlatDownload(
  files: readonly SubmittedFile[],
  groupsOf: (file: SubmittedFile) => Readonly<Record<string, string>> | undefined,
): boolean {
  const folderOf = ({ path }: SubmittedFile) => path.slice(0, path.lastIndexOf('/') + 1);
  const matching = files.filter(groupsOf);
  if (matching.length <= files.length / 2) return false;
  const folder = folderOf(matching[0]!);
  const names = matching.map(groupsOf).map((it) => `${it?.['id']}/${it?.['file']}`);
  const isOneAuthor = new Set(names.map((it) => it.split('/')[0])).size === 1;
  return (
    matching.every((it) => folderOf(it) === folder) &&
    files.every((it) => it.path.startsWith(folder) || folder.startsWith(folderOf(it))) &&
    (!isOneAuthor || new Set(names).size === names.length)
  );
}

/** Parses a time such as `2026-11-01-10-15-00` to seconds. */
function secondsOf(time: string): number {
  const [year = 0, month = 1, ...rest] = time.split('-').map(Number);
  return Date.UTC(year, month - 1, ...rest) / 1000;
}

function shown({ name, number, logins, ...ids }: Student): Student {
  return {
    name: visible(name).trim() || '?',
    ...ids,
    ...(number && { number: visible(number) }),
    ...(logins && { logins: logins.map(visible) }),
  };
}
