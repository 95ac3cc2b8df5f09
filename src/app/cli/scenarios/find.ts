import { existsSync, readdirSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { CommandError, usageError } from '../../../commands/framework/command-error.js';
import type { Context } from '../../../commands/framework/host/context.js';
import { unreadable } from '../../../commands/framework/host/files.js';
import { skippedNotice } from '../../../report/skipped-files.js';
import type { Warning } from '../../../report/warning.js';
import type { ReplayOptions } from '../../../scenario/options.js';
import type { FoundFile, SearchResult } from '../../../scenario/plan/found.js';
import { RECORD_HINT } from '../../../scenario/report/unchecked.js';
import { diagnosticOf } from '../../../support/input/diagnostic.js';
import {
  type BundledScenario,
  bundledNamed,
  bundledScenarios,
  closestBundledName,
} from './bundled.js';
import { readBundledFile } from './read.js';
import { isCloneOfSameview, search } from './search.js';

/**
 * The first stage of `scenarios`, which finds and reads the files that the operands stand for. An
 * operand is a file, a folder, or the name of a bundled scenario or group.
 * @throws CommandError
 */
export async function findFiles(
  context: Context,
  operands: readonly string[],
  options: ReplayOptions,
): Promise<SearchResult> {
  if (operands.length === 0) {
    return findByDefault(context, options);
  }

  const results: SearchResult[] = [];
  for (const operand of operands.toSorted()) {
    results.push(await findOperand(context, operand, options));
  }

  const files = results.flatMap((result) => result.files);
  return {
    files: withoutDuplicates(withoutSearchedFolders(files, operands)),
    warnings: results.flatMap(({ warnings }) => warnings),
  };
}

/** Searches the working folder, or finds the bundled scenarios if it has nothing of the user's. */
async function findByDefault(context: Context, options: ReplayOptions): Promise<SearchResult> {
  const files = isCloneOfSameview('.') ? [] : await search(context, '.');
  if (files.some(mayHoldOwnWork)) {
    return withWarningIfEmpty('.', files, options);
  }
  if (options.update) {
    throw usageError('--update requires a folder', 'name the folder with your scenarios');
  }

  const skipped = files.flatMap((file) => (file.kind === 'skipped' ? file.skipped : []));
  if (skipped.length > 0) {
    await context.note(`note: ${skippedNotice(skipped)}\n`);
  }
  return { files: await readBundled(context, bundledScenarios()), warnings: [] };
}

async function findOperand(
  context: Context,
  operand: string,
  options: ReplayOptions,
): Promise<SearchResult> {
  const bundled = bundledNamed(operand);
  if (!existsSync(operand.replace(/\/$/, ''))) {
    if (bundled.length === 0) {
      throw noSuchOperand(operand);
    }
    return { files: await readBundled(context, bundled), warnings: [] };
  }

  // A bundled name such as `slides` wins only over a folder without scenarios and proofs.
  const files = await search(context, operand);
  const isMeantAsPath = options.update || operand.endsWith('/') || files.some(mayHoldOwnWork);
  if (bundled.length === 0 || isMeantAsPath) {
    return withWarningIfEmpty(operand, files, options);
  }
  const warnings = await explainBundledName(context, operand);
  return { files: await readBundled(context, bundled), warnings };
}

/** Whether the bundled scenarios must not be replayed in place of this file. */
function mayHoldOwnWork(file: FoundFile): boolean {
  return file.kind !== 'skipped' || file.skipped.reason === 'submodule';
}

function withWarningIfEmpty(
  folder: string,
  files: readonly FoundFile[],
  { plainProofs }: ReplayOptions,
): SearchResult {
  const isReplayed = (file: FoundFile): boolean =>
    file.kind === 'proof'
      ? plainProofs !== 'list' || file.comments.expectation !== undefined
      : file.kind !== 'skipped';
  const isEmpty = statSync(folder).isDirectory() && !files.some(isReplayed);
  return { files, warnings: isEmpty ? [emptyFolder(folder, 'this folder has no scenario')] : [] };
}

/** Says that a bundled name has won over a folder, which is a warning if that folder is empty. */
async function explainBundledName(context: Context, folder: string): Promise<readonly Warning[]> {
  const message = 'this folder has no scenario, so the bundled ones of that name are used';
  if (readdirSync(folder).length === 0) {
    return [emptyFolder(folder, message)];
  }
  await context.note(`${folder}: note: ${message}\n`);
  return [];
}

function emptyFolder(source: string, message: string): Warning {
  return { source, ...diagnosticOf('scenario.none', undefined, message, RECORD_HINT) };
}

function noSuchOperand(operand: string): CommandError {
  const error = unreadable(operand, 'no such file or folder');
  const meant = closestBundledName(operand);
  const hint = `did you mean "sameview scenarios ${meant}"?`;
  return meant === undefined ? error : new CommandError({ ...error.diagnostic, hint });
}

async function readBundled(
  context: Context,
  bundled: readonly BundledScenario[],
): Promise<readonly FoundFile[]> {
  const files: FoundFile[] = [];
  for (const { path } of bundled) {
    files.push(await readBundledFile(context, path));
  }
  return files;
}

/** A folder that one search has skipped is not reported if the user has also named it. */
function withoutSearchedFolders(
  files: readonly FoundFile[],
  operands: readonly string[],
): readonly FoundFile[] {
  const searched = new Set(operands.map((operand) => resolve(operand)));
  const wasSkipped = (file: FoundFile): boolean =>
    file.kind === 'skipped' && file.skipped.reason !== 'submodule';
  return files.filter((file) => !(wasSkipped(file) && searched.has(file.absolute)));
}

/**
 * Keeps one of the paths that spell the same file, such as `./a.chain` and `a.chain`. A file that
 * is both on the command line and found in a folder counts as being on the command line.
 */
function withoutDuplicates(files: readonly FoundFile[]): readonly FoundFile[] {
  // Links are not resolved, because a scenario can give different results in two folders.
  const byPath = new Map<string, FoundFile>();
  for (const file of files) {
    if (file.origin === 'argument' || !byPath.has(file.absolute)) {
      byPath.set(file.absolute, file);
    }
  }
  return [...byPath.values()];
}
