/** What a bundled algorithm is, and the question that it is meant for. */
interface CatalogueEntry {
  /** Its name on the command line. */
  readonly name: string;
  readonly summary: string;
  /** The options of `refute` that give a size. */
  readonly size: string;
  /** The options that select its failure model and problem, each with its value. */
  readonly options: readonly string[];
}

/** A heading, the verdict that the commands under it give, and their algorithms. */
interface CatalogueSection {
  readonly heading: string;
  readonly verdict: 'proven' | 'refuted';
  readonly entries: readonly CatalogueEntry[];
}

const BYZANTINE = '--failures byzantine';
const BROADCAST = [BYZANTINE, '--problem broadcast'];
const OMISSIONS = '--failures general-omission';
const UNIFORM = '--problem uniform-consensus';
const LOSS = '--failures message-loss';

/** Every bundled algorithm, in the order in which `refute --list` prints them. */
export const CATALOGUE: readonly CatalogueSection[] = [
  {
    heading: 'Correct with crashes',
    verdict: 'proven',
    entries: [
      entry('floodset', 'floods all values for f+1 rounds', 4, 2),
      entry('floodmin', 'floods the minimum, for k-set agreement', 4, 2, '--agreement 2'),
      entry('eig', 'exponential information gathering', 4, 1),
      entry('early-floodset', 'decides after a round that reveals no new crash', 4, 2),
      entry('rotating-coordinator', 'one sender per round', 4, 2),
      entry('three-phase-commit', 'non-blocking atomic commit', 3, 1, '--problem commit'),
      entry('commit-bit', 'atomic commit in f+1 rounds', 4, 2, '--problem commit'),
      entry('early-count', 'decides by round e+1 with e crashes', 4, 2, '--deadline 1,2'),
      entry('uniform-early', 'uniform, and decides by round e+2', 5, 3, UNIFORM, '--deadline 2,3'),
    ],
  },
  {
    heading: 'Correct with omissions or lost messages',
    verdict: 'proven',
    entries: [
      entry('relay-once', 'relays a 0 exactly once', 4, 2, OMISSIONS),
      entry('trusted-flooding', 'uniform consensus for n > 2f', 3, 1, OMISSIONS, UNIFORM),
      entry('follow-p0', "floods p0's input, for f ≤ n−2", 4, 2, LOSS),
    ],
  },
  {
    heading: 'Incorrect with crashes',
    verdict: 'refuted',
    entries: [
      entry('own-value', 'decides its own input', 3, 1),
      entry('majority', 'decides after one round of votes', 3, 1),
      entry('stale-floodset', "ignores the last round's messages", 3, 1),
      entry('forgetful-floodset', 'forgets the values of earlier rounds', 3, 1),
      entry('own-tie-break', 'breaks a tie with its own input', 4, 1),
      entry('hasty-floodset', 'decides after a round without a new value', 3, 1),
      entry('silent-decider', 'stops sending once it has decided', 4, 2),
      entry('absent-is-zero', 'counts a missing vote as 0', 3, 1),
      entry('waits-for-all', 'waits for every input', 3, 1),
      entry('two-phase-commit', 'blocks if the coordinator crashes', 3, 1, '--problem commit'),
    ],
  },
  {
    heading: 'Two generals, who cannot always agree',
    verdict: 'refuted',
    entries: [
      entry('handshake', 'acknowledges every message', 2, 1, LOSS, '--problem commit'),
      entry(
        'random-threshold',
        'fails for as few coins as possible',
        2,
        1,
        LOSS,
        '--validity weak',
      ),
    ],
  },
  {
    heading: 'Correct with Byzantine failures',
    verdict: 'proven',
    entries: [
      entry('phase-king', 'consensus for n > 4f', 5, 1, BYZANTINE),
      entry('phase-king-3', 'consensus for n > 3f, with three rounds per phase', 4, 1, BYZANTINE),
      entry('eig-majority', 'consensus for n > 3f, in f+1 rounds', 4, 1, BYZANTINE),
      entry('eig-committee', 'eig-majority in which only 3f+1 processes send', 5, 1, BYZANTINE),
      entry('oral-messages', 'broadcast for n > 3f', 4, 1, ...BROADCAST),
      entry('dolev-strong', 'broadcast with signatures', 3, 1, ...BROADCAST, '--signatures'),
    ],
  },
  {
    heading: 'Incorrect with Byzantine failures',
    verdict: 'refuted',
    entries: [
      entry('short-phase-king', 'has one phase too few', 5, 1, BYZANTINE),
      entry('stubborn-phase-king', 'keeps any majority', 5, 1, BYZANTINE),
      entry(
        'lenient-dolev-strong',
        'accepts too few signatures in a late round',
        3,
        1,
        ...BROADCAST,
        '--signatures',
      ),
    ],
  },
];

function entry(
  name: string,
  summary: string,
  n: number,
  f: number,
  ...options: readonly string[]
): CatalogueEntry {
  return { name, summary, size: `-n ${n} -f ${f}`, options };
}
