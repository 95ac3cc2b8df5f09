import { stat } from 'node:fs/promises';
import { setTimeout } from 'node:timers/promises';
import type { WatchedFiles } from '../../commands/framework/host/context.js';
import type { CommandHost } from '../../commands/framework/host/host.js';
import { visible } from '../../support/text/escape.js';
import { respond } from '../program/respond.js';
import type { Io } from './io.js';

/** Polling also sees files that an editor replaces, and those on mounted disks. */
const POLL_INTERVAL_MS = 200;

/** While an editor saves a file, that file may be missing or empty for a moment. */
const SETTLING_TIME_MS = 50;

const CHANGED = new Error('a watched file has changed');

/** Reruns a command line whenever its files change, cancelling any work in progress. */
export async function watch(
  io: Io,
  argv: readonly string[],
  hostFor: (io: Io) => Promise<CommandHost>,
  { title, find, isListing }: WatchedFiles,
): Promise<never> {
  const stop = AbortSignal.any([io.signal, io.closed]);
  const withoutWatch = argv.filter((word) => word !== '--watch');
  const known = new Set<string>();
  const currentVersion = async (): Promise<string> => versionOf(isListing ? await find() : known);

  for (;;) {
    for (const file of await find()) {
      known.add(file);
    }
    const version = await currentVersion();

    const outdated = new AbortController();
    const signal = AbortSignal.any([stop, outdated.signal]);
    const answered = respond(withoutWatch, await hostFor({ ...io, signal })).then(
      () => io.stderr.write(`\nWatching ${visible(title)}. Press Ctrl-C to stop.\n`),
      (error: unknown) => outdated.abort(error),
    );
    while (!signal.aborted && (await currentVersion()) === version) {
      await setTimeout(POLL_INTERVAL_MS);
    }

    outdated.abort(CHANGED);
    await answered;
    if (signal.reason !== CHANGED) {
      throw signal.reason;
    }
    await setTimeout(SETTLING_TIME_MS);
    await io.stderr.write('\n──── changed, running again ────\n\n');
  }
}

/** Returns a text that changes whenever one of the files is written, replaced or renamed. */
async function versionOf(files: Iterable<string>): Promise<string> {
  const versions = Array.from(files, async (file) => {
    const status = await stat(file).catch(() => undefined);
    return `${file} ${status?.ino} ${status?.mtimeMs} ${status?.size}`;
  });
  return (await Promise.all(versions)).join();
}
