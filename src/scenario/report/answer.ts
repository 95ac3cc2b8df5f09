import type { Answer, Finding } from '../../report/answer.js';
import { withSkipped } from '../../report/skipped-files.js';
import type { Warning } from '../../report/warning.js';
import { count } from '../../support/text/count.js';
import type { UserShell } from '../../support/text/shell.js';
import { redrawsOf } from '../replay/redraws.js';
import { allWarnings, isUpdated, type ReplayedScenario } from '../replay/replay.js';
import { differenceLines } from './difference-text.js';
import { failureOf } from './failure.js';
import { brokenErrors, errorsText, listEntry, titleOf } from './listing.js';
import { redrawCommand } from './redraw-command.js';
import { ALLOW_WARNINGS, type FinishedReplay, summaryText } from './summary.js';
import { judgeUnchecked } from './unchecked.js';

/** The result of `scenarios`. Its text is only a summary, because each scenario has had a line. */
export function scenariosAnswer(finished: FinishedReplay): Answer {
  const { plan, replayed, options, shell } = finished;
  const warnings = allWarnings(plan, replayed);
  const { forbidden, notices } = judgeUnchecked(plan, options);

  const findings: Finding[] = [
    ...brokenErrors(plan),
    ...replayed.map((scenario) => ({ ...findingOf(scenario, shell), seconds: scenario.seconds })),
    ...forbidden,
    ...(options.strict ? strictFindings(warnings) : []),
  ];
  const answer: Answer = {
    outcome: replayed.length === 0 ? 'invalid' : outcomeOf(findings),
    text: ({ style }) => errorsText(forbidden, style) + summaryText(finished, style),
    warnings,
    notices,
    data: {
      scenarios: replayed.map((scenario) => jsonEntry(scenario, shell)),
      broken: plan.broken,
      unchecked: plan.unchecked,
    },
    findings,
  };
  return withSkipped(answer, plan.skipped, 'skipped');
}

/** The exit code follows from the findings, because some CI systems only look at the report. */
function outcomeOf(findings: readonly Finding[]): Answer['outcome'] {
  return findings.some((finding) => 'diagnostic' in finding) ? 'fails' : 'holds';
}

/** A failure points to the error that the command found, or else to the top of the scenario. */
function findingOf(replayed: ReplayedScenario, shell: UserShell): Finding {
  const { manifest, scenario } = replayed.planned;
  const failure = failureOf(replayed, shell);
  if (!failure) {
    return { source: manifest, conclusion: titleOf(replayed), verdict: 'as expected' };
  }

  const { cause, advice } = failure;
  const differences = [...failure.figures, ...failure.differences].join('; ');
  const hints = [cause?.hint, ...advice, `the command was: ${scenario.run}`];
  return {
    source: cause?.file ?? manifest,
    name: manifest,
    diagnostic: {
      code: 'scenario.differs',
      at: cause?.at ?? { line: 1, column: 1 },
      message: cause ? `${cause.message} (${manifest}: ${differences})` : differences,
      hint: hints.filter((hint) => hint !== undefined).join('; '),
    },
  };
}

/** All warnings together make one failure, which points to the first of them. */
function strictFindings(warnings: readonly Warning[]): readonly Finding[] {
  const [first] = warnings;
  if (!first) {
    return [];
  }

  const { source, code, at } = first;
  const message = `the replay fails because of ${count(warnings.length, 'warning')}`;
  return [{ source, name: '--strict', diagnostic: { code, at, message, hint: ALLOW_WARNINGS } }];
}

function jsonEntry(replayed: ReplayedScenario, shell: UserShell): object {
  const { planned, result, differences, seconds, redrawn } = replayed;
  const redraws = redrawsOf(planned, result).flatMap((redraw) =>
    redraw.files.map((file) => ({ file, command: redrawCommand(redraw, shell) })),
  );
  return {
    ...listEntry(planned),
    differences: differenceLines(differences),
    cause: failureOf(replayed, shell)?.cause,
    redraws: redraws.length > 0 ? redraws : undefined,
    seconds,
    updated: isUpdated(replayed) ? true : undefined,
    redrawn,
  };
}
