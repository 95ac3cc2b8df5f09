import { list } from '../../support/text/list.js';
import type { UserShell } from '../../support/text/shell.js';
import { asOperand } from '../command-line.js';
import { exitOfVerdict } from '../format/expectation.js';
import type { ProofCheck } from '../format/scenario.js';
import type { ProofMarking } from '../plan/marking.js';
import { RENAME_HINT } from '../plan/notices.js';
import type { CommandReport } from '../replay/pipeline.js';
import type { ReplayedScenario } from '../replay/replay.js';
import { typedCommand } from './redraw-command.js';

/** Says how a proof that has failed could expect its result. `--update` never rewrites a proof. */
export function adviceForProof(
  replayed: ReplayedScenario,
  proof: ProofCheck,
  shell: UserShell,
): readonly string[] {
  const { marking, manifest } = replayed.planned;
  // Expecting this error would keep the proof from ever being checked.
  const failsForItsModel = proof.lacksModel && replayed.result?.exit === exitOfVerdict('invalid');

  if (marking?.kind === 'recording') {
    return recordingAdvice(manifest, marking, { failsForItsModel, shell });
  }
  return failsForItsModel ? [MODEL_HINT] : commentAdvice(replayed, proof);
}

const MODEL_HINT =
  'to check a proof that has no model line, start it with "# options: -n N -f F" and its sizes';

const PART_HINT = 'if this is only a part of a proof, add the line: # options: --claim similar';

const PROSE_HINT = 'if a comment that starts with "options:" or "output:" is prose, reword it';

function commentAdvice(replayed: ReplayedScenario, proof: ProofCheck): readonly string[] {
  const { planned, result, differences } = replayed;
  const { expect } = planned.scenario;
  const { expectedOnLine } = proof;
  const [report = {}] = result?.reports ?? [];

  const hasOtherVerdict = differences.some(({ kind }) => kind === 'fact');
  if (!hasOtherVerdict || report.facts?.['verdict'] === undefined) {
    const failsForComment =
      report.failure?.code === 'usage' || differences.some(({ kind }) => kind === 'output');
    return failsForComment && expectedOnLine === undefined ? [PROSE_HINT] : [];
  }

  const edit = expectedOnLine ? `replace line ${expectedOnLine} with` : 'start the file with';
  // The options that a sketch implies accept any valid chain, so this verdict says too little.
  if (expect.result?.['verdict'] === 'sketch' && report.facts['verdict'] === 'accepted') {
    const choice = '"# expect: accepted", or for a draft with "# expect: unfinished"';
    return [`if this is intended, ${edit} ${choice}`];
  }

  const comments = commentsExpecting(report, proof).map((comment) => `"${comment}"`);
  const replacement = `if this is intended, ${edit} ${list(comments)}`;
  return expect.exit === 0 && hasOtherEnd(report) ? [PART_HINT, replacement] : [replacement];
}

/** Returns the comments with which a proof would expect the result that `check` has reported. */
function commentsExpecting(
  { facts = {}, otherFacts = {} }: CommandReport,
  { hasClaim }: ProofCheck,
): readonly string[] {
  const { verdict, claim } = facts;
  const { errorCode } = otherFacts;
  // This code adds nothing to the verdict.
  const namesCode = errorCode !== undefined && errorCode !== 'claim.unproven';
  const expectation = namesCode ? `# expect: ${verdict} ${errorCode}` : `# expect: ${verdict}`;

  const isPartOfProof = verdict === 'accepted' && claim === 'similar';
  return isPartOfProof && !hasClaim ? [expectation, '# options: --claim similar'] : [expectation];
}

function hasOtherEnd({ cause }: CommandReport): boolean {
  const code = cause?.diagnostic.code;
  return code === 'claim.start' || code === 'claim.end';
}

/** Gives the command that records the result of a proof that cannot have an `# expect` line. */
function recordingAdvice(
  file: string,
  { folder, mayBeDocument }: Extract<ProofMarking, { kind: 'recording' }>,
  { failsForItsModel, shell }: { readonly failsForItsModel: boolean; readonly shell: UserShell },
): readonly string[] {
  const words = ['new', 'scenario', asOperand(folder), '--', 'check', asOperand(file)];
  const command = typedCommand(words, shell);
  const advice = failsForItsModel
    ? `to check a proof that has no model line, record it with its sizes: ${command} -n N -f F`
    : `if this is intended, record it with: ${command}`;
  return mayBeDocument ? [advice, RENAME_HINT] : [advice];
}
