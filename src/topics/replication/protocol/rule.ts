/**
 * The protocol rules that servers can deliberately break, and what they do instead. The resulting
 * violation shows why each rule exists.
 */
export const BREAKABLE_RULES = {
  'skip-phase-1': 'a new leader proposes immediately, without running phase 1',
  'own-value': 'a leader proposes its own value and ignores the reported values',
  'lowest-ballot':
    'a leader proposes the reported value with the lowest ballot instead of the highest',
  'forget-promise': 'an acceptor forgets its promise when it crashes',
  'accept-any-ballot': 'an acceptor accepts without comparing the ballot with its promise',
  'small-quorums': 'a quorum is half of the servers, rounded down, so two quorums may be disjoint',
  'half-is-majority': 'exactly half of the servers count as a majority',
  'stale-promises': 'a leader also counts promises for its earlier ballots',
  'promise-not-raised': 'an acceptor that accepts a higher ballot does not promise it',
  'vote-without-ballot':
    'an acceptor stores the accepted value without its ballot, so reports cannot be ranked',
  'notice-without-ballot':
    'a server told that a slot is chosen learns the value it accepted there, regardless of ballot',
  'unanswered-is-empty': 'a leader treats slots as empty before a quorum has answered',
  'gap-without-phase-1':
    'a new leader fills a gap in its log without running phase 1 for that slot',
  'execute-past-gap':
    'a server executes a command as soon as it is chosen, even if earlier slots are still open',
  'reuse-ballot': 'every leader numbers its ballots 1, 2, 3 …, so two leaders use the same ones',
} as const;

export type BreakableRule = keyof typeof BREAKABLE_RULES;
