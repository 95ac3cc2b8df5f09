import type { Facts } from '../report/answer.js';
import { commandsOf } from './command-line.js';
import { expectedExit, fieldsOf } from './expectation.js';
import type { Scenario } from './scenario.js';

/**
 * Whether a scenario's expected result depends on the verdict of each proof that one of its
 * commands reads. Only then has the scenario checked those proofs.
 * @param index the command's place in the pipeline, from 0
 * @param hasOneProof whether that command reads a single file
 */
export function dependsOnVerdicts(
  scenario: Pick<Scenario, 'run' | 'expect'>,
  index: number,
  { hasOneProof }: { readonly hasOneProof: boolean },
): boolean {
  const commands = commandsOf(scenario.run);
  const [name] = commands[index] ?? [];

  // Only the last result is compared, and only `expand` passes a proof on to the next command.
  const next = commands[index + 1];
  if (next !== undefined) {
    const isRead = next.includes('-') || next.length === 1;
    return name === 'expand' && isRead && dependsOnVerdicts(scenario, index + 1, { hasOneProof });
  }

  const { result = {}, json, stdout = [] } = scenario.expect;
  const exit = expectedExit(scenario.expect);
  // A usage error has the exit code of an unreadable proof, but has no facts about the proof.
  const statesFacts = Object.keys(result).length > 0 || json !== undefined;
  if (exit > 1 && !statesFacts) return false;

  switch (name) {
    case 'check':
    case 'verify': {
      // If one of several proofs fails, the exit code says nothing about the others.
      const listsVerdicts = ['verdicts' in result, 'files' in result, 'files' in fieldsOf(json)];
      return exit === 0 || hasOneProof || listsVerdicts.includes(true);
    }
    case 'expand':
      return true;
    case 'draw':
    case 'explore':
      // These commands succeed in showing a false link, so only their facts have the verdict.
      return hasDecidedStatus(result) || 'verdict' in result || exit !== 0;
    case 'grade':
      return statesFacts || stdout.length > 0;
    default:
      return false;
  }
}

/** A figure of a long proof's start is `undecided`, whether or not the rest of it is right. */
function hasDecidedStatus({ status }: Facts): boolean {
  return status !== undefined && status !== 'undecided';
}
