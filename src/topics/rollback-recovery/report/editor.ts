import type { Diagnostic } from '../../../support/input/diagnostic.js';
import type { Input } from '../../../support/input/input.js';
import { readRun } from '../format/read.js';
import { withCrashes } from '../pattern.js';
import { recover } from '../recovery.js';
import { EXTENT_WORDS, rollbackText, verdictText } from './text.js';

/** Returns the errors that an editor marks in a run. */
export async function diagnose(input: Input): Promise<readonly Diagnostic[]> {
  const read = await readRun(input);
  return read.kind === 'invalid' ? [read.diagnostic] : [];
}

/** Maximum number of rollback steps to show. */
const MAX_STEPS = 12;

/** Hovering over a process in a run shows the rollback that follows if it crashes at the end. */
export async function describeLine(input: Input, line: number): Promise<string | undefined> {
  const named = await readRun(input);
  if (named.kind === 'invalid' || named.placeOf === undefined) return undefined;
  const { placeOf } = named;
  const process = named.run.events.findIndex(
    (_, it) => placeOf({ process: it, index: 0 }).line === line,
  );
  if (process < 0) return undefined;
  const run = withCrashes(named.run, [process]);
  const recovery = recover(run);
  const { pattern, steps, extent } = recovery;
  const rollbacks = steps
    .slice(0, MAX_STEPS)
    .map((step) => `  ${rollbackText({ ...named, run }, pattern, step)}`);
  const more = steps.length > MAX_STEPS ? ['  …'] : [];
  const verdict = `${EXTENT_WORDS[extent]}: ${verdictText({ ...named, run }, recovery)}`;
  return [`If ${named.names[process]} crashes:`, ...rollbacks, ...more, verdict].join('\n');
}
