/** A question to `solve`. Its title is the known answer for n ≥ f+2, or else an invitation. */
export interface BoundsCell {
  readonly title: string;
  readonly line: string;
}

export const PROBLEMS = [
  { name: 'consensus', title: 'Consensus' },
  { name: 'uniform-consensus', title: 'Uniform consensus' },
  { name: 'broadcast', title: 'Broadcast' },
  { name: 'commit', title: 'Atomic commit' },
] as const;

/** An answer for each problem, as in docs/more/other-models.md. An empty one has no meaning. */
const MODELS = [
  { title: 'Crashes', options: '-n 3 -f 1', answers: ['f+1', 'f+1', 'f+1', 'f+1'] },
  {
    title: 'Only e ≤ f−2 crash',
    options: '-n 4 -f 2 --early',
    answers: ['e+1', 'e+2', 'e+1', 'e+2'],
  },
  {
    title: 'Send omissions',
    options: '-n 3 -f 1 --failures send-omission',
    answers: ['f+1', 'f+1', 'f+1', 'try it'],
  },
  {
    title: 'General omissions',
    options: '-n 3 -f 1 --failures general-omission',
    answers: ['f+1', 'f+1 if n > 2f', 'f+1', 'try it'],
  },
  {
    title: 'Two generals',
    options: '-n 2 -f 1 --failures message-loss',
    answers: ['never', 'never', 'never', 'never'],
  },
  {
    title: 'Byzantine, n\u00a0>\u00a03f',
    options: '-n 4 -f 1 --failures byzantine',
    answers: ['f+1', '', 'f+1', ''],
  },
  {
    title: 'Byzantine, n\u00a0≤\u00a03f',
    options: '-n 3 -f 1 --failures byzantine',
    answers: ['never', '', 'never', ''],
  },
];

/** The textbook's table: a row for each failure model, with a cell for each of `PROBLEMS`. */
export const BOUNDS: readonly {
  readonly title: string;
  readonly cells: readonly (BoundsCell | undefined)[];
}[] = MODELS.map(({ title, options, answers }) => ({
  title,
  cells: PROBLEMS.map(({ name }, i) => {
    const line = `solve ${options}${name === 'consensus' ? '' : ` --problem ${name}`}`;
    return answers[i] ? { title: answers[i], line } : undefined;
  }),
}));
