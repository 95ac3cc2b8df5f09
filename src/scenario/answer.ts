import type { Answer, Finding } from '../report/answer.js';
import { renderDiagnostic } from '../report/diagnostic.js';
import type { Style } from '../report/style.js';
import { count } from '../text/count.js';
import { visible } from '../text/escape.js';
import { causeIn } from './cause.js';
import type { BrokenScenario, FoundScenario, ScenarioOutcome } from './replay.js';

/** A scenario that was replayed. */
export interface ReplayedScenario {
  readonly found: FoundScenario;
  readonly outcome: ScenarioOutcome;
}

/** The combined result of all scenarios. */
export function scenariosAnswer(
  replayed: readonly ReplayedScenario[],
  broken: readonly BrokenScenario[],
): Answer {
  const all = replayed.length + broken.length;
  const differing = replayed.filter(({ outcome }) => isFailure(outcome));
  const updated = replayed.filter(({ outcome }) => outcome.isUpdated).length;
  const failed = differing.length + broken.length;
  return {
    outcome: replayed.length === 0 ? 'invalid' : failed === 0 ? 'holds' : 'fails',
    text: ({ style }) => totalText(all, failed, updated, style),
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
  const { manifest, folder, scenario } = found;
  if (!isFailure(outcome)) return { source: manifest, conclusion: scenario.title };
  const cause = outcome.result && causeIn(outcome.result, folder);
  const differences = outcome.differences.join('; ');
  const message = cause ? `${cause.message} (${manifest}: ${differences})` : differences;
  const hint = `the command was: ${scenario.run}`;
  const diagnostic = { code: 'scenario.differs', at: cause?.at ?? START, message, hint } as const;
  return { source: cause?.file ?? manifest, diagnostic };
}

const START = { line: 1, column: 1 };

/** One line per scenario, with its differences below. `width` is the longest name's length. */
export function scenarioText(
  { name, folder, scenario }: FoundScenario,
  outcome: ScenarioOutcome,
  width: number,
  style: Style,
): string {
  const { differences, printed, needsOutput, result, isUpdated, seconds } = outcome;
  const fails = isFailure(outcome);
  const mark = fails ? style.bad('FAIL') : isUpdated ? style.warning('new ') : style.good('ok  ');
  const time = style.faint(`(${seconds.toFixed(1)} s)`);
  const cause = fails && result && causeIn(result, folder);
  const reasons = cause ? [`${cause.file}:${cause.at.line}: ${cause.message}`] : [];
  const details = [...reasons, ...differences].map((it) => `      ${visible(it)}\n`).join('');
  const shown = needsOutput && fails ? excerpt(printed) : '';
  const heading = `${mark}  ${visible(name).padEnd(width)}  ${visible(scenario.title)}`;
  return `${heading} ${time}\n${details}${shown}`;
}

/** Maximum number of output lines shown. */
const MAX_LINES = 12;

function excerpt(printed: string): string {
  const lines = printed.trimEnd().split('\n');
  if (printed.trim() === '') return '      (no output)\n';
  const more = lines.length - MAX_LINES;
  const shown = lines
    .slice(0, MAX_LINES)
    .concat(more > 0 ? [`… and ${count(more, 'more line')}`] : []);
  return `      output:\n${shown.map((it) => `        ${visible(it)}\n`).join('')}`;
}

export function brokenText({ manifest, diagnostic }: BrokenScenario, style: Style): string {
  const words = renderDiagnostic(diagnostic, manifest, style).replaceAll('\n', '\n      ');
  return `${style.bad('FAIL')}  ${words}\n`;
}

/** The summary line. */
function totalText(found: number, failed: number, updated: number, style: Style): string {
  const total = count(found, 'scenario');
  const rewritten = updated > 0 ? `${style.warning('updated')}: ${updated} of ${total}\n` : '';
  if (failed > 0) return `${rewritten}${style.bad(`${failed} of ${total} failed`)}\n`;
  return rewritten || `${style.good('all as expected')}: ${total}\n`;
}
