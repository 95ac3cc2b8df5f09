import { expect, test } from 'vitest';
import type { Execution, Model } from '../../../src/kernel/index.js';
import { formatExecution } from '../../../src/model/notation/notation.js';
import { ProofLevel } from '../../../src/proof/levels/level.js';
import { type Plan, type PlanSign, type PlanStep, planOf } from '../../../src/proof/plan/plan.js';
import { headingOf } from '../../../src/proof/plan/plan-words.js';
import { argumentPicture } from '../../../src/report/figure-content/table/argument-picture.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { DEFAULT_NAMES } from '../../../src/support/text/names.js';
import { runToEnd } from '../../../src/support/work.js';
import { draws, IS_THOROUGH, law } from '../../law.js';
import { isCorrect, isDelivered, isUp, nestedView } from '../../oracle/views.js';
import { chainOf, type VariedProof, variedProof, variedProofs } from './varied-proofs.js';

const range = (length: number) => [...Array(length).keys()];

/** The messages that a process which runs in both executions receives in only one. */
function changed({ n, rounds }: Model, a: Execution, b: Execution) {
  const messages = [];
  for (let round = 1; round <= rounds; round++) {
    for (const to of range(n).filter((p) => isUp(a, p, round) && isUp(b, p, round))) {
      for (let from = 0; from < n; from++) {
        const isLost = isDelivered(a, from, to, round);
        if (from !== to && isLost !== isDelivered(b, from, to, round))
          messages.push({ from, to, round, isLost });
      }
    }
  }
  return messages;
}

/** A link as a word: lose or restore, its round, and whether it changes several messages. */
function wordOf(model: Model, a: Execution, b: Execution) {
  const [first, second] = changed(model, a, b);
  return first ? `${first.isLost ? 'L' : 'R'}${first.round}${second ? 's' : ''};` : 'input;';
}

/** A step as a reader would replay it: a pattern for the words of its links. */
type Replay = string | { readonly parts: readonly Replay[]; readonly isLoop: boolean };

const inTurn = (parts: readonly Replay[], isLoop = false): Replay => ({ parts, isLoop });

const undone = (it: Replay): Replay =>
  typeof it === 'string'
    ? it.replace(/[LR]/, (letter) => (letter === 'L' ? 'R' : 'L'))
    : inTurn(it.parts.map(undone).reverse(), it.isLoop);

/** Where a replay can end in these links, if it starts at any of the given positions. */
function endsOf(it: Replay, words: readonly string[], starts: readonly number[]): number[] {
  if (it === 'anything') return range(words.length + 1).slice(Math.min(...starts));
  // With fewer processes left, a link for several messages may have only one.
  if (typeof it === 'string')
    return starts.flatMap((i) => ([it, it.replace('s;', ';')].includes(words[i]!) ? i + 1 : []));
  const ends = new Set<number>();
  let next = starts;
  do {
    next = it.parts.reduce((at, part) => endsOf(part, words, at), next).filter((i) => !ends.has(i));
    for (const i of next) ends.add(i);
  } while (it.isLoop && next.length > 0);
  return [...ends];
}

const matches = (it: Replay, words: readonly string[]) =>
  endsOf(it, words, [0]).includes(words.length);

const replays = new WeakMap<PlanStep, Replay>();

/** Replays each step only once, however often it is cited. */
function replay(step: PlanStep, words: readonly string[]): Replay {
  const links = replays.get(step) ?? replayRow(step, words);
  replays.set(step, links);
  return links;
}

/** Replays a step from what its row shows, and checks the links of each of its signs. */
function replayRow({ continues, signs }: PlanStep, words: readonly string[]): Replay {
  let done = continues
    ? [{ from: continues.segment.level.from, links: replay(continues, words) }]
    : [];
  for (const sign of signs) {
    const { first, last, repeats } = sign;
    const own = words.slice(Number(first.from), Number(last.to));
    const from = repeats
      ? done.findLast((it) => it.from <= repeats[0]!.level.from)!.from
      : first.from;
    const turn = done.filter((it) => it.from >= from).map((it) => it.links);
    const links = repeats ? inTurn(turn, true) : (cited(sign, words) ?? inTurn(own));
    expect(matches(links, own), `links ${first.from} to ${last.to}`).toBe(true);
    done = done.filter((it) => it.from < from);
    // Equal links in a row are one for each receiver, however many there are.
    const before = done.at(-1)?.links;
    const isAgain = own.length === 1 && typeof before === 'object' && `${before.parts}` === own[0];
    done.push(isAgain ? { from: done.pop()!.from, links: inTurn(own, true) } : { from, links });
    // A plain ≈ does not say how it gets there.
    if (own.length > 1 && !repeats && !sign.cites) done.at(-1)!.links = 'anything';
  }
  return inTurn(done.map((it) => it.links));
}

function cited({ cites, segments }: PlanSign, words: readonly string[]) {
  const links = cites && replay(cites, words);
  return links && cites.segment.isForwards !== segments[0]!.isForwards ? undone(links) : links;
}

