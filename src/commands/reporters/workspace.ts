import { isAbsolute, join, relative, resolve, sep } from 'node:path';
import type { Report } from '../../report/answer.js';
import { exists, realPathIn } from '../framework/host/files.js';
import type { CommandHost } from '../framework/host/host.js';

/** GitHub annotates a file only if its path starts at the root of the workspace. */
export async function withWorkspacePaths(
  report: Report,
  { files, workspace }: CommandHost,
): Promise<Report> {
  const given = workspace || files.directory;
  const roots = [given, (await files.realPath?.(given)) ?? given];
  return withMovedFiles(report, files, async (source) =>
    roots.map((root) => relative(root, resolve(files.directory, source))).find(leadsDown),
  );
}

/** GitHub cannot show a result at a symbolic link, but it can at a target in the checkout. */
export async function withResolvedLinks(report: Report, { files }: CommandHost): Promise<Report> {
  const root = await realPathIn(files, files.directory);
  return withMovedFiles(report, files, async (source) => {
    const target = await realPathIn(files, source);
    const isLinked =
      target !== join(root, relative(files.directory, resolve(files.directory, source)));
    return [relative(root, target)].find((path) => isLinked && leadsDown(path));
  });
}

function leadsDown(relativePath: string): boolean {
  return relativePath.split(sep)[0] !== '..' && !isAbsolute(relativePath);
}

/** Gives each file in a report the path that `pathOf` returns for it, if there is one. */
async function withMovedFiles(
  report: Report,
  files: CommandHost['files'],
  pathOf: (source: string) => Promise<string | undefined>,
): Promise<Report> {
  const moved = async <T extends { readonly source: string }>(item: T): Promise<T> => {
    // A source may also be a chain in quotes, or the name of an algorithm.
    const path = (await exists(files, item.source)) && (await pathOf(item.source));
    return path ? { ...item, source: path.replaceAll(sep, '/') } : item;
  };
  return {
    ...report,
    findings: await Promise.all(report.findings.map(moved)),
    warnings: await Promise.all((report.warnings ?? []).map(moved)),
    notices: await Promise.all((report.notices ?? []).map(moved)),
  };
}
