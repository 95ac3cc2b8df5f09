import { setTimeout } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { WatchedFiles } from '../../../commands/framework/host/context.js';
import type { CommandHost } from '../../../commands/framework/host/host.js';
import { visible } from '../../../support/text/escape.js';
import { respond } from '../../program/respond.js';
import type { Io } from '../io.js';
import { LogFiles } from './log-files.js';
import { observedFiles } from './observed-files.js';
import { RunInputs } from './run-inputs.js';

/** Polling also sees files that an editor replaces, and those on mounted disks. */
const POLL_INTERVAL_MS = 200;

/** While an editor saves a file, that file may be missing or empty for a moment. */
const SETTLING_TIME_MS = 50;

const CHANGED = new Error('a watched file has changed');

/**
 * Reruns a command line whenever a file changes that its latest run needed, or it would select
 * other files. A change cancels any work in progress.
 */
export async function watch(
  io: Io,
  argv: readonly string[],
  hostFor: (io: Io) => Promise<CommandHost>,
  { title, paths, selection }: WatchedFiles,
): Promise<never> {
  const stop = AbortSignal.any([io.signal, io.closed]);
  const withoutWatch = argv.filter((word) => word !== '--watch');
  const logs = new LogFiles();
  const stdout = logs.observed(io.stdout);
  const stderr = logs.observed(io.stderr);
  const inputs = new RunInputs((path) => logs.includes(path));

  for (;;) {
    inputs.startRun();
    for (const path of paths) {
      inputs.add({ kind: 'read', path });
    }
    const selected = await selection?.();
    const hasChanged = async (): Promise<boolean> =>
      inputs.haveChanged() || !isDeepStrictEqual(await selection?.(), selected);

    const outdated = new AbortController();
    const signal = AbortSignal.any([stop, outdated.signal]);
    const host = await hostFor({ ...io, stdout, stderr, signal });
    const answered = respond(withoutWatch, {
      ...host,
      files: observedFiles(host.files, (access) => inputs.add(access)),
      unwatchedFiles: host.files,
      onFileAccess: (access) => inputs.addReported(access),
    }).then(
      () => stderr.write(`\nWatching ${visible(title)}. Press Ctrl-C to stop.\n`),
      (error: unknown) => outdated.abort(error),
    );
    while (!signal.aborted && !(await hasChanged())) {
      await setTimeout(POLL_INTERVAL_MS);
    }

    outdated.abort(CHANGED);
    await answered;
    if (signal.reason !== CHANGED) {
      throw signal.reason;
    }
    await setTimeout(SETTLING_TIME_MS);
    await stderr.write('\n──── changed, running again ────\n\n');
  }
}
