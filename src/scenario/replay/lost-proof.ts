import { isDeepStrictEqual } from 'node:util';
import type { Facts } from '../../report/answer.js';
import { type Diagnostic, diagnosticOf } from '../../support/input/diagnostic.js';
import { type ExpectedResult, expectedExit, fieldsOf, verdictsIn } from '../format/expectation.js';

/** The commands that give a verdict or a mark to each proof that they are about. */
export const JUDGING_COMMANDS: ReadonlySet<string> = new Set(['check', 'verify', 'grade']);

/**
 * Returns a warning if an update requires less of a proof than the scenario did before.
 * @param command the name of the scenario's last command
 */
export function lostProofWarning(
  command: string,
  before: ExpectedResult,
  after: ExpectedResult,
): Diagnostic | undefined {
  const isJudging = JUDGING_COMMANDS.has(command);
  const turnsIntoFailure = isJudging && expectedExit(before) === 0 && expectedExit(after) !== 0;
  if (
    turnsIntoFailure ||
    losesClaim(before, after) ||
    losesFact('status', 'proof', before, after)
  ) {
    return LOST_PROOF;
  }
  if (losesFact('verdict', 'proven', before, after)) {
    return LOST_ALGORITHM;
  }
  return isJudging && losesRounds(before, after) ? LOST_ROUNDS : undefined;
}

const LOST_PROOF = diagnosticOf(
  'scenario.lost-proof',
  undefined,
  'with this update, the scenario no longer requires a proof of the bound',
  'unless that is intended, fix the proof and update the scenario again',
);

const LOST_ALGORITHM: Diagnostic = {
  ...LOST_PROOF,
  message: 'with this update, the scenario no longer requires that the algorithm is proven',
  hint: 'unless that is intended, fix the algorithm and update the scenario again',
};

const LOST_ROUNDS: Diagnostic = {
  ...LOST_PROOF,
  message: 'with this update, the scenario requires a proof for fewer rounds',
};

/** Whether a file or size that was expected to prove its claim no longer does. */
function losesClaim(before: ExpectedResult, after: ExpectedResult): boolean {
  const updated = verdictsIn(after.result);
  return [before.result, before.json]
    .map(verdictsIn)
    .some((verdicts) =>
      verdicts.some((facts, index) => provesClaim(facts) && !keepsProof(facts, updated[index])),
    );
}

/** `draw` and `expand` give their proof's verdict as a `status`, and `refute` has a `verdict`. */
function losesFact(
  name: string,
  value: string,
  before: ExpectedResult,
  after: ExpectedResult,
): boolean {
  return before.result?.[name] === value && after.result?.[name] !== value;
}

/** A proof that is unfinished for the very model that was recorded has never proven more. */
function keepsProof(before: Facts, after: Facts = {}): boolean {
  const hasSameModel = isDeepStrictEqual(before['model'], after['model']);
  return provesClaim(after) && (after['verdict'] !== 'unfinished' || hasSameModel);
}

function provesClaim({ claim, verdict }: Facts = {}): boolean {
  return claim !== undefined && claim !== 'similar' && verdict !== 'sketch';
}

function losesRounds(before: ExpectedResult, after: ExpectedResult): boolean {
  const updated = expectedRounds(after);
  return expectedRounds(before).some((rounds, index) => {
    const updatedRounds = updated[index];
    return (
      typeof rounds === 'number' && typeof updatedRounds === 'number' && updatedRounds < rounds
    );
  });
}

/** The number of rounds that is expected for each verdict, in the facts or else in the JSON. */
function expectedRounds({ result, json }: ExpectedResult): readonly unknown[] {
  const roundsIn = (facts: unknown): readonly unknown[] =>
    verdictsIn(facts).map(({ model }) => fieldsOf(model)['rounds']);
  const recorded = roundsIn(result);
  return recorded.some((rounds) => rounds !== undefined) ? recorded : roundsIn(json);
}
