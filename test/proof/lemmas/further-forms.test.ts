import { describe, expect, test } from 'vitest';
import { check, draw } from '../../../src/index.js';
import { readProof } from '../../../src/proof/index.js';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

const proof = (...parts: string[]) => `sameview/proof 1\nn=4 f=2\n${parts.join('\n')}\n`;

const CONTRACT = '\n  from: nobody fails\n  to: p is silent from round k';
const SILENCE = `lemma silence(p) from round k:${CONTRACT}
  if k <= rounds:
    silence(p) from round k+1
    for each other q:
      silence(q) from round k+1
      remove p->q in round k
      undo silence(q) from round k+1`;
const THEOREM = `theorem:
  for each other p:
    silence(p) from round 1
    p proposes 1
    undo silence(p) from round 1`;
const IN_PLACE = SILENCE.replace(CONTRACT, '');

const LOOPS = `lemma earlier(p) in round r:
  for each q:
    for s from rounds down to r+1:
      earlier(q) in round s
    remove p->q in round r
    for s from r+1 to rounds:
      undo earlier(q) in round s
theorem:
  for each p:
    for r from f down to 1:
      earlier(p) in round r
    p proposes 1
    undo:
      for r from f down to 1:
        earlier(p) in round r`;

const WITHOUT_ROUNDS = `lemma last(p):
  for each q:
    remove p->q in round 2
lemma first(p):
  last(p)
  for each q:
    last(q)
    remove p->q in round 1
    undo last(q)
lemma flip(p):
  first(p)
  p proposes 1
  undo first(p)
theorem:
  for each p:
    flip(p)`;

async function run(line: string, stdin: string) {
  const { exit, stdout, stderr } = await sameview(line, { stdin });
  return { exit, text: `${stdout}${stderr}`.replace(/\s+/g, ' ') };
}

const checked = (...parts: string[]) => run('check -', proof(...parts));

describe.each([
  ['no contract', proof(IN_PLACE, THEOREM)],
  ['loops over numbers', proof(LOOPS)],
  ['no rounds, and a lemma that changes an input', proof(WITHOUT_ROUNDS)],
])('a proof with %s', (_, text) => {
  test('is verified, and has the chain of the same proof in the kernel’s forms', async () => {
    expect((await run('verify -', text)).exit).toBe(0);
    const chains = [text, proof(SILENCE, THEOREM)].map((it) => run('expand - --no-names', it));
    expect(await chains[0]).toEqual(await chains[1]);
  });

  slowTest('is taken by draw and by the library, but not by readProof', async () => {
    expect((await run('draw - --format svg', text)).text).toContain('<svg');
    expect((await check(text)).verdict).toBe('accepted');
    expect(await draw(text, { levels: true })).toContain('Level 1');
    expect(await readProof([Buffer.from(text)])).toMatchObject({
      kind: 'invalid',
      diagnostic: { code: 'format.schema', at: { line: 3 } },
    });
  });
});

test('the further spellings leave a proof with the proof kernel', async () => {
  const text = proof(SILENCE, THEOREM)
    .replaceAll('each other', 'each')
    .replaceAll(') from round', ') in round')
    .replaceAll('silence', 'first')
    .replace('if k <= rounds:', 'if k == rounds+1:\n    do nothing\n  else:');
  expect((await readProof([Buffer.from(text)])).kind).toBe('proof');
  expect((await run('verify - -n 20 -f 18', text)).exit).toBe(0);
});

