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

/** Two slips with rounds make every link of a right proof wrong, so a person should judge them. */
export function roundConventions(
  attempt: Attempt,
  { requirements: { model } }: ChainPart,
  mark: (corrected: Attempt) => Promise<Marking>,
): readonly OtherConvention[] {
  const rounds = model?.rounds;
  const markCorrected = async (given: string, soFar: Marking): Promise<Marking> => {
    const text = rounds === undefined ? given : withRounds(given, rounds);
    const marking = await mark({ ...attempt, text, bytes: bytesOf(text) });
    // Whatever leaves the corrected answer open, it may still earn all points.
    const opens = marking.status === 'open' && soFar.status === 'wrong';
    return opens ? { status: 'open', faults: () => [] } : marking;
  };
  const { text } = attempt;
  const fromZero: OtherConvention = {
    mark: async (soFar) =>
      text.match(ROUND)?.includes('0')
        ? markCorrected(
            text.replace(ROUND, (round) => `${Number(round) + 1}`),
            soFar,
          )
        : undefined,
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

function withRounds(text: string, rounds: number): string {
  return text.replace(/^[^#%\n]*\b(?:n|rounds)\s*=\s*\d.*/gim, (line) =>
    HEADER_ROUNDS.test(line)
      ? line.replace(HEADER_ROUNDS, `rounds=${rounds}`)
      : line.replace(HEADER_FAULTS, `$& rounds=${rounds}`),
  );
}
