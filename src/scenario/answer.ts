import type { Answer, Finding } from '../report/answer.js';
import { renderDiagnostic } from '../report/diagnostic.js';
import type { Style } from '../report/style.js';
import { count } from '../support/text/count.js';
import { visible } from '../support/text/escape.js';
import { besidesCause, type FailureCause, failureCause } from './cause.js';
import { isMishap } from './record.js';
import type { BrokenScenario, FoundScenario, ScenarioOutcome } from './replay.js';
import type { Scenario } from './scenario.js';

/** A scenario that was replayed. */
export interface ReplayedScenario {
  readonly found: FoundScenario;
  readonly outcome: ScenarioOutcome;
}

/**
 * The combined result of all scenarios.
 * @param ownFolders is set if no path was given. It names the project's folders that were left out
 */
export function scenariosAnswer(
  replayed: readonly ReplayedScenario[],
  broken: readonly BrokenScenario[],
  {
    isUpdating,
    ownFolders,
  }: { readonly isUpdating?: boolean | undefined } & Pick<Totals, 'ownFolders'>,
): Answer {
  const all = replayed.length + broken.length;
  const differing = replayed.filter(({ outcome }) => isFailure(outcome));
  const updated = replayed.filter(({ outcome }) => outcome.isUpdated).length;
  const mayUpdate =
    !isUpdating &&
    !ownFolders &&
    differing.some(({ outcome: { result } }) => result && !isMishap(result));
  const failed = differing.length + broken.length;
  return {
    outcome: replayed.length === 0 ? 'invalid' : failed === 0 ? 'holds' : 'fails',
    text: ({ style }) => totalText({ found: all, failed, updated, mayUpdate, ownFolders }, style),
    data: {
      scenarios: replayed.map(({ found, outcome }) => {
        const {
          name,
          manifest,
          scenario: { title },
          group,
        } = found;
        const cause = causeOf(found, outcome);
        const { differences, seconds, isUpdated: updated } = outcome;
        return { name, manifest, title, group: group?.name, differences, cause, seconds, updated };
      }),
      broken,
    },
    findings: [
      ...broken.map(({ manifest, diagnostic }) => ({ source: manifest, diagnostic })),
      ...replayed.map(findingOf),
    ],
  };
}

function isFailure({ differences, isUpdated }: ScenarioOutcome): boolean {
  return differences.length > 0 && !isUpdated;
}

function causeOf(found: FoundScenario, outcome: ScenarioOutcome): FailureCause | undefined {
  return isFailure(outcome) && outcome.result ? failureCause(outcome.result, found) : undefined;
}

/**
 * A failure points to the error that the command found, if there is one, or else to the scenario.
 */
function findingOf({ found, outcome }: ReplayedScenario): Finding {
  const { manifest, scenario } = found;
  if (!isFailure(outcome))
    return { source: manifest, conclusion: scenario.title, verdict: 'as expected' };
  const cause = causeOf(found, outcome);
  const differences = firstLines(besidesCause(outcome.differences, cause)).join('; ');
  const message = cause ? `${cause.message} (${manifest}: ${differences})` : differences;
  const hint = `${cause?.hint ? `${cause.hint}; ` : ''}the command was: ${scenario.run}`;
  const diagnostic = { code: 'scenario.differs', at: cause?.at ?? START, message, hint } as const;
  return { source: cause?.file ?? manifest, name: manifest, diagnostic };
}

const START = { line: 1, column: 1 };

/** One line per scenario, with its differences below. `width` is the longest name's length. */
export function scenarioText(
  found: FoundScenario,
  outcome: ScenarioOutcome,
  width: number,
  style: Style,
): string {
  const { name, scenario } = found;
  const { differences, printed, needsOutput, isUpdated, seconds } = outcome;
  const fails = isFailure(outcome);
  const mark = fails ? style.bad('FAIL') : isUpdated ? style.warning('new ') : style.good('ok  ');
  const time = style.faint(`(${seconds.toFixed(1)} s)`);
  const lines = isUpdated
    ? changeLines(scenario, differences)
    : failureLines(differences, causeOf(found, outcome));
  const details = lines.map((it) => `      ${visible(it)}\n`).join('');
  const shown = needsOutput && fails ? excerpt(printed) : '';
  const heading = `${mark}  ${visible(name).padEnd(width)}  ${visible(scenario.title)}`;
  return `${heading} ${time}\n${details}${shown}`;
}

function failureLines(
  differences: readonly string[],
  cause: FailureCause | undefined,
): readonly string[] {
  const place = cause?.at ? `${cause.file}:${cause.at.line}: ` : '';
  return [
    ...(cause ? [place + cause.message] : []),
    ...(cause?.hint ? `hint: ${cause.hint}`.split('\n') : []),
    ...firstLines(besidesCause(differences, cause)),
  ];
}

/** The differences of an updated scenario, whose expectation used to be that of `earlier`. */
function changeLines(earlier: Scenario, differences: readonly string[]): readonly string[] {
  if (differences.length === 0) return ['added the facts that the command declares as its result'];
  const hadProof = Object(earlier.expect.result ?? earlier.expect.json).claim === 'bound';
  const losesProof = hadProof && differences.some((it) => it.startsWith('/claim '));
  return [
    ...differences.map((it) => it.replace(', expected ', ', was ')),
    ...(losesProof ? ['warning: this scenario no longer requires a proof of the bound'] : []),
  ];
}

/** Maximum number of differences, or of output lines, that are shown. */
const MAX_LINES = 12;

function firstLines(lines: readonly string[]): readonly string[] {
  const more = lines.length - MAX_LINES;
  return more > 0 ? [...lines.slice(0, MAX_LINES), `… and ${count(more, 'more line')}`] : lines;
}

function excerpt(printed: string): string {
  if (printed.trim() === '') return '      (no output)\n';
  const shown = firstLines(printed.trimEnd().split('\n'));
  return `      output:\n${shown.map((it) => `        ${visible(it)}\n`).join('')}`;
}

export function brokenText({ manifest, diagnostic }: BrokenScenario, style: Style): string {
  const words = renderDiagnostic(diagnostic, manifest, style).replaceAll('\n', '\n      ');
  return `${style.bad('FAIL')}  ${words}\n`;
}

interface Totals {
  readonly found: number;
  readonly failed: number;
  readonly updated: number;
  readonly mayUpdate: boolean;
  readonly ownFolders: readonly string[] | undefined;
}

/** Says whose scenarios are replayed if no path is given, since they always pass. */
export function bundledNotice(ownFolders: readonly string[]): string {
  return `These are the scenarios that are bundled with sameview.\n${ownHint(ownFolders)}`;
}

function ownHint(folders: readonly string[] = []): string {
  if (folders.length === 0) return '';
  return `hint: to replay your own instead, run: sameview scenarios ${folders.join(' ')}\n`;
}

/** The summary line. */
function totalText(
  { found, failed, updated, mayUpdate, ownFolders }: Totals,
  style: Style,
): string {
  const total = count(found, 'scenario');
  const rewritten = updated > 0 ? `${style.warning('updated')}: ${updated} of ${total}\n` : '';
  const hint = mayUpdate
    ? `${style.hint('hint:')} to accept an intended change, add --update\n`
    : '';
  if (failed === 0 && updated > 0) return rewritten;
  const verdict =
    failed > 0
      ? style.bad(`${failed} of ${total} failed`)
      : `${style.good('all as expected')}: ${total}`;
  const origin = ownFolders ? ' (bundled with sameview)' : '';
  return `${hint}${ownHint(ownFolders)}${rewritten}${verdict}${origin}\n`;
}