describe('a contract that holds for only some names of its process', () => {
  const ANY = 'lemma any() from round k:\n  let z be the lowest other\n  silence(z) from round k';
  const WRAP = `lemma wrap(p) from round k:${CONTRACT}\n  any() from round k`;
  const LOWEST = `lemma any():
  let z be the lowest other
  for each q:
    remove z->q in round 1
lemma silence(p) from round k:${CONTRACT}
  any()`;

  test.each([
    ['check -', proof(IN_PLACE, ANY, WRAP, THEOREM.replaceAll('silence', 'wrap'))],
    ['check -', proof(SILENCE, ANY, WRAP, THEOREM.replaceAll('silence', 'wrap'))],
    ['check - -n 3 -f 1', proof(LOWEST, THEOREM)],
  ])('is rejected at its second use by %s', async (line, stdin) => {
    const { exit, text } = await run(line, stdin);
    expect(exit).toBe(1);
    expect(text).toMatch(/proof\.end.*\(p1\) from round 1/);
  });
});

describe('the errors of a run', () => {
  test('name the line, the variables and both executions', async () => {
    const { text } = await checked(LOOPS.replace('down to r+1', 'down to r+2'));
    expect(text).toMatch(/:7:5: link.no-witness: .* line 7 with p=p0, q=p1, r=1 .*0000 p0@1-p1/);
    const counting =
      'theorem:\n  for each p:\n    for r from 1 to 2:\n      remove p->others in round r';
    expect((await checked(counting)).text).toContain('with p=p0, r=1');
  });

  slowTest('forbid an input to change while a lemma with a contract is running', async () => {
    const flip = 'lemma flip(p):\n  p proposes 1';
    const outer = `lemma outer(p) from round k:${CONTRACT}\n  silence(p) from round k\n  flip(p)`;
    const { text } = await checked(
      SILENCE,
      flip,
      outer,
      'theorem:\n  for each p:\n    outer(p) from round 1',
    );
    expect(text).toContain(':13:3: proof.input-in-lemma');
  });

  test('blame the statement that made a crash, and the use that contains it', async () => {
    const lines = WITHOUT_ROUNDS.replace('\n    undo last(q)', '');
    const stuck = lines.replace('remove p->q in round 1', 'do nothing');
    expect((await checked(stuck)).text).toContain('line 5 makes p1 crash, in the use on line 9');
  });

  slowTest.each([
    ['from f down to 1', 'from f to 1', 'write "down to"'],
    ['from rounds down to r+1', 'from r down to rounds+1', 'write "to" in place of "down to"'],
  ])('mention a loop that never runs: %s as %s', async (right, wrong, hint) => {
    expect((await checked(LOOPS.replace(right, wrong))).text).toContain(hint);
  });

  test('mention such a loop in an unfinished proof too', async () => {
    const { exit, text } = await checked('theorem:\n  for r from f to 1:\n    do nothing');
    expect({ exit, text }).toEqual({ exit: 1, text: expect.stringContaining('"down to"') });
  });
});

describe('the limits of a run', () => {
  test.each([
    ['lemma on(p; d):\n  on(p; d)', 1, 'never reaches a base case'],
    ['lemma on(p; d):\n  on(p; d+1)', 3, 'seems to be endless'],
  ])('%j is an endless recursion', async (lemma, exit, words) => {
    const answer = await checked(lemma, 'theorem:\n  for each p:\n    on(p; 0)');
    expect(answer).toEqual({ exit, text: expect.stringContaining(words) });
  });

  slowTest('the deepest nesting that is allowed can be expanded', async () => {
    const lemma =
      'lemma on(p; d):\n  if d > 0:\n    on(p; d-1)\n' +
      '  else:\n    remove p->the lowest other in round 2';
    const { exit } = await run(
      'expand -',
      proof(lemma, 'theorem:\n  let p be the lowest other\n  on(p; 195)'),
    );
    expect(exit).toBe(0);
  });

  test('a loop counts even if its body is empty', async () => {
    expect((await checked('theorem:\n  for k from 1 to 999999999:\n    do nothing')).exit).toBe(3);
  });

  slowTest('a range stops at the first size beyond the limit, and says what it needs', async () => {
    const { exit, text } = await run('verify - -n 12..20 -f 7', proof(IN_PLACE, THEOREM));
    expect(exit).toBe(3);
    expect(text.match(/proof.too-large/g)).toHaveLength(1);
    expect(text).toContain('8 sizes left unchecked');
    expect(text).toContain('no loop over numbers');
  });
});

