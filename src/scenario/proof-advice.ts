import { basename, join } from 'node:path';
import { list } from '../support/text/list.js';
import { shellOf, shellWord } from '../support/text/shell.js';
import { exitOfVerdict } from './expectation.js';
import type { FoundScenario } from './found.js';
import type { CommandReport } from './pipeline.js';
import { commentsExpecting } from './proof-scenario.js';
import type { ScenarioOutcome } from './replay.js';
import type { Scenario } from './scenario.js';
import { RENAME_HINT } from './unchecked.js';

const PART_HINT = 'if this is only a part of a proof, add the line: # options: --claim similar';

/** An expected error would keep the proof from ever being checked. */
const MODEL_HINT =
  'to check a proof that has no model line, start it with "# options: -n N -f F" and its sizes';

/** Says how a proof that has failed could expect its result, or stay out of the replay. */
export function adviceForProof(found: FoundScenario, outcome: ScenarioOutcome): readonly string[] {
  const { implied = 'add a comment' } = found.scenario;
  const ways =
    implied === 'add a comment'
      ? commentAdvice(found.scenario, outcome)
      : recordingAdvice(found, outcome);
  return [...ways, ...(found.exclusionAdvice ? [found.exclusionAdvice()] : [])];
}

function commentAdvice(scenario: Scenario, outcome: ScenarioOutcome): readonly string[] {
  const { result, differences } = outcome;
  const { expect, expectedOnLine, implied } = scenario;
  if (failsForItsModel(scenario, outcome)) {
    return [MODEL_HINT];
  }

  const report = result?.reports[0];
  if (!report || !differences.some(({ kind }) => kind === 'fact')) {
    return [];
  }

  const edit = implied ? 'start the file with' : `replace line ${expectedOnLine} with`;
  // The options that a sketch implies accept any valid chain, so this verdict says too little.
  if (expect.result?.['verdict'] === 'sketch' && report.facts?.['verdict'] === 'accepted') {
    const choice = '"# expect: accepted", or for a draft with "# expect: unfinished"';
    return [`if this is intended, ${edit} ${choice}`];
  }

  const comments = commentsExpecting(report, scenario).map((comment) => `"${comment}"`);
  if (comments.length === 0) {
    return [];
  }

  const replacement = `if this is intended, ${edit} ${list(comments)}`;
  return expect.exit === 0 && hasOtherEnd(report) ? [PART_HINT, replacement] : [replacement];
}

function failsForItsModel({ lacksModel }: Scenario, { result }: ScenarioOutcome): boolean {
  return lacksModel === true && result?.exit === exitOfVerdict('invalid');
}

function hasOtherEnd({ cause }: CommandReport): boolean {
  const code = cause?.diagnostic.code;
  return code === 'claim.start' || code === 'claim.end';
}

/** Gives the command that records the result of a proof whose format has no `# expect`. */
function recordingAdvice(
  { manifest, scenario }: FoundScenario,
  outcome: ScenarioOutcome,
): readonly string[] {
  const shell = shellOf(process.env);
  const folder = shellWord(join('checks', basename(manifest).replaceAll('.', '-')), shell);
  const file = shellWord(manifest.startsWith('-') ? `./${manifest}` : manifest, shell);
  const command = `sameview new scenario ${folder} -- check ${file}`;

  const advice = failsForItsModel(scenario, outcome)
    ? `to check a proof that has no model line, record it with its sizes: ${command} -n N -f F`
    : `if this is intended, record it with: ${command}`;
  return scenario.implied === 'record or rename' ? [advice, RENAME_HINT] : [advice];
}
