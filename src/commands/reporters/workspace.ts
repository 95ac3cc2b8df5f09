import { isAbsolute, relative, resolve, sep } from 'node:path';
import type { Report } from '../../report/answer.js';
import { exists } from '../framework/host/files.js';
import type { CommandHost } from '../framework/host/host.js';

/** GitHub annotates a file only if its path starts at the root of the workspace. */
export async function withWorkspacePaths(
  report: Report,
  { files, workspace }: CommandHost,
): Promise<Report> {
  const given = workspace || files.directory;
  const roots = [given, (await files.realPath?.(given)) ?? given];
  const moved = async <T extends { readonly source: string }>(item: T): Promise<T> => {
    const path = roots
      .map((root) => relative(root, resolve(files.directory, item.source)))
      .find((it) => it.split(sep)[0] !== '..' && !isAbsolute(it));
    // A source may also be a chain in quotes, or the name of an algorithm.
    return path && (await exists(files, item.source))
      ? { ...item, source: path.replaceAll(sep, '/') }
      : item;
  };
  return {
    ...report,
    findings: await Promise.all(report.findings.map(moved)),
    warnings: await Promise.all((report.warnings ?? []).map(moved)),
    notices: await Promise.all((report.notices ?? []).map(moved)),
  };
}
