import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { usageError } from '../../commands/framework/command-error.js';
import type { CommandHost } from '../../commands/framework/host/host.js';
import { visible } from '../../support/text/escape.js';
import { commandOf, isExternal, isFile } from '../../topics/algorithms/isolation/load/modules.js';
import { sourceOf } from '../../topics/algorithms/isolation/load/reference.js';
import { respond } from '../program/respond.js';
import type { Io } from './io.js';
import { commandFiles, pythonFiles, scriptFiles } from './watched-files.js';

/** Polling also sees files that an editor replaces, and those on mounted disks. */
const POLL_INTERVAL_MS = 200;

/** Reruns a command line whenever the algorithm changes, cancelling any search in progress. */
export async function watch(
  io: Io,
  argv: readonly string[],
  hostFor: (io: Io) => Promise<CommandHost>,
  reference: string,
): Promise<never> {
  const { title, find } = filesToWatch(reference);
  const stop = AbortSignal.any([io.signal, io.closed]);
  const once = argv.filter((it) => it !== '--watch');
  const files = new Set<string>();
  for (;;) {
    for (const file of find()) files.add(file);
    const version = await versionOf(files);
    const outdated = new AbortController();
    const signal = AbortSignal.any([stop, outdated.signal]);
    const answered = respond(once, await hostFor({ ...io, signal })).then(
      () => io.stderr.write(`\nWatching ${visible(title)}. Press Ctrl-C to stop.\n`),
      (error: unknown) => outdated.abort(error),
    );
    while (!signal.aborted && (await versionOf(files)) === version)
      await setTimeout(POLL_INTERVAL_MS);
    outdated.abort(CHANGED);
    await answered;
    if (signal.reason !== CHANGED) throw signal.reason;
    await io.stderr.write('\n──── changed, running again ────\n\n');
  }
}

const CHANGED = new Error('the module has changed');

/** @throws CommandError if the algorithm has no files */
function filesToWatch(reference: string): { title: string; find: () => readonly string[] } {
  const command = commandOf(reference);
  if (command !== undefined) {
    const files = commandFiles(command, process.cwd());
    if (files.length > 0) return { title: files.join(', '), find: () => files };
    throw usageError(
      '--watch found no file in the --exec command',
      'name the source file in the first command, as in --exec "cc mine.c -o mine && ./mine"',
    );
  }
  const source = sourceOf(reference, process.cwd());
  const isPython = isExternal(reference);
  if (!isPython && !isFile(source))
    throw usageError('--watch needs a file', 'give the path of your algorithm, such as ./mine.ts');
  const filesOf = isPython ? pythonFiles : scriptFiles;
  return { title: `${source} and its imports`, find: () => filesOf(resolve(source)) };
}

async function versionOf(files: ReadonlySet<string>): Promise<string> {
  const all = await Promise.all([...files].map((file) => stat(file).catch(() => undefined)));
  return all.map((it) => `${it?.ino} ${it?.mtimeMs} ${it?.size}`).join();
}
