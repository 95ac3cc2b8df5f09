import type { Answer } from '../../report/answer.js';
import { renderDiagnostic } from '../../report/diagnostic.js';
import { withSkipped } from '../../report/skipped-files.js';
import type { Style } from '../../report/style.js';
import { count } from '../../support/text/count.js';
import { visible } from '../../support/text/escape.js';
import type { UserShell } from '../../support/text/shell.js';
import { expectedExit, verdictsIn } from '../format/expectation.js';
import { SCENARIO_GROUPS } from '../groups.js';
import type { ReplayOptions } from '../options.js';
import type { PlannedScenario, ReplayPlan } from '../plan/plan.js';
import { isFailure, isUpdated, type ReplayedScenario } from '../replay/replay.js';
import { differenceLines, figureResultLines } from './difference-text.js';
import { failureOf, firstLines, type ScenarioFailure } from './failure.js';
import { type FileError, judgeUnchecked } from './unchecked.js';

/* The lines that `scenarios` prints for each scenario, with `--list` or during a replay. */

/** Aligns the details of a scenario with its name, which follows a mark such as "FAIL". */
const INDENT = '      ';

/** The answer of `scenarios --list`, which prints the plan. */
export function listAnswer(plan: ReplayPlan, options: ReplayOptions): Answer {
  const { scenarios, broken, unchecked, warnings } = plan;
  const { forbidden } = judgeUnchecked(plan, options);
  const width = nameWidth(scenarios);
  const rows = (style: Style): readonly string[] =>
    scenarios.map(({ name, scenario }, index) => {
      const row = `${visible(name).padEnd(width)}  ${visible(scenario.title)}\n`;
      return groupHeading(scenarios, index, style) + row;
    });
  const outcome = forbidden.length === 0 ? 'holds' : 'fails';
  const answer: Answer = {
    outcome: broken.length === 0 ? outcome : 'invalid',
    text: ({ style }) =>
      errorsText(brokenErrors(plan), style) + rows(style).join('') + errorsText(forbidden, style),
    data: { scenarios: scenarios.map(listEntry), broken, unchecked },
    warnings,
  };
  return withSkipped(answer, plan.skipped, 'skipped');
}

/** The fields that identify a scenario in JSON. */
export function listEntry({ name, manifest, scenario, group, marking }: PlannedScenario): object {
  return { name, manifest, title: scenario.title, group: group?.name, implied: marking && true };
}

/** Returns what to print when a scenario has been replayed, after the `earlier` ones. */
type ProgressText = (latest: ReplayedScenario, earlier: readonly ReplayedScenario[]) => string;

/** Where the lines are shown. The shell decides how the commands in hints are quoted. */
interface UserTerminal {
  readonly style: Style;
  readonly shell: UserShell;
}

/** Shows one line for each scenario. */
export function byScenario({ scenarios }: ReplayPlan, terminal: UserTerminal): ProgressText {
  const width = nameWidth(scenarios);
  return (latest, earlier) =>
    groupHeading(scenarios, earlier.length, terminal.style) + scenarioText(latest, width, terminal);
}

/** Shows one line for each group, and every failure in full. */
export function byGroup({ scenarios }: ReplayPlan, terminal: UserTerminal): ProgressText {
  const { style } = terminal;
  const width = nameWidth(SCENARIO_GROUPS);
  return (latest, earlier) => {
    const { group } = latest.planned;
    const details = !group || isFailure(latest) ? scenarioText(latest, width, terminal) : '';
    const next = scenarios[earlier.length + 1];
    if (!group || next?.group === group) {
      return details;
    }

    const members = [...earlier, latest].filter((member) => member.planned.group === group);
    const failed = members.filter(isFailure).length;
    const total = count(members.length, 'scenario');
    const mark = failed > 0 ? style.bad('FAIL') : style.good('ok  ');
    const tally = style.faint(failed > 0 ? `(${failed} of ${total} failed)` : `(${total})`);
    return `${details}${mark}  ${group.name.padEnd(width)}  ${group.heading} ${tally}\n`;
  };
}

/** A scenario's line, with its failure or update below it. `width` is that of the name column. */
export function scenarioText(
  replayed: ReplayedScenario,
  width: number,
  { style, shell }: UserTerminal,
): string {
  const name = visible(replayed.planned.name).padEnd(width);
  const title = visible(titleOf(replayed));
  const time = style.faint(`(${replayed.seconds.toFixed(1)} s)`);
  const line = `${name}  ${title} ${time}\n${indented(redrawnLines(replayed))}`;

  const failure = failureOf(replayed, shell);
  if (failure) {
    return `${style.bad('FAIL')}  ${line}${indented(failureLines(failure))}${outputText(replayed)}`;
  }
  if (isUpdated(replayed)) {
    return `${style.warning('new ')}  ${line}${indented(updateLines(replayed))}`;
  }
  const colour = replayed.warnings.length > 0 ? style.warning : style.good;
  return `${colour('ok  ')}  ${line}`;
}

