import type { Answer, Finding } from '../report/answer.js';
import { renderDiagnostic } from '../report/diagnostic.js';
import type { Style } from '../report/style.js';
import type { Warning } from '../report/warning.js';
import { count } from '../support/text/count.js';
import { visible } from '../support/text/escape.js';
import { list } from '../support/text/list.js';
import { besidesCause, type FailureCause, failureCause } from './cause.js';
import { differenceLines } from './difference-text.js';
import type { ResultDifference } from './differences.js';
import { expectedExit } from './expectation.js';
import { commentsExpecting } from './proof-scenario.js';
import { isMishap } from './record.js';
import type { BrokenScenario, FoundScenario, ScenarioOutcome } from './replay.js';
import type { Scenario } from './scenario.js';
import { scenarioWarnings } from './warnings.js';

/** A scenario that was replayed. */
export interface ReplayedScenario {
  readonly found: FoundScenario;
  readonly outcome: ScenarioOutcome;
}

interface ReplaySummary {
  readonly broken: readonly BrokenScenario[];
  readonly warnings: readonly Warning[];
  readonly isUpdating: boolean;
  /** Whether a warning is a failure. */
  readonly isStrict: boolean;
  /** The project's folders that were left out, if only bundled scenarios were replayed. */
  readonly ownFolders: readonly string[];
}

/** The combined result of all scenarios. */
export function scenariosAnswer(
  replayed: readonly ReplayedScenario[],
  summary: ReplaySummary,
): Answer {
  const { broken, warnings, isUpdating, isStrict } = summary;
  const bundled = replayed.filter(({ found }) => found.group).length;
  const failsStrictly = isStrict && warnings.length > 0;
  const all = replayed.length + broken.length;
  const differing = replayed.filter(({ outcome }) => isFailure(outcome));
  const updated = replayed.filter(({ outcome }) => outcome.update).length;
  const mayUpdate =
    !isUpdating &&
    bundled === 0 &&
    differing.some(
      ({ found, outcome: { result } }) =>
        !found.scenario.expectedOnLine && result && !isMishap(result),
    );
  const failed = differing.length + broken.length;
  return {
    outcome: replayed.length === 0 ? 'invalid' : failed === 0 && !failsStrictly ? 'holds' : 'fails',
    text: ({ style }) =>
      totalText({ found: all, failed, updated, mayUpdate, bundled }, summary, style),
    warnings,
    data: {
      scenarios: replayed.map(({ found, outcome }) => {
        const {
          name,
          manifest,
          scenario: { title },
          group,
        } = found;
        const cause = causeOf(found, outcome);
        const { seconds } = outcome;
        const differences = differenceLines(outcome.differences);
        const updated = outcome.update && true;
        return { name, manifest, title, group: group?.name, differences, cause, seconds, updated };
      }),
      broken,
    },
    findings: [
      ...broken.map(({ manifest, diagnostic }) => ({ source: manifest, diagnostic })),
      ...replayed.map(findingOf),
      ...(failsStrictly ? [strictFailure(warnings)] : []),
    ],
  };
}

/** A report must have a failure too, because some CI systems never look at the exit code. */
function strictFailure(warnings: readonly Warning[]): Finding {
  const { source, code, at } = warnings[0]!;
  const message = `--strict fails because of ${count(warnings.length, 'warning')}`;
  return { source, name: '--strict', diagnostic: { code, at, message } };
}

export function isFailure({ differences, update }: ScenarioOutcome): boolean {
  return differences.length > 0 && !update;
}

function causeOf(found: FoundScenario, outcome: ScenarioOutcome): FailureCause | undefined {
  return isFailure(outcome) ? failureCause(outcome.result?.reports ?? [], found) : undefined;
}

const PART_HINT = 'if this is only a part of a proof, add the line: # options: --claim similar';

/** Says how a proof would expect its new verdict, because `--update` never rewrites a proof. */
function manualUpdate(
  { scenario: { run, expect, expectedOnLine } }: FoundScenario,
  { result, differences }: ScenarioOutcome,
): readonly string[] {
  const report = result?.reports[0];
  if (!expectedOnLine || !report || !differences.some(({ kind }) => kind === 'fact')) return [];
  const comments = commentsExpecting(report, run).map((comment) => `"${comment}"`);
  if (comments.length === 0) return [];
  const update = `if this is intended, replace line ${expectedOnLine} with ${list(comments)}`;
  const mayBePart = /^claim\.(start|end)$/.test(report.cause?.diagnostic.code ?? '');
  return mayBePart && expect.exit === 0 ? [PART_HINT, update] : [update];
}

/**
 * A failure points to the error that the command found, if there is one, or else to the scenario.
 */
