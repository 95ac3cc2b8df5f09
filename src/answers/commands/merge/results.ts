import { join } from 'node:path';
import type { Claim } from '../../../kernel/chain/verdict.js';
import type { FiledShard } from '../../../lower-bound/chain/shard/inconsistent-shard.js';
import { type MergeResult, merge } from '../../../lower-bound/chain/shard/merge.js';
import { renderDiagnostic } from '../../../present/diagnostic.js';
import type { AsyncWork } from '../../../work.js';
import type { Context } from '../../context.js';
import type { Files } from '../../files.js';
import { reasonOf, unreadable } from '../../files.js';
import { openFile } from '../../input.js';
import { perform } from '../../perform.js';
import { readResultFile } from './read-result.js';

interface MergeOptions {
  readonly claim: Claim | undefined;
  /** Whether a damaged result counts as missing. A person is told of it. */
  readonly passesOver: boolean | undefined;
}

/** Reads the results of shards from files and folders, and merges them. */
export async function mergeFiles(
  context: Context,
  paths: readonly string[],
  { claim, passesOver = false }: MergeOptions,
): Promise<MergeResult> {
  const files = (await Promise.all(paths.map((it) => resultsIn(context.files, it)))).flat();
  const task = { doing: 'read', unit: 'results', total: files.length };
  const read = await perform(context, task, readAll(context, files, passesOver));
  return read.kind === 'read' ? merge(read.shards, claim) : read;
}

/** The results in a folder are its files *.json. */
async function resultsIn(files: Files, path: string): Promise<readonly string[]> {
  try {
    if (path === '-' || (await files.status(path)).kind !== 'folder') return [path];
    const names = (await files.list(path)).map((it) => it.name);
    return names.filter((name) => /^[^.].*\.json$/.test(name)).map((name) => join(path, name));
  } catch (error) {
    throw unreadable(path, reasonOf(error));
  }
}

type ReadShards =
  | { readonly kind: 'read'; readonly shards: readonly FiledShard[] }
  | Extract<MergeResult, { readonly kind: 'invalid' }>;

/** Reads results, and tells how many are read. An invalid one ends it, or is passed over. */
async function* readAll(
  context: Context,
  files: readonly string[],
  passesOver: boolean,
): AsyncWork<ReadShards> {
  const shards: FiledShard[] = [];
  for (const file of files) {
    const read = await readResultFile(await openFile(context, file));
    if (read.kind === 'read') shards.push({ file, result: read.result, at: read.at });
    else if (!passesOver) return { kind: 'invalid', file, diagnostic: read.diagnostic };
    else await context.note((style) => `${renderDiagnostic(read.diagnostic, file, style)}\n`);
    yield shards.length;
  }
  return { kind: 'read', shards };
}
