/**
 * What a command can turn out to work on, once it has seen its arguments and its file. Each entry
 * completes the error for an option that does not apply, and may add a hint.
 */
export const SUBJECTS = {
  generated: ['applies only to a file', 'name a file, or remove the option'],
  file: ['cannot be used with a file', 'remove the option, or pass -n and -f instead of the file'],
  /** A chain that is drawn from a file, standard input or the command line. */
  writtenChain: ['applies only to a generated chain', 'remove the option'],
  executions: ['requires a chain'],
  /** A figure of the proof for one crash and any n. */
  anyN: [
    'needs a number of processes',
    'give one, such as -n 4; a figure for any n shows consensus with one crash in one round, ' +
      'or with -f any, the induction for more crashes',
  ],
  /** The figure of the induction. */
  anyF: [
    'cannot be used with -f any, which draws consensus with crashes in f rounds for all n ≥ f+2',
    'remove it, or give numbers such as -n 4 -f 2',
  ],
  shard: [
    'applies to whole chains, not to shards',
    'use "merge --claim" on the results of all shards',
  ],
  proofFile: ['applies only to chains'],
  simplicesFile: ['does not apply to simplices, which specify their own model and claim'],
  runFile: ['does not apply to this file, which specifies its own model'],
  assignment: [
    'requires a worksheet seed',
    'in an assignment file, set the model, "points" and "partial" on each part',
  ],
  proof: [
    'applies only to chains; a proof describes the whole textbook chain',
    'use "sameview expand" to write part of the chain that a proof describes',
  ],
  coq: ['cannot be used here, because the Coq theorem needs the whole chain'],
  simplices: ['applies to chains, but --agreement writes simplices'],
  windows: [
    'does not apply to a Byzantine proof',
    'remove the option; the proof has no chain and covers any number of rounds',
  ],
  /** A Byzantine proof that is written or checked, and not drawn. */
  windowsText: ['does not apply to a Byzantine proof'],
  /** A page without an algorithm. */
  proofPage: ['requires --algorithm'],
  /** A page for anything but a chain. */
  otherPage: ['shows only a chain or a proof with lemmas', 'remove it to get a web page'],
} as const satisfies Record<string, readonly [error: string, hint?: string]>;

export type CommandSubject = keyof typeof SUBJECTS;

type Subjects = readonly CommandSubject[];

export const ALL_BUT_CHAIN_FILES: Subjects = [
  'generated',
  'shard',
  'proofFile',
  'simplicesFile',
  'runFile',
  'windows',
];

/** The files that fix n, f and the number of rounds. */
export const WITH_OWN_SIZE: Subjects = ['simplicesFile', 'runFile', 'assignment'];

/** The traits of an option that says how to read a log or a trace. */
export const ONLY_FOR_FILES: { readonly notFor: Subjects } = { notFor: ['generated', 'windows'] };

/** The documents that cannot be written in parts. */
export const ALWAYS_WHOLE: Subjects = ['proof', 'coq', 'simplices', 'windows'];