function findingOf({ found, outcome }: ReplayedScenario): Finding {
  const { manifest, scenario } = found;
  if (!isFailure(outcome))
    return { source: manifest, conclusion: titleOf(scenario, outcome), verdict: 'as expected' };
  const cause = causeOf(found, outcome);
  const differences = firstLines(differenceLines(besidesCause(outcome.differences, cause))).join(
    '; ',
  );
  const message = cause ? `${cause.message} (${manifest}: ${differences})` : differences;
  const hint = [cause?.hint ?? [], manualUpdate(found, outcome), `the command was: ${scenario.run}`]
    .flat()
    .join('; ');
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
  const { differences, printed, update, seconds } = outcome;
  const fails = isFailure(outcome);
  const colour = update || scenarioWarnings(found, outcome).length > 0 ? style.warning : style.good;
  const mark = fails ? style.bad('FAIL') : colour(update ? 'new ' : 'ok  ');
  const time = style.faint(`(${seconds.toFixed(1)} s)`);
  const lines = update
    ? changeLines(differences)
    : [...failureLines(differences, causeOf(found, outcome)), ...manualUpdate(found, outcome)];
  const details = lines.map((it) => `      ${visible(it)}\n`).join('');
  const shown = fails && differences.some((it) => it.kind === 'output') ? excerpt(printed) : '';
  const heading = `${mark}  ${visible(name).padEnd(width)}  ${visible(titleOf(scenario, outcome))}`;
  return `${heading} ${time}\n${details}${shown}`;
}

/** An "ok" next to a proof's name must not suggest that the proof is accepted if it is not. */
function titleOf({ title, expect }: Scenario, { update = expect }: ScenarioOutcome): string {
  const exit = expectedExit(update);
  return exit === 0 ? title : `${title} [expects ${EXPECTED[exit] ?? `exit code ${exit}`}]`;
}

const EXPECTED: Readonly<Record<number, string>> = {
  1: 'a rejection',
  2: 'an error',
  3: 'no verdict',
};

function failureLines(
  differences: readonly ResultDifference[],
  cause: FailureCause | undefined,
): readonly string[] {
  const place = cause?.at ? `${cause.file}:${cause.at.line}: ` : '';
  return [
    ...(cause ? [place + cause.message] : []),
    ...(cause?.hint ? `hint: ${cause.hint}`.split('\n') : []),
    ...firstLines(differenceLines(besidesCause(differences, cause))),
  ];
}

function changeLines(differences: readonly ResultDifference[]): readonly string[] {
  if (differences.length === 0) return ['added the facts that the command declares as its result'];
  return differenceLines(differences, 'was');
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
  readonly bundled: number;
}

/** Says whose scenarios are replayed if any are bundled, since those always pass. */
export function bundledNotice(
  found: readonly FoundScenario[],
  ownFolders: readonly string[],
): string {
  if (!found.some((it) => it.group)) return '';
  const which = found.every((it) => it.group) ? 'These' : 'Some of these';
  return `${which} scenarios are bundled with sameview.\n${ownHint(ownFolders)}`;
}

function ownHint(folders: readonly string[] = []): string {
  if (folders.length === 0) return '';
  return `hint: to replay your own instead, run: sameview scenarios ${folders.join(' ')}\n`;
}

/** The summary line. */
function totalText(
  { found, failed, updated, mayUpdate, bundled }: Totals,
  { warnings, isStrict, isUpdating, ownFolders }: ReplaySummary,
  style: Style,
): string {
  const total = count(found, 'scenario');
  const warned = warnings.length > 0 ? `, with ${count(warnings.length, 'warning')}` : '';
  const rewritten = `${style.warning('updated')}: ${updated} of ${total}`;
  if (failed === 0 && updated > 0) return `${rewritten}${warned}\n`;
  const verdict =
    failed > 0
      ? style.bad(`${failed} of ${total} failed`)
      : `${passedText(warnings.length > 0, isStrict, style)}: ${total}`;
  const share = bundled < found ? `${bundled} ` : '';
  return [
    mayUpdate && `${style.hint('hint:')} to accept an intended change, add --update\n`,
    ownHint(ownFolders),
    updated > 0 && `${rewritten}\n`,
    isUpdating &&
      isStrict &&
      warned &&
      'Nothing was updated, because --strict allows no warnings.\n',
    `${verdict}${warned}${bundled > 0 ? ` (${share}bundled with sameview)` : ''}\n`,
  ]
    .filter(Boolean)
    .join('');
}

function passedText(hasWarnings: boolean, isStrict: boolean, style: Style): string {
  if (hasWarnings && isStrict) return style.bad('failed because of --strict');
  return style[hasWarnings ? 'warning' : 'good']('all as expected');
}
