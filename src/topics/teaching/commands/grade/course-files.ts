import { relative, resolve, sep } from 'node:path';
import type { SubmittedFile } from '../../submissions/submission.js';

/** Files typically found at the top level of a repository, next to the answers folder. */
const REPOSITORY_FILE =
  /^(?:(?:readme|licen[cs]e)(?:\.\w+)?|makefile|[^/]*\.(?:toml|lock)|package(?:-lock)?\.json)$/i;

/**
 * Drops the files in `folder` that are not submissions: the `own` files and folders that the
 * command reads or writes, such as the assignment, and a repository's top-level files.
 */
export function withoutCourseFiles(
  submitted: readonly SubmittedFile[],
  directory: string,
  folder: string,
  own: readonly (string | undefined)[],
): readonly SubmittedFile[] {
  const root = resolve(directory, folder);
  const paths = own.flatMap((it) =>
    it ? relative(root, resolve(directory, it)).replaceAll(sep, '/') : [],
  );
  const hasFolders = submitted.some((it) => it.path.includes('/'));
  return submitted.filter(
    ({ path }) =>
      !paths.some(
        (it) => path === it || (path.startsWith(`${it}/`) && /\.(?:md|svg)$/.test(path)),
      ) && !(hasFolders && REPOSITORY_FILE.test(path)),
  );
}