slowTest.each([
  [SILENCE, 'undo:\n      p proposes 1', 'p0 does not propose 1 here'],
  [IN_PLACE, 'undo:\n      p proposes 1', 'p0 does not propose 1 here'],
  [IN_PLACE, 'p proposes 0', 'p0 already has this input'],
])('an input that does not change is described truly (%#)', async (lemma, line, message) => {
  expect((await checked(lemma, THEOREM.replace('p proposes 1', line))).text).toContain(message);
});

describe('what a run adds to the kernel’s error', () => {
  test('is the lemma whose false "to" was trusted', async () => {
    const body = '\n  for each q:\n    remove p->q in round 2';
    const last = `lemma last(p) from round k:${CONTRACT}${body}`;
    const theorem =
      'theorem:\n  for each p:\n    last(p) from round 1\n    remove p->others in round 1';
    const { text } = await checked(last, theorem);
    expect(text).toMatch(
      /:11:5: proof.not-sent: .* last on line 3, .* for k=1 ends at 0000 p0@2 instead of 0000 p0@1/,
    );
  });

  slowTest('is that the proof is accepted without a contract that does not fit', async () => {
    const text = LOOPS.replace(':\n', ':\n  from: nobody fails\n  to: p is silent from round r\n');
    expect((await checked(text)).text).toMatch(
      /proof.start.* accepted if you delete .* of earlier/,
    );
  });

  slowTest('is the message that keeps a restored process faulty', async () => {
    const { text } = await checked(`theorem:
  let p be the lowest other
  let q be the lowest other
  for each r of others:
    remove p->r in round 2
  remove p->q in round 2
  for each r:
    remove q->r in round 2
  remove q->p in round 2
  remove p->q in round 1
  for each r:
    restore q->r in round 2
  for each r:
    remove q->r in round 2
  restore p->q in round 1
  for each r:
    restore q->r in round 2
  for each r:
    remove r->p in round 2`);
    expect(text).toContain('p1 is still faulty, because line 16 also dropped its message to p0');
  });
});

describe('a syntax error', () => {
  test.each([
    [
      '  remove p q in round 1',
      'expected "→", found "q"',
      '"remove SENDER->RECEIVER in round ROUND"',
    ],
    ['  silence(p, k+1)', 'expected ",", ";" or ")", found "+"', 'a semicolon before any numbers'],
    ['  for k in 1..f:', 'unexpected character', 'comment'],
    ['  for k from 1 until f:', 'expected "+", "-", "down" or "to", found "until"', '"down to"'],
    ['  return', '"return" is not a statement', '"do nothing"'],
    ['  from: nobody fails', '"from" cannot come here', 'only a lemma has'],
  ])('in %j says what may come next, and offers no edit', async (line, message, hint) => {
    const { stdout } = await sameview('check - --json', { stdin: proof('theorem:', line) });
    const [error] = JSON.parse(stdout).diagnostics;
    expect(error).toMatchObject({
      message: expect.stringContaining(message),
      hint: expect.stringContaining(hint),
    });
    expect(error.fix).toBeUndefined();
  });

  test('never turns a contract into its opposite', async () => {
    const { text } = await checked(
      SILENCE.replace('is silent from round k', 'is correct'),
      THEOREM,
    );
    expect(text).toContain('"to: nobody fails"');
    expect(text).not.toContain('to: p is silent');
  });

  test.each([
    ['remove', 'remvoe'],
    ['rounds:', 'rounds'],
  ])('has a checked edit if %s is typed as %s', async (right, wrong) => {
    const { text } = await checked(SILENCE.replace(right, wrong), THEOREM);
    expect(text).toMatch(/id you mean .* The proof is then complete/);
  });
});