/** Returns the plan of a proof, if it has one, after checking it against the proof's links. */
function replayedPlan({ model, executions }: VariedProof): Plan | undefined {
  const plan = runToEnd(planOf(new ProofLevel(chainOf(model, executions))));
  const words = executions.slice(1).map((it, i) => wordOf(model, executions[i]!, it));
  if (plan) expect(matches(replay(plan.steps.at(-1)!, words), words)).toBe(true);
  return plan;
}

law([variedProofs], { numRuns: draws(600) })(
  'each citation and repetition in a plan holds when the cited steps are replayed',
  (proof) => {
    const plan = replayedPlan(proof);
    if (!proof.isUniform) return;
    expect(plan?.steps).toHaveLength(proof.model.rounds + 1);
    expect(plan!.steps.at(-1)!.signs.at(-1)!.repeats).toHaveLength(3);
  },
);

test('a ≈ cites a step only if its parts follow the steps that this step cites', () => {
  // Step 1 loses a batch of messages and then one more. Two single losses follow it, but three do
  // not, although they are the same loop with one more turn.
  const usual = { batches: false, hidesFromOne: false, dithers: false };
  const proof = variedProof({
    model: { n: 5, f: 3, rounds: 3 },
    orders: [[3, 2, 4, 1, 0]],
    usual,
    keepsReceiver: false,
    odd: { method: { ...usual, batches: true }, dithers: false, call: 2 },
  });

  expect(replayedPlan(proof)).toBeDefined();
});

/** Reads `p3, p1` or `p3…p1`, in ascending order. */
function processesIn(words: string) {
  const named = words.match(/\d/g)!.sort().map(Number);
  return words.includes('…') ? range(named[1]! + 1).slice(named[0]) : named;
}

/** Checks the words above a sign against its two executions. */
function expectTrueSign(words: string, model: Model, a: Execution, b: Execution) {
  const messages = changed(model, a, b);
  const clauses = words.split('; ');
  if (clauses.length === 1) return expectTrueWords(words, messages, a, b);
  expect(clauses).toHaveLength(new Set(messages.map((it) => it.from)).size);
  for (const clause of clauses) {
    const own = messages.filter((it) => it.from === Number(/\d/.exec(clause)));
    expectTrueWords(clause, own, a, b);
  }
}

function expectTrueWords(
  words: string,
  messages: ReturnType<typeof changed>,
  a: Execution,
  b: Execution,
) {
  const flipped = [...a.inputs.keys()].filter((p) => a.inputs[p] !== b.inputs[p]);
  if (flipped.length > 0 && words.startsWith('repeat for p'))
    return expect([processesIn(words), messages]).toEqual([flipped, []]);
  const [, verb, sender, receivers] =
    /^(lose|restore|silence) p(\d)(?:→([p\d, …]*))?/.exec(words) ?? [];
  const named = receivers ?? /^repeat for (p.*)/.exec(words)?.[1];
  if (verb)
    for (const it of messages)
      expect([it.from, it.isLost], words).toEqual([Number(sender), verb !== 'restore']);
  if (verb === 'silence')
    expect(b.crashes).toContainEqual(
      expect.objectContaining({ process: Number(sender), reaches: [] }),
    );
  const listed = messages.filter(
    (it) => !words.includes('later') || it.round === messages[0]!.round,
  );
  if (named) expect(processesIn(named), words).toEqual(listed.map((it) => it.to));
  expect(words.includes('input')).toBe(a.inputs.join() !== b.inputs.join());
}

law([variedProofs], { numRuns: draws(IS_THOROUGH ? 400 : 160) })(
  'each sign in the figure of a plan is true',
  ({ model, executions }) => {
    const plan = runToEnd(planOf(new ProofLevel(chainOf(model, executions))));
    const known = new Map(executions.map((it) => [formatExecution(it), it]));
    const rows = plan ? argumentPicture(plan, {}).rows : [];
    const signs = rows.flatMap(({ cells }) =>
      cells.slice(1).map((it, i) => ({ ...it, before: cells[i]!.notation })),
    );
    for (const { before, notation, relation, step } of signs) {
      const a = known.get(before)!;
      const b = known.get(notation)!;
      const witnesses = range(model.n).filter(
        (p) =>
          isCorrect(a, p) &&
          isCorrect(b, p) &&
          nestedView(a, p, model.rounds) === nestedView(b, p, model.rounds),
      );
      if (relation?.kind === 'similar') expect(witnesses).toContain(relation.witness);
      if (relation?.kind === 'different') expect(witnesses).toEqual([]);
      if (step) expectTrueSign(step.shown, model, a, b);
    }
  },
);

test('a step is called backwards only if it runs opposite to its own example', () => {
  const whole = new ProofLevel(textbook({ n: 3, f: 1, rounds: 1 }));
  const plan = runToEnd(planOf(whole))!;
  const { step, segment: silencing } = plan.instanceAt(whole.descend([0, 0]))!;
  const { segment: restoring } = plan.instanceAt(whole.descend([0, 2]))!;
  const headings = [silencing, restoring].map((example) =>
    [silencing, restoring].map((it) => headingOf({ ...step, segment: example }, DEFAULT_NAMES, it)),
  );
  expect(headings).toEqual([
    ['Step 1. Silence p0', 'Step 1 backwards. Restore p0'],
    ['Step 1 backwards. Silence p0', 'Step 1. Restore p0'],
  ]);
});
