import { expect, test } from 'vitest';
import { sameview } from '../app/cli/sameview.js';

const WRONG_LINK = ['check', 'α_1^1 ~p2 α_2^1', '-n', '60', '-f', '2'];

test.each<[string | string[], RegExp]>([
  ['view α_1^1 -n 30 -f 28 -p 0', /rounds 3\.\.28 +hears p2\.\.p29 .*knows p0=1 p1\.\.p29=0\n$/],
  ['view α_1^1 -n 30 -f 1 -p 1', /after reaching p0 p2\.\.p28\n/],
  ['similar α_1^1 α_2^1 -n 30 -f 1', /^similar: p0, p2\.\.p27 and p29 cannot distinguish/],
  ['similar α_1^1 α_2^1 -n 30 -f 1 -p 1', /are similar for p0, p2\.\.p27 and p29\./],
  ['similar α_1^1 α_2^1 -n 30 -f 2 --first 1', /p2 +faulty.*\n +p3\.\.p28 +differs.*\n +p29 /],
  ['similar α^0 α^n -n 30 -f 2 --uniform', /\nEach of p0\.\.p29 need not decide/],
  [WRONG_LINK, /second {2}α_2\^1 = .*\n\n +first +second\n.*\n +round 1 +hears p0 p1 p3\.\.p59 /],
])('%s abbreviates long runs in its text, but not in JSON', async (command, abbreviated) => {
  const words = typeof command === 'string' ? command.split(' ') : command;
  const text = await sameview(words);
  expect(text.stdout + text.stderr).toMatch(abbreviated);

  const json = await sameview([...words, '--json']);
  expect(JSON.parse(json.stdout)).toHaveProperty('model');
  expect(json.stdout).not.toContain('..');
});
