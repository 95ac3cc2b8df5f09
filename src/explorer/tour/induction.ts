import type { ProofLevel } from '../../lower-bound/levels/level.js';
import { type Names, processName } from '../../text/names.js';
import { listedRow, type RowSign } from '../rows/proof-row.js';
import { LEMMA } from '../views/level-reasons.js';
import type { TourStop } from './stop.js';

/** States the moves as an induction, and shows how the chain nests one crash for each round. */
export function inductionStop(turn: ProofLevel, names: Names): TourStop {
  const nested = turn.deepest.path.flatMap((level) => {
    const { action } = level;
    return action.kind === 'silence' ? [{ ...action, level }] : [];
  });
  const signs = nested.map(
    ({ process, round, level }): RowSign => ({
      isLink: false,
      words: `${processName(names, process)} crashes in round ${round}`,
      opens: level,
    }),
  );
  // In each, the process has crashed in its round, and the next one is about to be silenced.
  const inner = nested.map(({ level: { deeper } }) => (deeper.isLink ? deeper.last : deeper.first));
  const executions = [turn.first, ...inner].map((it) => ({ execution: it, name: undefined }));
  const proof =
    'Use induction on k, backwards from the last round. Move 2 is the base case. Moves 3 and 4 ' +
    'go back one round, and borrow one more crash. Below, the chain reaches one crash in each ' +
    'round.';
  return {
    kind: 'move',
    level: turn.part(0),
    name: 'induction',
    title: 'The same for any number f of crashes',
    text: [
      ['Lemma', LEMMA],
      ['Proof', proof],
    ],
    result:
      'So f crashes defeat every f-round algorithm, and consensus needs f+1 rounds. We need ' +
      'n ≥ f+2 processes, to leave a receiver and a witness.',
    row: listedRow({ executions, signs }),
  };
}
