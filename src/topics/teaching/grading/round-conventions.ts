import { bytesOf } from '../../../support/input/bytes.js';
import { count } from '../../../support/text/count.js';
import type { Attempt } from '../submissions/attempt.js';
import type { ChainTask } from './assignment.js';
import type { OtherConvention } from './convention.js';
import { hasFault, type Marking } from './grade.js';

/** The number in `p0@1`, `p0!1` or `p0?1`, also with the braces of LaTeX. */
const ROUND = /(?<=[\w}][@!?]\{?)\d+/g;

const HEADER_FAULTS = /\bf\s*=\s*\d+/i;
const HEADER_ROUNDS = /\b(?:rounds|r)\s*=\s*\d+/i;

/** Two slips with rounds make every link of a right proof wrong, so a person should judge them. */
export function roundConventions(
  attempt: Attempt,
  { requirements: { model } }: ChainTask,
  mark: (corrected: Attempt) => Promise<Marking>,
): readonly OtherConvention[] {
  const markText = (text: string): Promise<Marking> =>
    mark({ ...attempt, text, bytes: bytesOf(text) });
  const { text } = attempt;
  const fromZero: OtherConvention = {
    mark: async () =>
      text.match(ROUND)?.includes('0')
        ? markText(text.replace(ROUND, (round) => `${Number(round) + 1}`))
        : undefined,
    doubt: 'the chain does better if its rounds count from 0, but they must count from 1',
  };
  const rounds = model?.rounds;
  if (rounds === undefined) return [fromZero];
  const header: OtherConvention = {
    mark: async (soFar) =>
      hasFault(soFar, 'claim.model') ? markText(withRounds(text, rounds)) : undefined,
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
