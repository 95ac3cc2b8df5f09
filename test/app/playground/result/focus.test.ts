import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sameview } from '../../../../src/app/cli/index.js';
import { fileResultsOf } from '../../../../src/app/playground/result/file-results.js';
import { commandsFor, focusOn } from '../../../../src/app/playground/result/focus.js';
import { commandsOf } from '../../../../src/scenario/command-line.js';
import { subjects } from '../subject-commands.js';

const right = readFileSync('scenarios/slides/slides-n3-by-hand.chain', 'utf8');
const files = {
  'right.chain': right,
  'wrong.chain': right.replace(/^~p1/m, '~p2'),
  'half.chain': 'sameview/chain 1\nn=3 f=1 rounds=1\n000\n~p1 000 p0@1-p2\n',
};

async function outputOf(line: string) {
  const result = await sameview(line, { files });
  return {
    exit: result.exit,
    stdout: '',
    stderr: '',
    fileResults: fileResultsOf(line.split(' ')[0], result),
  };
}

test.each([
  ['check right.chain ./wrong.chain', 'right.chain', 'accepted', ['wrong.chain']],
  ['check right.chain wrong.chain', 'wrong.chain', 'rejected', []],
  ['check wrong.chain half.chain', 'half.chain', 'valid so far', ['wrong.chain']],
  ['check right.chain absent.chain', 'right.chain', 'accepted', ['absent.chain']],
  ['verify .', 'right.chain', 'verified', ['half.chain', 'wrong.chain']],
])('after "%s", %s is %s, next to the failures %j', async (line, file, verdict, failures) => {
  const focus = focusOn(file, { line, files }, await outputOf(line));
  expect([focus.verdict, focus.subject]).toEqual([verdict, undefined]);
  expect(focus.failures.map(([name]) => name)).toEqual(failures);
});

test('next to an unchecked file, the badge names the file that has failed', async () => {
  const line = 'check right.chain absent.chain';
  const focus = focusOn('half.chain', { line, files }, await outputOf(line));
  expect(focus).toMatchObject({ subject: 'absent.chain', verdict: 'invalid', failures: [] });
});

test('advice, goals and the diagram are those of the file on the screen', async () => {
  const line = 'check right.chain half.chain -f 1';
  const output = await outputOf(line);
  const unfinished = focusOn('half.chain', { line, files }, output);
  const finished = focusOn('right.chain', { line, files }, output);

  expect([unfinished.missing, unfinished.goals?.file]).toEqual([expect.any(String), 'half.chain']);
  expect([finished.missing, finished.goals]).toEqual([undefined, undefined]);
  const commands = commandsFor('half.chain', commandsOf(line), output);
  expect(subjects.draw(commands, undefined, 300)?.join()).toMatch(/^draw,.\/half.chain,-f,1/);
});
