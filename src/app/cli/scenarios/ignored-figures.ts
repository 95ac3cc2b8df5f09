import { resolve } from 'node:path';
import { portablePath } from '../../../scenario/location.js';
import type { ReplayedScenario } from '../../../scenario/replay/replay.js';
import { abridged } from '../../../scenario/report/unchecked.js';
import { visible } from '../../../support/text/escape.js';
import { list } from '../../../support/text/list.js';
import { isIgnoredByGit } from './git.js';
import { IGNORED_BY_GIT } from './scenario-paths.js';

/**
 * Returns the notes of `--update` on a scenario's figures that Git ignores. Such a figure can fail
 * a replay in CI, although the update finds nothing to change.
 */
export function ignoredFigureNotes({ planned, result, update }: ReplayedScenario): string {
  const { manifest, scenario, paths } = planned;
  const pathTo = (file: string): string => portablePath('.', resolve(paths.directory, file));
  const lines: string[] = [];

  const uncompared = (result?.reports ?? [])
    .flatMap((report) => report.uncompared ?? [])
    .filter(({ reason }) => reason === IGNORED_BY_GIT)
    .map(({ file }) => pathTo(file));
  if (uncompared.length > 0) {
    const names = list(abridged(uncompared));
    lines.push(`${manifest}: note: Git ignores ${names}, which no replay compares`);
  }

  const { files = [] } = update ?? scenario.expect;
  const required = files.map(pathTo).filter(isIgnoredByGit);
  if (required.length > 0) {
    const names = list(abridged(required));
    lines.push(
      `${manifest}: note: Git ignores ${names}, so this scenario fails in a fresh clone`,
      '  hint: add each such file with "git add --force", or remove it from "files"',
    );
  }
  return lines.map((line) => `${visible(line)}\n`).join('');
}
