import { commandsOf } from '../../scenario/command-line.js';
import { BOUNDS } from './bounds-table.js';
import type { FileType } from './files/file-type.js';
import { type Example, mainFile, type Session, typeIn } from './session.js';

/** A tab of the playground. Each has its own documents. */
export interface Tab {
  /** The tab's URL fragment, and its key in the browser's storage. */
  readonly id: string;
  readonly title: string;
  /** What the tab is for. */
  readonly about: string;
  /** Examples to start with, each with a task. The first that the page contains is used. */
  readonly starts?: readonly { readonly example: string; readonly hint: string }[];
  /** Command lines that need no file. A tab without examples starts with the first. */
  readonly questions?: readonly { readonly title: string; readonly line: string }[];
  /** Matches the commands that belong in the tab. */
  readonly commands?: RegExp;
  /** The types of the files that belong in the tab. The last tab takes all others. */
  readonly types?: readonly FileType[];
}

/** An example is a bundled scenario, or a file whose first line is the command that tests it. */
export const TABS: readonly Tab[] = [
  {
    id: 'chain',
    title: 'Chain',
    about:
      'Tap the diagram, or write one execution per line, each after the process that cannot ' +
      'distinguish it from the previous one. Hover over a word to see what it means.',
    starts: [
      {
        example: 'slides-n3-by-hand',
        hint:
          'This chain proves that one round is not enough to tolerate a crash. Each line is an ' +
          'execution: hover over a word, or tap it, to see what it means. Delete any line that ' +
          'ends in -p1 or -p2, and see which link breaks. To build your own, choose Start empty.',
      },
    ],
    commands: /^(check|verify)$/,
    types: ['chain', 'windows', 'simplices'],
  },
  {
    id: 'algorithm',
    title: 'Algorithm',
    about:
      'Write what one process does. sameview searches all inputs and failures, and either proves ' +
      'your algorithm for this n and f, or shows an execution that breaks it.',
    starts: [
      {
        example: 'examples/first-steps/my_algorithm.py',
        hint:
          'Write one process, and sameview tests it against all failures. This example decides ' +
          'too early. Fix it by replacing “least == self.value” with ' +
          '“len(inbox) == self.heard”, or pick an empty class from Examples.',
      },
      {
        example: 'refute-my-module',
        hint:
          'The example violates agreement. To fix it, keep the smallest vote instead of the ' +
          'majority, and add a round: with n ≥ f+2, every algorithm needs f+1 rounds. To test ' +
          'Python, use the playground on the documentation site.',
      },
    ],
    commands: /^(refute|run|valence)$/,
    types: ['algorithm'],
  },
  {
    id: 'bounds',
    title: 'Bounds',
    about:
      'How many rounds does a problem need, with n ≥ f+2 processes? Choose a cell to get a chain ' +
      'that rules out fewer, and an algorithm that needs no more. Then change n and f. In the ' +
      'second row, f processes may crash, but only e do.',
    questions: BOUNDS.flatMap(({ cells }) => cells.filter((it) => it !== undefined)),
    commands: /^solve$/,
  },
  {
    id: 'proof',
    title: 'Proof',
    about:
      'Lemmas describe a chain of any length. The proof is checked for the n and f you choose.',
    starts: [
      {
        example: 'proof-by-hand-shorter',
        hint:
          'One lemma describes a chain of any length. Delete any line that starts with “remove” ' +
          'or “restore” to see why it is needed, or raise -n to 100.',
      },
    ],
    commands: /^(check|verify|expand)$/,
    types: ['proof'],
  },
  {
    id: 'checkpoints',
    title: 'Checkpoints',
    about: 'a! sends a message, a? receives it, [] is a checkpoint and x is a crash.',
    starts: [
      {
        example: 'recover-domino',
        hint:
          'a! sends a message, a? receives it, [] is a checkpoint and x is a crash. Move any ' +
          'checkpoint one event to the right to stop the domino effect.',
      },
    ],
    commands: /^recover$/,
    types: ['run', 'log', 'spans'],
  },
  {
    id: 'paxos',
    title: 'Multi-Paxos',
    about: 'Describe the servers and what happens to them, and see what Multi-Paxos does.',
    starts: [
      {
        example: 'replicate-slides',
        hint:
          'A new leader takes over from these chosen and accepted values. Delete the line for ' +
          'any slot from 1 to 10, and see the leader fill the gap with a no-op.',
      },
    ],
    commands: /^replicate$/,
    types: ['replication', 'replication-trace'],
  },
  {
    id: 'commands',
    title: 'Any n and f',
    about: 'These commands need no file. Pick one, and change its numbers.',
    questions: [
      { title: 'The chain for any n and f', line: 'generate -n 4 -f 2' },
      { title: 'The proof for 100 processes', line: 'generate -n 100 -f 98 --format proof' },
      { title: 'The proof for any n, as a figure', line: 'draw -n any' },
      { title: 'The induction for any f, as a figure', line: 'draw -f any' },
      { title: 'A diagram of one link', line: 'draw -n 4 -f 2 --link 20' },
      { title: 'Are two executions similar?', line: "similar 0000 '0000 p0@1-p3' -f 1" },
      { title: 'What does each process see?', line: "view '0100 p0@1-p3 p1@2' -f 2" },
      { title: 'Where does FloodSet fail in f rounds?', line: 'refute floodset -n 4 -f 2 -r 2' },
      { title: 'Are all executions connected?', line: 'graph -n 4 -f 2' },
    ],
  },
];

