// FloodSet for the line protocol. The arguments select mistakes, or variations that are allowed.
import { spawn } from 'node:child_process';
import { writeFileSync, writeSync } from 'node:fs';
import { createInterface } from 'node:readline';

const has = (word) => process.argv.includes(word);
let [seen, f, inbox, waiting, round, buffered, lonely] = [new Set(), 0, [], 0, 0, '', false];
let [n, input, k] = [0, 0, 1];

function print(line) {
  const text = has('crlf') ? `${line}\r\n\r\n` : `${line}\n`;
  if (has('no-flush')) buffered += text;
  else writeSync(1, text);
}

function flood(text) {
  for (;;) {
    try {
      writeSync(1, text.repeat(4096));
    } catch (error) {
      if (error.code !== 'EAGAIN') throw error;
    }
  }
}

/** What goes wrong in round 1. */
const MISTAKES = {
  exit: () => process.exit(0),
  crash: () => process.exit(7),
  nonsense: () => print('Received a message!'),
  random: () => print(`send 0 ${Math.random()}`),
  loop: () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0),
  'flood-lines': () => flood('send all 0\n'),
  'flood-blank': () => flood('\n'),
  'flood-line': () => flood('0123456789abcdef'),
};

/** FloodSet after one silent round, with a state line that says nothing. */
function answerLate(values) {
  if (round > 0) print(`send all ${values}\ndecide ${Math.min(...seen)}`);
  print('state the same\nend');
}

function answer() {
  if (round === 1) for (const word of process.argv) MISTAKES[word]?.();
  const values = [...seen].sort().join(',');
  if (round === 0 && !has('no-rounds'))
    print(`rounds ${Math.floor(f / k) + (has('silent') ? 2 : 1)}`);
  // With "hidden", the printed state omits the input and whether a round-1 message was missing.
  const isWrong = has('hidden') && lonely && input === 1 && round === f + 1;
  // With "silent", the algorithm is correct, but the answer to a reset does not show the input.
  if (has('silent')) return answerLate(values);
  print(`send all ${values}`);
  print(`decide ${isWrong ? Math.max(...seen) : Math.min(...seen)}`);
  if (has('state')) print(`state ${values}`);
  if (has('no-line-break')) writeSync(1, 'end');
  else if (!has('no-end')) print('end');
}

if (has('child')) {
  const child = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { stdio: 'ignore' });
  writeFileSync(process.argv.at(-1), `${process.pid} ${child.pid}`);
}
if (has('debug')) console.error('starting up');
const greeting = `sameview ${has('version') ? 2 : 1}${has('problem') ? ' problem' : ''}`;
if (!has('no-greeting')) print(`${has('bom') ? '\uFEFF' : ''}${greeting}`);

for await (const line of createInterface({ input: process.stdin })) {
  const [word, ...rest] = line.split(' ');
  if (word === 'problem') {
    k = Number(rest[0]);
    continue;
  }
  if (word === 'reset') {
    if (!has('no-clear')) seen = new Set();
    input = Number(rest[3]);
    seen.add(input);
    [n, f, round, lonely] = [Number(rest[1]), Number(rest[2]), 0, false];
  } else if (word === 'round') [round, waiting, inbox] = [Number(rest[0]), Number(rest[1]), []];
  else inbox.push(rest[0]);
  if (round > 0 && inbox.length < waiting) continue;
  if (round > 0) for (const value of inbox.flatMap((it) => it.split(','))) seen.add(Number(value));
  lonely ||= round === 1 && inbox.length < n - 1;
  answer();
}
writeSync(1, buffered);
