import { list } from '../text/list.js';

type Meaning = readonly [word: RegExp, explain: (...parts: string[]) => string];

const names = (text: string): string => list(text.split(','));

const CHAIN: readonly Meaning[] = [
  [/^n=(\d+)$/, (n) => `The number of processes is ${n}.`],
  [/^f=(\d+)$/, (f) => `The limit of faulty processes, or of lost messages per round, is ${f}.`],
  [/^rounds=(\d+)$/, (round) => `The processes decide after round ${round}.`],
  [/^~(p\d+)$/, (p) => `The claim that ${p} sees the same here as in the execution before.`],
  [/^(\d+)$/, (inputs) => `In their order, the processes propose ${list([...inputs])}.`],
  [/^(p\d+)@(\d+)$/, (p, k) => `${p} crashes in round ${k}, and reaches no process in it.`],
  [/^(p\d+)@(\d+)-$/, (p, k) => `${p} crashes in round ${k}, after it has reached all others.`],
  [
    /^(p\d+)@(\d+):(.+)$/,
    (p, k, to) => `${p} crashes in round ${k}, and reaches only ${names(to)} in it.`,
  ],
  [
    /^(p\d+)@(\d+)-(.+)$/,
    (p, k, to) => `${p} crashes in round ${k}, and reaches all but ${names(to)} in it.`,
  ],
  [/^(p\d+)!(\d+)-(.+)$/, (p, k, to) => `${p} omits to send to ${names(to)} in round ${k}.`],
  [/^(p\d+)\?(\d+)-(.+)$/, (p, k, of) => `${p} omits to receive from ${names(of)} in round ${k}.`],
  [
    /^(p\d+)\/(\d+)-(.+)$/,
    (p, k, to) => `The network loses what ${p} sends to ${names(to)} in round ${k}.`,
  ],
];

const RUN: readonly Meaning[] = [
  [/^(\w+)!$/, (name) => `The process sends the message ${name}.`],
  [/^(\w+)\?$/, (name) => `The process receives the message ${name}.`],
  [/^\[\]$/, () => 'The process takes a checkpoint.'],
  [/^x$/, () => 'The process crashes.'],
];

/** What the word at a column (from 0) of a line means, in a file with a chain or a run. */
export function notationWords(file: string, line: string, column: number): string | undefined {
  const words = [...line.replace(/#.*|^sameview\/.*/, '').matchAll(/\S+/g)];
  const [word = ''] =
    words.find(({ 0: it, index }) => index <= column && column <= index + it.length) ?? [];
  const meanings = file.endsWith('.chain') ? CHAIN : file.endsWith('.run') ? RUN : [];
  const [pattern, explain] = meanings.find(([it]) => it.test(word)) ?? [];
  return explain?.(...pattern!.exec(word)!.slice(1));
}
