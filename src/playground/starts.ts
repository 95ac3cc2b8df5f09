/** What the tabs begin with: a bundled scenario, and what one can try with it. */
export const STARTS: readonly {
  readonly tab: string;
  readonly example: string;
  readonly hint: string;
}[] = [
  {
    tab: 'Chain',
    example: 'slides-n3-by-hand',
    hint:
      'This proves that one round is not enough if a process may crash. Point at a word to read ' +
      'what it means. Your turn: delete a line, and see which link breaks.',
  },
  {
    tab: 'Algorithm',
    example: 'refute-my-module',
    hint:
      'An algorithm that decides too early. Make it better: if n is at least f+2, each one that ' +
      'takes at most f rounds fails in some execution.',
  },
  {
    tab: 'Proof',
    example: 'proof-by-hand-shorter',
    hint: 'A few lemmas stand for a chain of any length. Take a step away, or choose another n.',
  },
  {
    tab: 'Checkpoints',
    example: 'recover-domino',
    hint:
      'a! sends a message, a? receives it, [] is a checkpoint, x a crash. Move a checkpoint ' +
      'until the dominoes stop.',
  },
  {
    tab: 'Multi-Paxos',
    example: 'replicate-slides',
    hint: 'What servers have accepted, and a new leader. Change a ballot or a slot, and watch.',
  },
];

/** The last tab: lines that need no file. */
export const QUESTIONS: readonly { readonly title: string; readonly line: string }[] = [
  { title: 'The chain for any n and f', line: 'generate -n 4 -f 2' },
  { title: 'The proof for 100 processes', line: 'generate -n 100 -f 98 --format proof' },
  { title: 'One link, drawn', line: 'draw -n 4 -f 2 --link 20' },
  { title: 'Who sees the same in two executions?', line: "similar 0000 '0000 p0@1-p3' -f 1" },
  { title: 'What does each process see?', line: "view '0100 p0@1-p3 p1@2' -f 2" },
  { title: 'Where does FloodSet fail in f rounds?', line: 'refute floodset -n 4 -f 2 -r 2' },
  { title: 'Are all executions connected?', line: 'graph -n 4 -f 2' },
];

/** The bundled scenarios in the list of examples. */
export const CHOSEN: readonly { readonly title: string; readonly example: string }[] = [
  { title: 'A value changes too early', example: 'input-flipped-too-early' },
  { title: 'A second round lets the news out', example: 'difference-deep-in-a-view' },
  { title: 'Two generals cannot agree', example: 'generals-by-hand' },
  { title: 'One liar among three', example: 'liars-by-hand' },
  { title: 'The proof for 100 processes', example: 'proof-n100' },
  { title: 'FloodSet stops a round too early', example: 'refute-floodset-a-round-short' },
  { title: 'What the crash of a bank undoes', example: 'recover-imported-log' },
  { title: 'A Paxos server forgets its promise', example: 'trace-forgotten-promise' },
];
