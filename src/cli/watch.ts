import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { platform } from '#platform';
import { usageError } from '../commands/framework/command-error.js';
import type { CommandHost } from '../commands/framework/host.js';
import { respond } from '../commands/framework/respond.js';
import { moduleGraph } from '../isolation/load/module-graph.js';
import { isFile } from '../isolation/load/modules.js';
import { sourceOf } from '../isolation/load/reference.js';
import { visible } from '../text/escape.js';
import type { Io } from './io.js';

/** Polling also sees files that an editor replaces, and those on mounted disks. */
const LOOK_EVERY_MS = 200;

/** Reruns a command line whenever the module changes, cancelling any search in progress. */
export async function watch(
  io: Io,
  argv: readonly string[],
  hostFor: (io: Io) => Promise<CommandHost>,
  reference: string,
): Promise<never> {
  const source = sourceOf(reference, process.cwd());
  if (!isFile(source))
    throw usageError('--watch needs a file', 'give the path of your algorithm, such as ./mine.ts');
  const stop = AbortSignal.any([io.signal, io.closed]);
  const once = argv.filter((it) => it !== '--watch');
  const files = new Set([resolve(source)]);
  for (;;) {
    for (const file of await importsOf(source)) files.add(file);
    const version = await versionOf(files);
    const outdated = new AbortController();
    const signal = AbortSignal.any([stop, outdated.signal]);
    const answered = respond(once, await hostFor({ ...io, signal })).then(
      () =>
        io.stderr.write(`\nWatching ${visible(source)} and its imports. Press Ctrl-C to stop.\n`),
      (error: unknown) => outdated.abort(error),
    );
    while (!signal.aborted && (await versionOf(files)) === version) await setTimeout(LOOK_EVERY_MS);
    outdated.abort(CHANGED);
    await answered;
    if (signal.reason !== CHANGED) throw signal.reason;
    await io.stderr.write('\n──── changed, running again ────\n\n');
  }
}

const CHANGED = new Error('the module has changed');

/** The files to watch, including the candidates for a missing import, which may appear later. */
async function importsOf(source: string): Promise<readonly string[]> {
  const { modules, missing } = moduleGraph(
    platform,
    source,
    process.cwd(),
    (file) => !file.includes('node_modules'),
  );
  const awaited = missing.flatMap(({ name, from }) =>
    ['', '.ts', '.js'].map((suffix) => resolve(from, '..', name.replace(/\.js$/, '') + suffix)),
  );
  return [...modules.map(({ file }) => file), ...awaited];
}

async function versionOf(files: ReadonlySet<string>): Promise<string> {
  const all = await Promise.all([...files].map((file) => stat(file).catch(() => undefined)));
  return all.map((it) => `${it?.ino} ${it?.mtimeMs} ${it?.size}`).join();
}
