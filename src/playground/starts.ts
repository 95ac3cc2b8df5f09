/** A tab's initial content: an example, and a task whose outcome is certain. */
export interface TabStart {
  readonly tab: string;
  readonly example: string;
  readonly hint: string;
}

/** Each of these examples is a bundled scenario. */
export const STARTS: readonly TabStart[] = [
  {
    tab: 'Chain',
    example: 'slides-n3-by-hand',
    hint:
      'This chain proves that one round is not enough to tolerate a crash. Hover over a word to ' +
      'see what it means. Delete any line that ends in -p1 or -p2, and see which link breaks.',
  },
  {
    tab: 'Algorithm',
    example: 'refute-my-module',
    hint:
      'This algorithm violates agreement. To fix it, keep the smallest vote instead of the ' +
      'majority, and add a round: with n ≥ f+2, every algorithm needs f+1 rounds. To test ' +
      'Python, use the playground on the documentation site.',
  },
  {
    tab: 'Proof',
    example: 'proof-by-hand-shorter',
    hint:
      'One lemma describes a chain of any length. Delete any line that starts with “remove” or ' +
      '“restore” to see why it is needed, or raise -n to 100.',
  },
  {
    tab: 'Checkpoints',
    example: 'recover-domino',
    hint:
      'a! sends a message, a? receives it, [] is a checkpoint and x is a crash. Move any ' +
      'checkpoint one event to the right to stop the domino effect.',
  },
  {
    tab: 'Multi-Paxos',
    example: 'replicate-slides',
    hint:
      'A new leader takes over from these chosen and accepted values. Delete the line for any ' +
      'slot from 1 to 10, and see the leader fill the gap with a no-op.',
  },
];

/** The last tab's command lines, which need no files. */
export const QUESTIONS: readonly { readonly title: string; readonly line: string }[] = [
  { title: 'The chain for any n and f', line: 'generate -n 4 -f 2' },
  { title: 'The proof for 100 processes', line: 'generate -n 100 -f 98 --format proof' },
  { title: 'A diagram of one link', line: 'draw -n 4 -f 2 --link 20' },
  { title: 'Are two executions similar?', line: "similar 0000 '0000 p0@1-p3' -f 1" },
  { title: 'What does each process see?', line: "view '0100 p0@1-p3 p1@2' -f 2" },
  { title: 'Where does FloodSet fail in f rounds?', line: 'refute floodset -n 4 -f 2 -r 2' },
  { title: 'Are all executions connected?', line: 'graph -n 4 -f 2' },
];

/** The bundled scenarios in the list of examples. */
export const CHOSEN: readonly { readonly title: string; readonly example: string }[] = [
  { title: 'An input changes too early', example: 'input-flipped-too-early' },
  { title: 'A second round spreads the news', example: 'difference-deep-in-a-view' },
  { title: 'Two generals cannot agree', example: 'generals-by-hand' },
  { title: 'One Byzantine process out of three', example: 'liars-by-hand' },
  { title: 'The proof for 100 processes', example: 'proof-n100' },
  { title: 'FloodSet stops a round too early', example: 'refute-floodset-a-round-short' },
  { title: 'Two rounds of voting, in TypeScript', example: 'refute-my-module' },
  { title: 'Rolling back after a bank crashes', example: 'recover-imported-log' },
  { title: 'A Paxos server forgets its promise', example: 'trace-forgotten-promise' },
];
