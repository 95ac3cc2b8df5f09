import type { LegendWords } from '../../draw/layout/legend.js';
import type { Code } from '../../input/codes.js';
import type { ProcessComparison } from '../../kernel/chain/standing.js';
import type { Model } from '../../kernel/model/model.js';
import { explainStanding, standingWords } from '../../lower-bound/chain/explain-standing.js';
import { count, plural } from '../../text/count.js';
import { list } from '../../text/list.js';

/** All that students read, in one language. */
export type SheetTexts = typeof en;

export const en = {
  language: 'en',
  /** Where it is a comma, spreadsheets expect semicolons between cells. */
  decimalSign: '.',
  and: 'and',
  or: 'or',
  points: (points: number) => count(points, 'point'),
  /** Words of short answers. Sheets print the first one, and `grade` takes all. */
  words: {
    yes: ['yes', 'y', 'true'],
    no: ['no', 'n', 'false'],
    none: ['none', 'nobody', 'nothing', '-'],
    nothing: ['nothing', 'none', '-'],
    'no-op': ['no-op', 'noop', 'nop'],
    crash: ['crash', 'crashes', 'crashed', 'faulty'],
    input: ['input'],
  },
  /** Words that stand before the number of an exercise, in headings and in names of files. */
  exercise: ['answer', 'exercise', 'task', 'question', 'solution'],
  /** Heads of the columns of a roster, in small letters and without blanks or signs. */
  columns: {
    name: ['name', 'fullname', 'student', 'studentname'],
    first: ['firstname', 'givenname'],
    last: ['lastname', 'surname', 'familyname'],
    number: ['number', 'studentnumber', 'idnumber', 'studentid', 'id', 'identifier'],
    login: ['login', 'username', 'githubusername', 'folder', 'email', 'emailaddress'],
    variant: ['variant'],
  },
  subjects: {
    chain: 'Look-alike executions',
    views: 'Views',
    recovery: 'Rollback-recovery',
    paxos: 'Multi-Paxos',
  },
  head: {
    title: 'Exercises',
    solutions: (title: string) => `${title}: solutions`,
    name: 'Name',
    number: 'Student number',
    sheet: (seed: number) => `Sheet ${seed}`,
    variant: (variant: number) => `Variant ${variant}`,
    edition: (edition: number) => `Edition ${edition}.`,
  },
  preface: {
    model: ({ n, f, rounds }: Model) =>
      `There are n=${n} processes, at most ${f === 1 ? 'one' : f} of them ` +
      `${plural(f, 'crashes', 'crash')}, and there ${plural(rounds, 'is', 'are')} ` +
      `${count(rounds, 'round')}. In a round every process sends a message to every other one. ` +
      'A process that crashes in a round may send only some of its messages in that round, and ' +
      'sends none afterwards.',
    similar:
      'Two executions are similar for p1, α ~p1 β, if p1 is correct in both and sees the same ' +
      'in both: it has the same input, hears the same processes in each round, and all that ' +
      'they tell it is the same. Then p1 is a witness of this link. Likewise for every other ' +
      'process.',
    notation: (n: number) =>
      `In a file, ${'1'.padEnd(n, '0')} p0@1-p2 is the execution with these inputs in which p0 ` +
      'crashes in round 1, and reaches all but p2. With p0@1:p2 it reaches only p2, and with ' +
      'p0@1 no process.',
  },
  round: 'round',
  /** Other words for the legends of pictures, which are English by themselves. */
  signs: { cut: 'cut' } as LegendWords,
  handIn: {
    chain: (file: string) =>
      `To hand in your answer, copy this into a file ${file} and fill it in. To check its ` +
      `links: sameview check --claim similar --hints few ${file}`,
    lines: (file: string) =>
      `To hand in your answer, copy this into a file ${file} and replace the ? after each colon.`,
    names: (names: readonly string[]) =>
      `In the file, ${names.map((name, p) => `${name} is p${p}`).join(', ')}.`,
    eachLink: 'Each right link earns its share of the points.',
    eachLine: 'Each right line earns its share of the points.',
  },
  example: 'For instance this one.',
  undrawn: 'What is given stands only in the file below: draw that first.',
  noWitness: (p: number, all: readonly ProcessComparison[]) =>
    `p${p} ${all[p]!.faulty ? standingWords(all[p]!) : explainStanding(p, all)}.`,
  witness: {
    title: 'Who cannot tell?',
    task:
      'Two neighbours always look the same to some process that is correct in both. Name one ' +
      'such process for each link.',
    link: (link: number) => `Link ${link}, from γ_${link} to γ_${link + 1}:`,
  },
  missing: {
    title: 'What is missing?',
    task:
      'No process that is correct in both sees the same in the first execution and in the ' +
      'last. Find one in between that is similar to both, and name the witnesses.',
    help: (first: string, second: string) =>
      `Hint: try ${first} for the first link, and ${second} for the second.`,
    answer: (execution: string) => `For instance ${execution}.`,
  },
  mistake: {
    title: 'Where is the mistake?',
    task: (keepsLength: boolean) =>
      'One link does not hold. Which one, and how does its witness find out? Then repair the ' +
      `chain${keepsLength ? ' without making it shorter' : ''}: its ends are right.`,
    quizTask: 'One link does not hold. Which one?',
    question: 'The number of the wrong link, from 1:',
    answer: (link: number) => `The mistake is link ${link}, from γ_${link} to γ_${link + 1}:`,
  },
  next: {
    title: 'What comes next?',
    change: (changes: readonly string[]) =>
      `In the next execution of the chain, ${list(changes)}. The other inputs stay as they ` +
      'are, and no other message is lost or regained.',
    proposes: (process: string, input: number) => `${process} proposes ${input}`,
    message: (from: string, to: string, round: number) =>
      `the message from ${from} to ${to} in round ${round}`,
    lost: (message: string) => `${message} is lost`,
    regained: (message: string) => `${message} is no longer lost`,
    write: 'Write it down, and name a witness.',
    draw: 'Draw it, and name a witness.',
    question: 'A process that cannot tell the two apart:',
  },
  tooBig: {
    title: 'Why is this step too big?',
    task:
      'These two executions are not similar: no process is a witness. Give the reason for each ' +
      'process below. Answer “crash” if it crashes in at least one of the two. Otherwise ' +
      'answer “input” if its own input differs. Otherwise name a process whose message to it ' +
      'arrives in only one of the two, or tells something different.',
    question: (process: string) => `Why is ${process} not a witness?`,
  },
  continue: {
    title: (end: string) => `Continue to ${end}`,
    task: (end: string, links?: number) =>
      `Continue the chain from γ_1 to ${end}, in which no process crashes` +
      `${links ? `, with ${links} links or more` : ''}. ` +
      'Find the executions in between, and name the witnesses.',
  },
  shorter: {
    title: 'Find a shorter one',
    task: (links: number, most: number) =>
      `This chain has ${links} links. Find one with the same ends and at most ` +
      `${count(most, 'link')}. Write it down, with a witness for each link.`,
  },
  view: {
    title: 'What do they see?',
    task:
      'The view of a process is its input, and what it hears from the others in each round. It ' +
      'does not see which of its own messages arrive.',
    question: (process: string, round: number) => `Whom does ${process} hear in round ${round}?`,
  },
  orphans: {
    title: 'Which messages are orphans?',
    task:
      'Every process goes back to its last checkpoint, which is the dashed line. An orphan is ' +
      'a message that is received before the line, but sent after it.',
    question: 'The orphans:',
  },
  recovery: {
    crash: (process: string) =>
      `${process} crashes at the end, and goes back to its last checkpoint. No process may ` +
      'have received a message that was not sent, so others may have to go back, too.',
    restart:
      'From which checkpoint does each process go on in the end? Give its number (0: the ' +
      'initial state; -: the process does not go back).',
    question: (process: string) => `${process} goes on from:`,
    step: (process: string, checkpoint: number, orphan: string | undefined) =>
      `${process} goes back to ${checkpoint} because of ${orphan ?? 'its crash'}.`,
  },
  line: { title: 'Find the recovery line', task: 'Draw the recovery line.' },
  dominoes: {
    title: 'Dominoes by hand',
    task:
      'Note one domino after the other: who goes back, to which checkpoint, and because of ' +
      'which message.',
  },
  useless: {
    title: 'Which checkpoints are useless?',
    task:
      'A checkpoint is useless if it is in no consistent set of checkpoints. Such a set has ' +
      'one checkpoint of each process, and no message is received before it but sent after it. ' +
      'The initial state of a process and its state at the end count as checkpoints, too. p1.2 ' +
      'is the second checkpoint of p1.',
    question: 'The useless checkpoints:',
  },
  votes: { slot: 'slot', vote: (value: string, ballot: number) => `${value}, ballot ${ballot}` },
  proposals: {
    title: 'What does λ propose?',
    task:
      'λ is a new leader of five servers. It has promises of two others, which with its own ' +
      'are a quorum. The table has the value that each has accepted for a slot, with its ' +
      'ballot. No client has asked for anything new. What does λ propose in each slot: a ' +
      'value, “no-op” to fill a gap, or “nothing”?',
    question: (slot: number) => `Slot ${slot}:`,
  },
  chosen: {
    title: 'May this value be chosen?',
    task:
      'There are five servers. Three have promised a new ballot to λ and say what they have ' +
      'accepted; the other two are silent. May the value have been chosen before? Answer yes ' +
      'or no.',
    question: (slot: number, value = 'any value') => `Slot ${slot}, ${value}:`,
    reason:
      'Only the value with the highest ballot may have been chosen: its leader would have ' +
      'proposed an earlier one again. Three servers must have accepted it, so at least one of ' +
      'those that answered.',
  },
  rule: {
    title: 'Which rule is broken?',
    task:
      'In this run of Multi-Paxos, servers take different values as chosen for one slot. They ' +
      'have broken one rule. Which one?',
    question: 'The letter of the broken rule:',
    head: 'what the servers do',
    legend:
      '1a, 1b: phase 1 and its answer; @2: ballot 2; 2a: phase 2, with slot and value; a box: ' +
      'the server knows that it is chosen',
    mistakes: {
      'own-value': 'a leader proposes its own value in phase 2, whatever the promises report',
      'lowest-ballot': 'a leader proposes the value with the lowest ballot, not the highest',
      'skip-phase-1': 'a new leader proposes at once, without asking what may have been chosen',
      'accept-any-ballot': 'an acceptor accepts without comparing the ballot with its promise',
      'small-quorums': 'half of the servers, rounded down, are a quorum',
      'unanswered-is-empty': 'a leader takes slots as empty before a quorum has answered',
    },
  },
  feedback: {
    earned: (points: number | undefined, most: number) =>
      `${points ?? '?'} of ${count(most, 'point')}`,
    /** `proven` is what the checker concludes, in English. */
    right: (proven: string | undefined): string => (proven ? `Right: ${proven}` : 'Right.'),
    links: (right: number, all: number) =>
      `${right} of ${count(all, 'link')} ${plural(right, 'is', 'are')} right.`,
    lines: (right: number, all: number) =>
      `${right} of ${count(all, 'line')} ${plural(right, 'is', 'are')} right.`,
    line: 'line',
    place: (line: number, column: number) => `Line ${line}, column ${column}`,
    more: (more: number) => `… and ${more} more`,
    note: 'Note',
    open: 'A person will look at this.',
    changed: 'A person has set these points.',
    wrong: (label: string, written: string) => `${label}: ${written} is wrong`,
    blank: (label: string) => `${label} is not answered`,
    elsewhere: (label: string) => `${label} is not answered in its place, but there is other text`,
    unclear: (label: string, written: string) => `${label}: ${written} is not understood`,
    solution: (answer: string) => `the answer is ${answer}`,
    /** The checker explains in English. Another language says first what kind of fault it is. */
    faults: {} as Readonly<Partial<Record<Code, string>>>,
  },
};
