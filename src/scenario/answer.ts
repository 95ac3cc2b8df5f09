import { isAbsolute, join } from 'node:path';
import type { Position } from '../input/diagnostic.js';
import type { Answer, Finding } from '../report/answer.js';
import { renderDiagnostic } from '../report/diagnostic.js';
import type { Style } from '../report/style.js';
import { count } from '../text/count.js';
import { visible } from '../text/escape.js';
import type { PipelineResult } from './pipeline.js';
import { isMishap } from './record.js';
import type { BrokenScenario, FoundScenario, ScenarioOutcome } from './replay.js';
import type { Scenario } from './scenario.js';

/** A scenario that was replayed. */
export interface ReplayedScenario {
  readonly found: FoundScenario;
  readonly outcome: ScenarioOutcome;
}

/** The combined result of all scenarios. */
export function scenariosAnswer(
  replayed: readonly ReplayedScenario[],
  broken: readonly BrokenScenario[],
  isUpdating = false,
): Answer {
  const all = replayed.length + broken.length;
  const differing = replayed.filter(({ outcome }) => isFailure(outcome));
  const updated = replayed.filter(({ outcome }) => outcome.isUpdated).length;
  const mayUpdate =
    !isUpdating && differing.some(({ outcome: { result } }) => result && !isMishap(result));
  const failed = differing.length + broken.length;
  return {
    outcome: replayed.length === 0 ? 'invalid' : failed === 0 ? 'holds' : 'fails',
    text: ({ style }) => totalText({ found: all, failed, updated, mayUpdate }, style),
    data: {
      scenarios: replayed.map(({ found: { name, manifest, scenario }, outcome }) => {
        const { differences, seconds, isUpdated: updated } = outcome;
        return { name, manifest, title: scenario.title, differences, seconds, updated };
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

/**
 * A failure points to the error that the command found, if there is one, or else to the scenario.
 */
function findingOf({ found, outcome }: ReplayedScenario): Finding {
  const { manifest, scenario } = found;
  if (!isFailure(outcome))
    return { source: manifest, conclusion: scenario.title, verdict: 'as expected' };
  const cause = outcome.result && causeIn(outcome.result, found);
  const differences = firstLines(outcome.differences).join('; ');
  const message = cause ? `${cause.message} (${manifest}: ${differences})` : differences;
  const hint = `the command was: ${scenario.run}`;
  const diagnostic = { code: 'scenario.differs', at: cause?.at ?? START, message, hint } as const;
  return { source: cause?.file ?? manifest, name: manifest, diagnostic };
}

/** The first error that a command found in an input file, with the file's path from here. */
function causeIn(
  { reports }: PipelineResult,
  { folder, scenario: { directory = '.' } }: FoundScenario,
): { readonly file: string; readonly at: Position; readonly message: string } | undefined {
  const { source, diagnostic } = reports.find((it) => it.cause)?.cause ?? {};
  if (source === undefined || diagnostic?.at === undefined) return undefined;
  const file = [directory, source].reduce(
    (from, to) => (isAbsolute(to) ? to : join(from, to)),
    folder,
  );
  return { file, at: diagnostic.at, message: `${diagnostic.code}: ${diagnostic.message}` };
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
  const { differences, printed, needsOutput, result, isUpdated, seconds } = outcome;
  const fails = isFailure(outcome);
  const mark = fails ? style.bad('FAIL') : isUpdated ? style.warning('new ') : style.good('ok  ');
  const time = style.faint(`(${seconds.toFixed(1)} s)`);
  const lines = isUpdated
    ? changeLines(scenario, differences)
    : [...(fails && result ? reasonLines(result, found) : []), ...firstLines(differences)];
  const details = lines.map((it) => `      ${visible(it)}\n`).join('');
  const shown = needsOutput && fails ? excerpt(printed) : '';
  const heading = `${mark}  ${visible(name).padEnd(width)}  ${visible(scenario.title)}`;
  return `${heading} ${time}\n${details}${shown}`;
}

/** What the command itself says about a result that is not the expected one. */
function reasonLines(result: PipelineResult, found: FoundScenario): readonly string[] {
  const cause = causeIn(result, found);
  if (cause) return [`${cause.file}:${cause.at.line}: ${cause.message}`];
  const { verdict, claim, start, end } = result.reports.at(-1)?.facts ?? {};
  const isUnfinished = verdict === 'accepted' && claim === 'similar';
  return isUnfinished ? [`a valid chain from ${start} to ${end}, but not the lower bound`] : [];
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
}

/** The summary line. */
function totalText({ found, failed, updated, mayUpdate }: Totals, style: Style): string {
  const total = count(found, 'scenario');
  const rewritten = updated > 0 ? `${style.warning('updated')}: ${updated} of ${total}\n` : '';
  const hint = mayUpdate
    ? `${style.hint('hint:')} to accept an intended change, add --update\n`
    : '';
  if (failed > 0) return `${hint}${rewritten}${style.bad(`${failed} of ${total} failed`)}\n`;
  return rewritten || `${style.good('all as expected')}: ${total}\n`;
}
