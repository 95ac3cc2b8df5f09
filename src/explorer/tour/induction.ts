import { textbookNameOf } from '../../model/notation/textbook-name.js';
import type { ProofLevel } from '../../proof/levels/level.js';
import { processesNeeded } from '../../proof/levels/move-words.js';
import { type Names, processName } from '../../support/text/names.js';
import { listedRow, type RowSign } from '../rows/proof-row.js';
import type { TourStop } from './stop.js';

/**
 * The textbook's lemma. It usually assumes that no process crashes in round k or later. The
 * diagrams draw a process that is silent from round k as crashing in that round, so this wording
 * speaks of messages instead.
 */
const LEMMA =
  'If fewer than k processes crash, and none of them sends anything in round k or later, we can ' +
  'silence one more from round k without changing the decision.';

const WITH_SPARE_CRASHES =
  'In f rounds, f−k+1 spare crashes can silence a process from round k without changing the ' +
  'decision.';

const PROOF =
  'Use induction on k, backwards. The last round takes one crash (step 1). An earlier round ' +
  'takes one for the sender, and borrows the rest to silence each receiver from the next round ' +
  '(step 2). So round 1 takes f, which are nested as below.';

/** States the moves as an induction, and shows how the chain nests one crash for each round. */
export function inductionStop(turn: ProofLevel, names: Names): TourStop {
  const nested = turn.deepest.path.flatMap((level) => {
    const { action } = level;
    return action.kind === 'silence' ? [{ ...action, level }] : [];
  });
  const signs = nested.map(({ process, level }, i): RowSign => {
    const [p, sender] = [process, nested[i - 1]?.process ?? 0].map((it) => processName(names, it));
    const purpose = i === 0 ? '' : `to lose ${sender}→${p}, `;
    return { isLink: false, words: `${purpose}start to silence ${p}`, opens: level };
  });
  // In each, the process has crashed in its round, and the next one is about to be silenced.
  const inner = nested.map(({ level: { deeper } }) => (deeper.isLink ? deeper.last : deeper.first));
  const executions = [turn.first, ...inner].map((execution) => ({
    execution,
    name: textbookNameOf(execution),
  }));
  // If only one process may crash in each round, a spare crash is not always usable.
  const lemma = turn.chain.model.failures === 'one-per-round' ? LEMMA : WITH_SPARE_CRASHES;
  return {
    kind: 'move',
    level: turn.part(0),
    name: 'induction',
    title: 'The same for any number f of crashes',
    text: [
      ['Lemma', lemma],
      ['Proof', PROOF],
    ],
    result:
      'So f crashes defeat every f-round algorithm, and consensus needs f+1 rounds. ' +
      processesNeeded(),
    row: listedRow({ executions, signs }),
  };
}
