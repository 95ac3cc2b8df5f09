import { list } from '../../support/text/list.js';

type Meaning = readonly [word: RegExp, explain: (...parts: string[]) => string];

const names = (text: string): string => list(text.split(','));

const CHAIN: readonly Meaning[] = [
  [/^n=(\d+)$/, (n) => `The number of processes is ${n}.`],
  [
    /^f=(\d+)$/,
    (f) => `The maximum number of faulty processes (or lost messages per round) is ${f}.`,
  ],
  [/^rounds=(\d+)$/, (round) => `The processes decide after round ${round}.`],
  [/^~(p\d+)$/, (p) => `Claims that ${p} has the same view here as in the previous execution.`],
  [/^≈$/, () => 'Claims that a chain of links connects the two executions.'],
  [/^:=$/, () => 'Defines a name, for all values of its indices.'],
  [/^(\d+)$/, (inputs) => `The inputs, in process order, are ${list([...inputs])}.`],
  [/^(p\d+)@(\d+)$/, (p, k) => `${p} crashes in round ${k} before sending any message.`],
  [/^(p\d+)@(\d+)-$/, (p, k) => `${p} crashes in round ${k} after sending all its messages.`],
  [
    /^(p\d+)@(\d+):(.+)$/,
    (p, k, to) => `${p} crashes in round ${k}, and its message reaches only ${names(to)}.`,
  ],
  [
    /^(p\d+)@(\d+)-(.+)$/,
    (p, k, to) => `${p} crashes in round ${k}, and its message reaches everyone but ${names(to)}.`,
  ],
  [/^(p\d+)!(\d+)-(.+)$/, (p, k, to) => `${p} omits to send to ${names(to)} in round ${k}.`],
  [/^(p\d+)\?(\d+)-(.+)$/, (p, k, of) => `${p} omits to receive from ${names(of)} in round ${k}.`],
  [
    /^(p\d+)\/(\d+)-(.+)$/,
    (p, k, to) => `The network loses ${p}’s round-${k} message to ${names(to)}.`,
  ],
];

const RUN: readonly Meaning[] = [
  [/^(\w+)!$/, (name) => `The process sends the message ${name}.`],
  [/^(\w+)\?$/, (name) => `The process receives the message ${name}.`],
  [/^\[\]$/, () => 'The process takes a checkpoint.'],
  [/^x$/, () => 'The process crashes.'],
];

/** Explains the word at a zero-based column of a line in a chain or run file. */
export function notationWords(file: string, line: string, column: number): string | undefined {
  const words = [...line.replace(/[#%].*|^sameview\/.*/, '').matchAll(/\S+/g)];
  const [word = ''] =
    words.find(({ 0: it, index }) => index <= column && column <= index + it.length) ?? [];
  const meanings = file.endsWith('.chain') ? CHAIN : file.endsWith('.run') ? RUN : [];
  const [pattern, explain] = meanings.find(([it]) => it.test(word)) ?? [];
  return explain?.(...pattern!.exec(word)!.slice(1));
}
