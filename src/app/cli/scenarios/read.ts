import { basename } from 'node:path';
import { CommandError } from '../../../commands/framework/command-error.js';
import type { Context } from '../../../commands/framework/host/context.js';
import {
  ignoreSystemError,
  isSystemError,
  reasonOf,
  unreadable,
} from '../../../commands/framework/host/files.js';
import { treatmentOf } from '../../../commands/framework/input/file-kind.js';
import {
  doubtAbout,
  type FileAccount,
  identify,
} from '../../../commands/framework/input/folder-account.js';
import { openFor } from '../../../commands/framework/input/input.js';
import { findSecondProof } from '../../../commands/proof/second-proof.js';
import { MANIFEST, PROOF_FILE } from '../../../scenario/format/file-names.js';
import {
  onlyOptionsAndOutput,
  readProofComments,
} from '../../../scenario/format/proof-comments.js';
import { proofScenario } from '../../../scenario/format/proof-scenario.js';
import { readScenario } from '../../../scenario/format/scenario.js';
import { locate } from '../../../scenario/location.js';
import type { Contents, FoundFile } from '../../../scenario/plan/found.js';
import { danglingLink, wrongExtension } from '../../../scenario/plan/notices.js';
import { findConflict } from '../../../support/input/conflict.js';
import { diagnosticOf } from '../../../support/input/diagnostic.js';
import type { Chunks } from '../../../support/input/input.js';
import { allCodes } from '../../topics.js';
import { bundledAt } from './bundled.js';
import { commandPaths, NO_PATHS } from './command-paths.js';
import { scenarioPaths } from './scenario-paths.js';

/* Turns a file into the plain data from which the plan is made. */

/** Reads a file that a search has come across. Most files do not matter, and give nothing. */
export async function readDiscoveredFile(
  context: Context,
  account: FileAccount,
  searchedFolder: string,
): Promise<readonly FoundFile[]> {
  const contents = await contentsOf(context, account);
  return contents ? [{ ...foundAt(account.path, contents), origin: 'search', searchedFolder }] : [];
}

/** Reads a file on the command line. Unless it is a proof, it must be a JSON scenario. */
export async function readArgumentFile(context: Context, path: string): Promise<FoundFile> {
  return (await readIfProof(context, path)) ?? foundAt(path, await readJsonScenario(context, path));
}

/** Reads a bundled scenario. It names only bundled files, so its commands need not be loaded. */
export async function readBundledFile(context: Context, path: string): Promise<FoundFile> {
  const contents = PROOF_FILE.test(path)
    ? await readProof(context, { path, kind: 'proof' })
    : await readJsonScenario(context, path, async () => NO_PATHS);
  return foundAt(path, contents);
}

/** Reads a file if a search would take it for a proof. */
export async function readIfProof(context: Context, path: string): Promise<FoundFile | undefined> {
  // A pipe could not be read a second time.
  const status = await context.files.status(path).catch(ignoreSystemError);
  if (status?.kind !== 'file') {
    return undefined;
  }
  const account = { path, ...(await identify(context.files, { path }, 'whole file')) };
  return isProof(account) ? foundAt(path, await readProof(context, account)) : undefined;
}

function foundAt(path: string, contents: Contents): FoundFile {
  const location = locate(path);
  return { ...location, origin: 'argument', bundled: bundledAt(location.absolute), ...contents };
}

async function contentsOf(context: Context, account: FileAccount): Promise<Contents | undefined> {
  const { path, kind, isBackup } = account;
  // JSON that cannot be read may be a scenario, so it must not pass with a note.
  const mayBeScenario = kind === 'scenario' || (kind === 'unreadable' && /\.json$/i.test(path));
  if (mayBeScenario || basename(path) === MANIFEST) {
    return readJsonScenario(context, path);
  }
  if (isProof(account) && !isBackup) {
    return readProof(context, account);
  }

  const skipped = doubtAbout(account);
  return faultOf(account) ?? (skipped && { kind: 'skipped', skipped });
}

/** Says why a file that was meant to be replayed cannot be. */
function faultOf({ path, kind, isBackup, hasStrayExpectation }: FileAccount): Contents | undefined {
  if (kind === 'misspelled-scenario') {
    const message = `this file is not named ${MANIFEST}`;
    const hint = 'rename the file to replay it';
    return {
      kind: 'broken',
      diagnostic: diagnosticOf('file.unreadable', undefined, message, hint),
    };
  }
  if (kind === 'scenario-lookalike') {
    return { kind: 'lookalike' };
  }
  if (isBackup) {
    return undefined;
  }
  if (kind === 'broken-link' && PROOF_FILE.test(path)) {
    return { kind: 'unusable', notice: danglingLink(path) };
  }
  const hasWrongExtension = kind === 'stray-scenario' || hasStrayExpectation;
  return hasWrongExtension ? { kind: 'unusable', notice: wrongExtension(path) } : undefined;
}

function isProof(account: FileAccount): boolean {
  return treatmentOf(account).isReplayed === true;
}

function readProof(context: Context, account: FileAccount): Promise<Contents> {
  const { path, kind, hasStrayExpectation } = account;
  const read = (): Chunks => context.files.read(path, true);

  return orBroken(path, async () => {
    const isCommentable = PROOF_FILE.test(path);
    const conflict = isCommentable ? await findConflict(read()) : undefined;
    if (conflict) {
      return { kind: 'broken', diagnostic: conflict };
    }

    const allComments = await readProofComments(read());
    const comments = isCommentable ? allComments : onlyOptionsAndOutput(allComments);
    const otherForm = kind === 'proof-in-text' ? 'in-text' : 'other';
    return {
      kind: 'proof',
      form: isCommentable ? 'commentable' : otherForm,
      comments,
      check: await proofScenario(basename(path), comments, read, await allCodes()),
      hasStrayExpectation,
      secondProofAt: await findSecondProof(read),
    };
  });
}

function readJsonScenario(
  context: Context,
  path: string,
  pathsIn = commandPaths,
): Promise<Contents> {
  return orBroken(path, async () => {
    const { input } = await openFor(context, path, 'scenarios');
    const parsed = await readScenario(input, await allCodes());
    if (parsed.kind === 'invalid') {
      return { kind: 'broken', diagnostic: parsed.diagnostic };
    }
    const { scenario } = parsed;
    const paths = scenarioPaths(scenario, path, await pathsIn(context, scenario.run));
    return { kind: 'scenario', scenario, paths };
  });
}

/** A file that cannot be read counts as a broken scenario, so that the others still run. */
async function orBroken(path: string, read: () => Promise<Contents>): Promise<Contents> {
  try {
    return await read();
  } catch (error) {
    if (error instanceof CommandError) {
      return { kind: 'broken', diagnostic: error.diagnostic };
    }
    if (isSystemError(error)) {
      return { kind: 'broken', diagnostic: unreadable(path, reasonOf(error)).diagnostic };
    }
    throw error;
  }
}