const EXIT_MEANINGS: Readonly<Record<number, string>> = { 2: 'an error', 3: 'no verdict' };

/** The verdicts that share exit code 1. If several are expected, the first one here is named. */
const VERDICT_LABELS: readonly (readonly [verdict: string, label: string])[] = [
  ['rejected', 'a rejection'],
  ['refuted', 'a refutation'],
  ['violated', 'a violation'],
  ['domino', 'a domino effect'],
  ['impossible', 'an impossibility'],
  ['unfinished', 'an unfinished proof'],
];

/** Adds any expected failure to the title, so that "ok" does not suggest an accepted proof. */
export function titleOf({ planned, update }: ReplayedScenario): string {
  const { title, expect } = planned.scenario;
  const expected = update ?? expect;
  const exit = expectedExit(expected);
  const verdicts = [expected.result, expected.json].flatMap(verdictsIn).map((it) => it['verdict']);
  const [, verdictLabel] = VERDICT_LABELS.find(([verdict]) => verdicts.includes(verdict)) ?? [];

  const label = EXIT_MEANINGS[exit] ?? verdictLabel ?? (exit !== 0 && `exit code ${exit}`);
  return label ? `${title} [expects ${label}]` : title;
}

function failureLines({ figures, cause, differences, advice }: ScenarioFailure): readonly string[] {
  if (!cause) {
    return [...figures, ...differences, ...advice];
  }

  const line = cause.at ? `:${cause.at.line}` : '';
  const place = cause.file === undefined ? '' : `${cause.file}${line}: `;
  const hint = cause.hint ? `hint: ${cause.hint}`.split('\n') : [];
  return [...figures, place + cause.message, ...hint, ...differences, ...advice];
}

function redrawnLines({ redrawn = [] }: ReplayedScenario): readonly string[] {
  return redrawn.map(({ file, copy }) =>
    copy === undefined ? `${file} was redrawn` : `${file} was redrawn; the old one is in ${copy}`,
  );
}

function updateLines({ differences, update, redrawn }: ReplayedScenario): readonly string[] {
  if (update && differences.length === 0) {
    return ['added the facts that the command declares as its result'];
  }
  return (redrawn ? figureResultLines : differenceLines)(differences, 'was');
}

/** Shows the start of standard output, if that is not what the scenario expects. */
function outputText({ differences, result }: ReplayedScenario): string {
  if (!result || !differences.some(({ kind }) => kind === 'output')) {
    return '';
  }

  const output = result.stdout.trimEnd();
  if (output === '') {
    return indented(['(no output)']);
  }
  return indented(['output:']) + indented(firstLines(output.split('\n')), `${INDENT}  `);
}

export function brokenErrors({ broken }: ReplayPlan): readonly FileError[] {
  return broken.map(({ manifest, diagnostic }) => ({ source: manifest, diagnostic }));
}

export function errorsText(errors: readonly FileError[], style: Style): string {
  const lines = errors.map(({ source, diagnostic }) => {
    const error = renderDiagnostic(diagnostic, source, style).replaceAll('\n', `\n${INDENT}`);
    return `${style.bad('FAIL')}  ${error}\n`;
  });
  return lines.join('');
}

/** Says if any scenarios are bundled, because those pass whatever the user's own files contain. */
export function bundledNotice({ scenarios }: ReplayPlan): string {
  const bundled = scenarios.filter(({ group }) => group);
  if (bundled.length === 0) {
    return '';
  }

  const which = bundled.length === scenarios.length ? 'These' : 'Some of these';
  return `${which} scenarios are bundled with sameview.\n`;
}

/** The heading above a scenario, if it starts a group. A single scenario needs none. */
function groupHeading(scenarios: readonly PlannedScenario[], index: number, style: Style): string {
  const group = scenarios[index]?.group;
  if (!group || group === scenarios[index - 1]?.group || scenarios.length === 1) {
    return '';
  }
  return `${index === 0 ? '' : '\n'}${style.strong(group.heading)} (${group.name})\n`;
}

function nameWidth(rows: readonly { readonly name: string }[]): number {
  return Math.max(...rows.map(({ name }) => name.length));
}

function indented(lines: readonly string[], indent = INDENT): string {
  return lines.map((line) => `${indent}${visible(line)}\n`).join('');
}
