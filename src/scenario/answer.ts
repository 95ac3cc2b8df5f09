import type { Answer, Finding } from '../report/answer.js';
import { renderDiagnostic } from '../report/diagnostic.js';
import type { Style } from '../report/style.js';
import { count } from '../text/count.js';
import { visible } from '../text/escape.js';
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
  const differing = replayed.filter((it) => it.outcome.differences.length > 0);
  const failed = differing.length + broken.length;
  return {
    outcome: replayed.length === 0 ? 'invalid' : failed === 0 ? 'holds' : 'fails',
    text: ({ style }) => totalText(all, failed, style),
    data: {
      scenarios: replayed.map(({ found: { name, manifest, scenario }, outcome }) => {
        const { differences, seconds } = outcome;
        return { name, manifest, title: scenario.title, differences, seconds };
      }),
      broken,
    },
    findings: [
      ...broken.map(({ manifest, diagnostic }) => ({ source: manifest, diagnostic })),
      ...replayed.map(findingOf),
    ],
  };
}

function findingOf({ found, outcome: { differences } }: ReplayedScenario): Finding {
  const { manifest: source, scenario } = found;
  if (differences.length === 0) return { source, conclusion: scenario.title };
  const message = differences.join('; ');
  const hint = `the command was: ${scenario.run}`;
  return { source, diagnostic: { code: 'scenario.differs', at: START, message, hint } };
}

const START = { line: 1, column: 1 };

/** One line per scenario, with its differences below. `width` is the longest name's length. */
export function scenarioText(
  { name, scenario }: FoundScenario,
  { differences, printed, needsOutput, seconds }: ScenarioOutcome,
  width: number,
  style: Style,
): string {
  const mark = differences.length === 0 ? style.good('ok  ') : style.bad('FAIL');
  const time = style.faint(`(${seconds.toFixed(1)} s)`);
  const details = differences.map((it) => `      ${visible(it)}\n`).join('');
  const shown = needsOutput ? excerpt(printed) : '';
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
function totalText(found: number, failed: number, style: Style): string {
  const total = count(found, 'scenario');
  return failed === 0
    ? `${style.good('all as expected')}: ${total}\n`
    : `${style.bad(`${failed} of ${total} failed`)}\n`;
}