/** The list of examples. */
export const EXAMPLES: readonly { readonly title: string; readonly example: string }[] = [
  { title: 'An empty class in Python', example: 'examples/first-steps/my_consensus.py' },
  { title: 'FloodSet in Python', example: 'examples/floodset/floodset.py' },
  { title: 'FloodSet in TypeScript', example: 'examples/floodset/floodset.ts' },
  { title: 'Signed broadcast in Python', example: 'examples/signed-broadcast/broadcast.py' },
  { title: 'An input changes too early', example: 'input-flipped-too-early' },
  { title: 'A second round spreads the news', example: 'difference-deep-in-a-view' },
  { title: 'Two generals cannot agree', example: 'generals-by-hand' },
  { title: 'One Byzantine process out of three', example: 'liars-by-hand' },
  { title: 'The proof for 100 processes', example: 'proof-n100' },
  { title: 'Verify a chain that has too few rounds', example: 'too-few-rounds' },
  { title: 'FloodSet stops a round too early', example: 'refute-floodset-a-round-short' },
  { title: 'Two rounds of voting, in TypeScript', example: 'refute-my-module' },
  { title: 'Rolling back after a bank crashes', example: 'recover-imported-log' },
  { title: 'A Paxos server forgets its promise', example: 'trace-forgotten-promise' },
];

/** The tab for an example or a shared link. */
export function tabFor(session: Session): Tab {
  const command = commandsOf(session.line).at(-1)?.[0] ?? '';
  const file = mainFile(session);
  const fitting = TABS.filter(
    ({ commands, types }) => commands?.test(command) && (file === undefined) === !types,
  );
  const type = file === undefined ? undefined : typeIn(session, file);
  const own = type && tabForType(type);
  return fitting.find((tab) => tab === own) ?? fitting[0] ?? TABS.at(-1)!;
}

export function tabForType(type: FileType): Tab {
  return TABS.find(({ types }) => types?.includes(type)) ?? TABS.at(-1)!;
}

/** The example's task, as long as the user has kept most of the example's lines. */
export function hintFor(tab: Tab, start: Example, session: Session): string {
  const linesOf = ({ files }: Session): readonly string[] =>
    Object.values(files).flatMap((it) => (typeof it === 'string' && it.match(/\S.*/g)) || []);
  const current = new Set(linesOf(session));
  const original = linesOf(start);
  const isKept = original.filter((line) => current.has(line)).length > 0.75 * original.length;
  const hint = tab.starts?.find(({ example }) => example === start.name)?.hint;
  return (isKept && hint) || tab.about;
}
