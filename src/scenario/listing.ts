import type { Answer } from '../report/answer.js';
import type { Style } from '../report/style.js';
import { count } from '../support/text/count.js';
import { visible } from '../support/text/escape.js';
import { brokenText, isFailure, type ReplayedScenario, scenarioText } from './answer.js';
import { SCENARIO_GROUPS } from './groups.js';
import type { BrokenScenario, FoundScenario } from './replay.js';

/** The answer of `scenarios --list`. */
export function listAnswer(
  found: readonly FoundScenario[],
  broken: readonly BrokenScenario[],
): Answer {
  const width = Math.max(...found.map((it) => it.name.length));
  const row = ({ name, scenario }: FoundScenario): string =>
    `${visible(name).padEnd(width)}  ${visible(scenario.title)}\n`;
  return {
    outcome: broken.length === 0 ? 'holds' : 'invalid',
    text: ({ style }) =>
      broken.map((it) => brokenText(it, style)).join('') +
      found.map((it, i) => groupHeading(found, i, style) + row(it)).join(''),
    data: {
      scenarios: found.map(({ name, manifest, group, scenario: { title } }) => ({
        name,
        manifest,
        title,
        group: group?.name,
      })),
      broken,
    },
  };
}

/** Returns the text for the last of the scenarios that have been replayed so far. */
export type ProgressText = (replayed: readonly ReplayedScenario[], style: Style) => string;

/** Shows one line for each scenario. */
export function byScenario(scenarios: readonly FoundScenario[]): ProgressText {
  const width = Math.max(...scenarios.map(({ name }) => name.length));
  return (replayed, style) => {
    const { found, outcome } = replayed.at(-1)!;
    const heading = groupHeading(scenarios, replayed.length - 1, style);
    return heading + scenarioText(found, outcome, width, style);
  };
}

/** Shows one line for each group, and every failure in full. */
export function byGroup(scenarios: readonly FoundScenario[]): ProgressText {
  const width = Math.max(...SCENARIO_GROUPS.map(({ name }) => name.length));
  return (replayed, style) => {
    const { found, outcome } = replayed.at(-1)!;
    const { group } = found;
    const details = !group || isFailure(outcome) ? scenarioText(found, outcome, width, style) : '';
    if (!group || scenarios[replayed.length]?.group === group) return details;
    const members = replayed.filter((member) => member.found.group === group);
    const failed = members.filter((member) => isFailure(member.outcome)).length;
    const total = count(members.length, 'scenario');
    const mark = failed > 0 ? style.bad('FAIL') : style.good('ok  ');
    const tally = style.faint(failed > 0 ? `(${failed} of ${total} failed)` : `(${total})`);
    return `${details}${mark}  ${group.name.padEnd(width)}  ${group.heading} ${tally}\n`;
  };
}

/** The heading above scenario `i`, if it starts a group. A single scenario needs none. */
function groupHeading(found: readonly FoundScenario[], i: number, style: Style): string {
  const { group } = found[i]!;
  if (found.length === 1 || group === undefined || group === found[i - 1]?.group) return '';
  return `${i === 0 ? '' : '\n'}${style.strong(group.heading)} (${group.name})\n`;
}
