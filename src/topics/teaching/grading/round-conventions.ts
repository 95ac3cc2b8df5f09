import { bytesOf } from '../../../support/input/bytes.js';
import { count } from '../../../support/text/count.js';
import type { Attempt } from '../submissions/attempt.js';
import type { ChainPart } from './assignment.js';
import type { OtherConvention } from './convention.js';
import { hasFault, type Marking } from './grade.js';

/** The number in `p0@1`, `p0!1` or `p0?1`, also with the braces of LaTeX. */
const ROUND = /(?<=[\w}][@!?]\{?)\d+/g;

const HEADER_FAULTS = /\bf\s*=\s*\d+/i;
const HEADER_ROUNDS = /\b(?:rounds|r)\s*=\s*\d+/i;

/**
 * Returns the conventions that correct a slip with rounds: counting them from 0, or stating another
 * number of them. Either makes every link of a right proof wrong, so a person should judge it.
 */
export function roundConventions(
  attempt: Attempt,
  { requirements: { model } }: ChainPart,
  mark: (corrected: Attempt) => Promise<Marking>,
): readonly OtherConvention[] {
  const rounds = model?.rounds;
  const markCorrected = async (chain: string, soFar: Marking): Promise<Marking> => {
    const text = rounds === undefined ? chain : withRounds(chain, rounds);
    const marking = await mark({ ...attempt, text, bytes: bytesOf(text) });
    // Whatever leaves the corrected answer open, it may still earn all points.
    const becomesOpen = marking.status === 'open' && soFar.status === 'wrong';
    return becomesOpen ? { status: 'open', faults: () => [] } : marking;
  };

  const { text } = attempt;
  const fromZero: OtherConvention = {
    mark: async (soFar) =>
      hasRoundZero(text) ? markCorrected(withRoundsFromOne(text), soFar) : undefined,
    doubt: 'the chain does better if its rounds count from 0, but they must count from 1',
  };
  if (rounds === undefined) return [fromZero];

  const header: OtherConvention = {
    mark: async (soFar) =>
      hasFault(soFar, 'claim.model') ? markCorrected(text, soFar) : undefined,
    doubt: `the chain does better with the required ${count(rounds, 'round')} than with its own`,
  };
  return [fromZero, header];
}

function hasRoundZero(text: string): boolean {
  return text.match(ROUND)?.includes('0') ?? false;
}

function withRoundsFromOne(text: string): string {
  return text.replace(ROUND, (round) => `${Number(round) + 1}`);
}

/** Sets the number of rounds in a chain's header. */
function withRounds(text: string, rounds: number): string {
  return text.replace(/^[^#%\n]*\b(?:n|rounds)\s*=\s*\d.*/gim, (line) =>
    HEADER_ROUNDS.test(line)
      ? line.replace(HEADER_ROUNDS, `rounds=${rounds}`)
      : line.replace(HEADER_FAULTS, `$& rounds=${rounds}`),
  );
}
