import type { Value } from '../../../../../kernel/model/execution.js';
import type { Algorithm } from '../../algorithm.js';
import { setDisplay } from '../../display.js';
import { named, votesText } from '../texts.js';

/** The inputs received so far. */
type Votes = readonly Value[];

/** Every process votes in one round and decides the majority of the votes, or 0 on a tie. */
export const majority: Algorithm<Votes, Value> = {
  name: 'majority of round 1',
  rounds: () => 1,
  init: (_p, _n, _f, input) => [input],
  send: ([own]) => own,
  receive: (votes, _round, inbox) => [...votes, ...inbox.map(({ message }) => message)],
  decide: (votes) => (2 * votes.filter((vote) => vote === 1).length > votes.length ? 1 : 0),
};

setDisplay(majority, { state: (votes) => named('votes', votesText(votes)) });
