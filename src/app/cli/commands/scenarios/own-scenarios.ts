import type { Context } from '../../../../commands/framework/host/context.js';
import { accountFor } from '../../../../commands/framework/input/folder-account.js';
import { walkFolder } from '../../../../commands/framework/input/walk.js';
import { isCloneOfSameview } from './files.js';
import {
  type Expansion,
  hasScenarioOrProof,
  isFolder,
  isMeantAsScenario,
  readFilesAt,
} from './paths.js';
import { type ReadFile, readScenarioFiles } from './read.js';

const USUAL_FOLDERS = ['./scenarios', './checks'];

/** The working folder may hold anything, so only files with these extensions are read there. */
const MAY_BE_SCENARIO = /\.(?:chain|proof|json)$/i;

/** The user's own files, and the folders in which they were found. */
interface OwnScenarios extends Expansion {
  readonly paths: readonly string[];
}

/**
 * Reads what `scenarios` replays without an argument. Returns undefined if the user has no
 * scenarios here, or if this is a clone of sameview.
 */
export async function ownScenarios(context: Context): Promise<OwnScenarios | undefined> {
  if (isCloneOfSameview('.')) {
    return undefined;
  }

  const filesByPath = new Map<string, readonly ReadFile[]>();
  for (const folder of USUAL_FOLDERS.filter(isFolder)) {
    const files = await readFilesAt(context, folder);
    if (hasScenarioOrProof(files)) {
      filesByPath.set(folder, files);
    }
  }

  // A proof in the working folder is no sign that the user has scenarios.
  const looseFiles = await readWorkingFolder(context);
  if (looseFiles.some(isMeantAsScenario)) {
    filesByPath.set('.', looseFiles);
  }

  const paths = [...filesByPath.keys()];
  return paths.length === 0
    ? undefined
    : { paths, files: [...filesByPath.values()].flat(), warnings: [] };
}

async function readWorkingFolder(context: Context): Promise<readonly ReadFile[]> {
  const { files } = await walkFolder(context.files, '.', () => true);
  const candidates = files.filter(({ path }) => MAY_BE_SCENARIO.test(path));
  const accounts = await accountFor(context, candidates, 'start');
  return readScenarioFiles(
    context,
    accounts.map((account) => ({ ...account, origin: 'discovered' })),
  );
}
