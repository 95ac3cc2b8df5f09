import { dirname, isAbsolute, resolve } from 'node:path';
import type { Answer, Facts } from '../../report/answer.js';
import { count } from '../../support/text/count.js';
import { visible } from '../../support/text/escape.js';
import { list } from '../../support/text/list.js';
import type { UserShell } from '../../support/text/shell.js';
import { type ExpectedResult, fieldsOf } from '../format/expectation.js';
import { portablePath } from '../location.js';
import type { ReplayedScenario } from '../replay/replay.js';
import { typedCommand } from './redraw-command.js';
import { abridged } from './unchecked.js';

/** What `new scenario` has saved. */
export interface SavedScenario {
  /** The first replay of the new scenario, which has passed. */
  readonly replayed: ReplayedScenario;
  /** A command with a repeatable output, if the recorded one has none but could. */
  readonly repeatWith?: readonly string[] | undefined;
}

/** The reason that ends when the user runs the command. */
export const NOT_YET_WRITTEN = 'it does not exist yet';

/** The answer of `new scenario`, which says what a replay will and will not check. */
export function recordingAnswer(recording: SavedScenario, shell: UserShell): Answer {
  const { planned, warnings } = recording.replayed;
  const lines = [
    `Wrote ${planned.manifest}, which expects ${summaryOf(planned.scenario.expect)}.`,
    ...caveatsOf(recording.replayed),
    ...outputLines(recording.replayed),
    ...repeatableAdvice(recording, shell),
    'Replay it with:',
    `  ${replayCommand(recording.replayed, shell)}`,
  ];
  return { outcome: 'holds', text: () => `${lines.map(visible).join('\n')}\n`, warnings };
}

/** Describes an expectation, as in "exit code 0 (accepted, proves the bound)". */
function summaryOf({ exit, result = {} }: ExpectedResult): string {
  const { verdict, errors } = result;
  const { code } = fieldsOf(Array.isArray(errors) ? errors[0] : undefined);
  const highlights = [verdict, claimText(result), code].filter(Boolean);
  const facts =
    highlights.length > 0 ? highlights : Object.keys(result).map((name) => `the same ${name}`);
  return facts.length > 0 ? `exit code ${exit} (${facts.join(', ')})` : `exit code ${exit}`;
}

function claimText({ claim, model }: Facts): string | undefined {
  if (!claim) {
    return undefined;
  }
  if (claim !== 'bound') {
    return 'does not prove the bound';
  }

  const { rounds, f } = fieldsOf(model);
  if (typeof rounds === 'number' && typeof f === 'number' && rounds < f) {
    return `rules out ${count(rounds, 'round')} for f=${f}`;
  }
  return 'proves the bound';
}

/** Lists what the new scenario does not check, apart from what its warnings already say. */
function caveatsOf({ planned, result, warnings }: ReplayedScenario): readonly string[] {
  const { expect, fixtures } = planned.scenario;
  const caveats = (result?.reports ?? [])
    .flatMap((report) => report.warnings ?? [])
    .filter(({ code }) => !warnings.some((warning) => warning.code === code))
    .map(({ code, message }) => `It accepts the warning ${code}: ${message}.`);

  if (!expect.result) {
    caveats.push('This command declares no result, so only its exit code is checked.');
  }
  if (fixtures) {
    const proofs = `${count(fixtures.length, 'proof')} that would fail if checked alone`;
    caveats.push(`Its "fixtures" list ${proofs} as test data: ${list(abridged(fixtures))}.`);
  }
  return caveats;
}

/** Says what a replay does with the files that the commands have written. */
function outputLines({ planned, result }: ReplayedScenario): readonly string[] {
  const named = (files: readonly string[]): string =>
    list(abridged(files.map((it) => portablePath('.', resolve(planned.paths.directory, it)))));
  const uncompared = result?.reports.flatMap((report) => report.uncompared ?? []) ?? [];
  const lines = uncompared.map(({ file, reason }) =>
    reason === NOT_YET_WRITTEN
      ? `Once ${named([file])} exists, each replay will compare it with what the command writes.`
      : `${named([file])} will not be compared, because ${reason}.`,
  );

  const { files } = planned.scenario.expect;
  if (files) {
    const commit = `so commit ${files.length > 1 ? 'those files' : 'that file'} too`;
    lines.unshift(
      `Each replay will compare ${named(files)} with what the command writes, ${commit}.`,
    );
  }
  return abridged(lines);
}

function repeatableAdvice({ replayed, repeatWith }: SavedScenario, shell: UserShell): string[] {
  if (!repeatWith) {
    return [];
  }
  const words = ['new', 'scenario', dirname(replayed.planned.manifest), '--force', '--'];
  return [
    'To keep the output current, record the command with the file that it saves instead:',
    `  ${typedCommand([...words, ...repeatWith], shell)}`,
  ];
}

function replayCommand({ planned }: ReplayedScenario, shell: UserShell): string {
  const folder = dirname(planned.manifest);
  // A bare word may also be the name of bundled scenarios.
  const path = isAbsolute(folder) || folder.startsWith('.') ? folder : `./${folder}`;
  return typedCommand(['scenarios', path, ...(planned.isTrusted ? ['--trust'] : [])], shell);
}
