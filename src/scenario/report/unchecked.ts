import { skippedNotice } from '../../report/skipped-files.js';
import type { Notice } from '../../report/warning.js';
import { groupBy } from '../../support/collections/groups.js';
import { itemAt } from '../../support/collections/item-at.js';
import { type Diagnostic, diagnosticOf } from '../../support/input/diagnostic.js';
import { visible } from '../../support/text/escape.js';
import type { ReplayOptions } from '../options.js';
import type { ReplayPlan } from '../plan/plan.js';

/* How `scenarios` reports the files that its plan does not replay. */

/** An error in a file, in the form that reporters take. */
export interface FileError {
  readonly source: string;
  readonly diagnostic: Diagnostic;
}

/** Decides whether what is unchecked fails the command. One of the two lists is empty. */
export function judgeUnchecked(
  { unchecked }: ReplayPlan,
  { forbidUnchecked }: ReplayOptions,
): { readonly forbidden: readonly FileError[]; readonly notices: readonly Notice[] } {
  const failures = unchecked.map(({ source, ...diagnostic }) => ({ source, diagnostic }));
  return forbidUnchecked
    ? { forbidden: failures, notices: [] }
    : { forbidden: [], notices: unchecked };
}

/** Returns the notes for standard error. Those that say the same thing share one hint. */
export function planNotes(plan: ReplayPlan, options: ReplayOptions): string {
  const { notices } = judgeUnchecked(plan, options);
  const sorted = notices.toSorted((a, b) => a.message.localeCompare(b.message, 'en'));
  const groups = groupBy(sorted, ({ message, hint }) => `${message}\n${hint}`);
  const skippedNote = plan.skipped.length > 0 ? `note: ${skippedNotice(plan.skipped)}\n` : '';
  return [...groups.values()].map(noteOn).join('') + skippedNote;
}

function noteOn(notices: readonly Notice[]): string {
  const { message, hint } = itemAt(notices, 0);
  const places = notices.map(({ source, at }) => (at ? `${source}:${at.line}` : source));
  const lines = [
    ...abridged(places.map((place) => `${place}: note: ${message}`)),
    ...(hint ? [`  hint: ${hint}`] : []),
  ];
  return lines.map((line) => `${visible(line)}\n`).join('');
}

export const RECORD_HINT = 'record one with "sameview new scenario FOLDER -- check FILE"';

/** The error for a plan without a scenario. It names any file that was nearly one. */
export function noScenarioError(paths: readonly string[], plan: ReplayPlan): Diagnostic {
  // Without any scenario, only a notice about an unknown verdict has a position.
  const unchecked = plan.unchecked.map(({ source, at, message }) =>
    at ? `${source}: ${message}` : source,
  );
  const suffix = unchecked.length > 0 ? ` (not checked: ${abridged(unchecked).join(', ')})` : '';
  const message = `no scenario in ${paths.join(', ') || '.'}${suffix}`;

  const hints = [
    ...plan.skipped
      .filter(({ reason }) => reason === 'submodule')
      .map(({ file }) => `to check out the submodule ${file}, run: git submodule update --init`),
    ...plan.warnings
      .filter(({ code }) => code === 'scenario.skipped')
      .map(({ source, hint }) => `${source} looks like one; ${hint}`),
    ...new Set(plan.unchecked.map(({ hint }) => hint)),
  ];
  return diagnosticOf('file.unreadable', undefined, message, hints.join('\n') || RECORD_HINT);
}

/** Maximum number of files that a message lists. */
const MAX_FILES = 20;

export function abridged(items: readonly string[]): readonly string[] {
  const more = items.length - MAX_FILES;
  return more > 0 ? [...items.slice(0, MAX_FILES), `… and ${more} more`] : items;
}
