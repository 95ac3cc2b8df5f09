import { dirname } from 'node:path';
import type { Context } from '../../../../commands/framework/host/context.js';
import { ignoreSystemError } from '../../../../commands/framework/host/files.js';
import { scanContents } from '../../../../commands/framework/input/file-contents.js';
import { accountFor, doubtAbout } from '../../../../commands/framework/input/folder-account.js';
import { skippedNotice } from '../../../../report/skipped-files.js';
import { readProofComments } from '../../../../scenario/proof-comments.js';
import {
  discoveredIn,
  isCloneOfSameview,
  isProofFile,
  isUsualFolder,
  type ScenarioFile,
  searchFolder,
  USUAL_FOLDERS,
} from './files.js';
import {
  type Expansion,
  hasScenarioOrProof,
  isFolder,
  isMeantAsScenario,
  readFilesAt,
} from './paths.js';
import { type ReadFile, readScenarioFiles } from './read.js';

/** The working folder may hold anything, so only files with these extensions are read there. */
const MAY_BE_SCENARIO = /\.(?:chain|proof|json)$/i;

/** The user's own files, and the folders in which they were found. */
interface OwnScenarios extends Expansion {
  readonly paths: readonly string[];
}

/**
 * Reads what `scenarios` replays without an argument: every scenario in or below the working
 * folder. Proofs without one only count in the usual folders and in the working folder itself.
 * Returns undefined if the user has no scenarios here, or if this is a clone of sameview.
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

  const { looseFiles, elsewhere } = await readWorkingFolder(context);
  // A proof in the working folder is no sign that the user has scenarios.
  if (looseFiles.some(isMeantAsScenario)) {
    filesByPath.set('.', looseFiles);
  }

  const paths = [...filesByPath.keys()];
  if (paths.length === 0 && !elsewhere.some(isMeantAsScenario)) {
    await noteSkipped(context, elsewhere);
    return undefined;
  }
  const files = [...[...filesByPath.values()].flat(), ...elsewhere];
  return { paths: paths.length > 0 ? paths : ['.'], files, warnings: [] };
}

interface WorkingFolder {
  /** The files in the working folder itself that may be scenarios or proofs. */
  readonly looseFiles: readonly ReadFile[];
  /** The scenarios below it but outside the usual folders, and the folders that may hide some. */
  readonly elsewhere: readonly ReadFile[];
}

async function readWorkingFolder(context: Context): Promise<WorkingFolder> {
  const isSkipped = (_: string, path: string): boolean =>
    isUsualFolder(path) || isCloneOfSameview(path);
  const contents = await searchFolder(context, '.', isSkipped);
  const candidates = contents.files.filter(({ path }) => MAY_BE_SCENARIO.test(path));
  const unreadable = contents.unreadableFolders.map(({ path }) => ({
    path,
    kind: 'unreadable' as const,
  }));
  const files = discoveredIn(contents, [
    ...(await accountFor(context, candidates, 'start')),
    ...unreadable,
  ]);

  const loose: ScenarioFile[] = [];
  const elsewhere: ScenarioFile[] = [];
  for (const file of files) {
    if (file.kind === 'ignored-folder' || file.kind === 'unreadable') {
      elsewhere.push(file);
    } else if (dirname(file.path) === '.') {
      loose.push(file);
    } else if (await mayBeScenario(context, file)) {
      elsewhere.push(file);
    }
  }
  return {
    looseFiles: await readScenarioFiles(context, loose),
    elsewhere: await readScenarioFiles(context, elsewhere),
  };
}

/** A repository may have thousands of submissions, so only the start of a proof is read. */
async function mayBeScenario({ files }: Context, file: ScenarioFile): Promise<boolean> {
  if (!isProofFile(file)) {
    return ['scenario', 'misspelled-scenario', 'scenario-lookalike'].includes(file.kind);
  }
  const contents = await scanContents(files.read(file.path, true), 'start').catch(
    ignoreSystemError,
  );
  // An unreadable proof may be a scenario, and is reported as a broken one.
  return contents === undefined || (await readProofComments([contents.start])) !== undefined;
}

/** Names the folders that were not searched, before the bundled scenarios take the user's place. */
async function noteSkipped(context: Context, files: readonly ReadFile[]): Promise<void> {
  const skipped = files.flatMap((file) => doubtAbout(file) ?? []);
  if (skipped.length > 0) {
    await context.note(`note: ${skippedNotice(skipped)}\n`);
  }
}
