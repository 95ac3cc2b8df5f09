import { dirname, sep } from 'node:path';
import type { FoundScenario } from '../../../../scenario/found.js';
import { isUsualFolder } from './files.js';
import { isUntrackedFolder } from './git.js';

const ONLY_CHECKS =
  'if the file is not yours to check, such as a submission, use "sameview scenarios ./checks"';

/**
 * Says for each proof without a scenario how to keep it out of the search of the working folder.
 * Git is only asked about the proofs that fail.
 */
export function withExclusionAdvice(scenarios: readonly FoundScenario[]): readonly FoundScenario[] {
  const answers = new Map<string, boolean>();
  const isUntracked = (folder: string): boolean => {
    const answer = answers.get(folder) ?? isUntrackedFolder(folder);
    answers.set(folder, answer);
    return answer;
  };

  const adviceFor = (folder: string): string => {
    const around = foldersDownTo(folder);
    const ignorable = around.some(isUsualFolder) ? undefined : around.find(isUntracked);
    return ignorable === undefined
      ? ONLY_CHECKS
      : `${ONLY_CHECKS}, or add ${ignorable.replaceAll(sep, '/')}/ to .gitignore`;
  };
  return scenarios.map((found) =>
    found.scenario.implied ? { ...found, exclusionAdvice: () => adviceFor(found.folder) } : found,
  );
}

/** Lists the folders on a relative path, from the outermost one to the folder itself. */
function foldersDownTo(folder: string): readonly string[] {
  return folder === '.' ? [] : [...foldersDownTo(dirname(folder)), folder];
}
