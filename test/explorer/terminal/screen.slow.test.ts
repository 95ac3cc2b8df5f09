import fc from 'fast-check';
import stringWidth from 'fast-string-width';
import { expect, test } from 'vitest';
import { similar } from '../../../src/app/library/similar.js';
import { view } from '../../../src/app/library/view.js';
import type { GeneratedChain } from '../../../src/explorer/subject/subject.js';
import { afterKey } from '../../../src/explorer/terminal/keys.js';
import { printedScreen, screenOf } from '../../../src/explorer/terminal/screen.js';
import {
  firstState,
  stepAround,
  stepName,
  type TerminalState,
  wholeOf,
} from '../../../src/explorer/terminal/state.js';
import type { Model } from '../../../src/kernel/model/model.js';
import type { ProofLevel } from '../../../src/proof/levels/level.js';
import { impossibility } from '../../../src/report/chain/conclusion.js';
import { PLAIN } from '../../../src/report/style.js';
import { draws, IS_THOROUGH, law, rotated, sampled } from '../../law.js';

const SIZE = { columns: 80, rows: 24 };

const opened = (model: Model, strategy: GeneratedChain['strategy'] = 'textbook') =>
  firstState({
    kind: 'generated',
    model,
    strategy,
    theorem: impossibility(model),
    algorithm: undefined,
    graph: undefined,
  });

const pressed = (start: TerminalState, keys: readonly string[], size = SIZE) =>
  keys.reduce((state, key) => afterKey(state, key, size)!, start);

const starts = fc
  .constantFrom<Parameters<typeof opened>>(
    [{ n: 3, f: 0, rounds: 0 }],
    [{ n: 3, f: 1, rounds: 1 }],
    [{ n: 4, f: 2, rounds: 2 }],
    [{ n: 6, f: 3, rounds: 3 }],
    [{ n: 5, f: 2, rounds: 2 }, 'short'],
    [{ n: 4, f: 2, rounds: 2, failures: 'one-per-round' }],
    [{ n: 2, f: 1, rounds: 2, failures: 'message-loss' }],
  )
  .map((it) => opened(...it));

const KEYS =
  'down down down right right left up space b end tab shift-tab + escape 3 7 return ? e ]';
const keys = fc.array(fc.constantFrom(...KEYS.split(' ')), { maxLength: 40, size: 'max' });

/** The processes in a list such as `p0 p2–p4`. */
function listed(text: string): readonly number[] {
  return [...text.matchAll(/p(\d+)(?:–p(\d+))?/g)].flatMap(([, from, to = from]) =>
    Array.from({ length: Number(to) - Number(from) + 1 }, (_, i) => Number(from) + i),
  );
}

law([starts, keys], { numRuns: draws(4000) })(
  'after any keys, the screen agrees with similar and view on the executions that it prints',
  (start, all) => {
    const state = { ...pressed(start, all), showsHelp: false };
    const screen = screenOf(state, { columns: 200, rows: 60 }, PLAIN).join('\n');
    const [a, b] = [...screen.matchAll(/^.* = (\d.*)$/gm)].map((it) => it[1]) as [string, string];
    const { model: own } = start.subject;
    const model = { ...own, rounds: own.rounds + Number(screen.includes('with an extra round')) };
    const { witnesses } = similar(a, b, model);
    if (state.level.isLink)
      expect(listed(/witness: (.*) {2}faulty/.exec(screen)![1]!)).toEqual(witnesses);
    if (state.process !== undefined) {
      const [one, other] = [a, b].map((it) => JSON.stringify(view(it, state.process!, model)));
      expect(screen.includes('≠')).toBe(one !== other);
    } else if (state.level.isLink) {
      const [named] = listed(/ ~p\d+ /.exec(screen)?.[0] ?? '');
      expect(screen.includes('≁')).toBe(witnesses.length === 0);
      expect(witnesses.includes(named!)).toBe(witnesses.length > 0);
    }
    expect(stepAround(wholeOf(state.level), stepName(state.level))!.first).toEqual(
      state.level.first,
    );
  },
);

function* levelsIn(level: ProofLevel): Generator<ProofLevel> {
  yield level;
  for (let i = 0; i < level.size; i++) yield* levelsIn(level.part(i));
}

test.each([
  [6, 1],
  [6, 2],
  [5, 3],
  [6, 3],
])('every screen for n=%i and f=%i fits 80×24', (n, f) => {
  const start = opened({ n, f, rounds: f });
  const displays = [undefined, ...Array(n).keys()].flatMap((process) =>
    [false, true].map((hasExtraRound) => ({ process, hasExtraRound })),
  );
  for (const [i, level] of [start.level, ...sampled([...levelsIn(start.level)])].entries()) {
    const all = [
      ...displays.filter((it) => level.isLink || !it.hasExtraRound),
      { showsHelp: true },
    ];
    for (const display of level === start.level ? all : rotated(all, i)) {
      const screen = screenOf({ ...start, level, ...display }, SIZE, PLAIN).join('\n');
      if (screen.includes('There is more')) expect.fail(screen);
    }
  }
});

law([fc.integer({ min: 30, max: 90 }), fc.integer({ min: 10, max: 22 })], {
  numRuns: draws(IS_THOROUGH ? 80 : 24),
})(
  'a step that is too large says so, and scrolling reaches both ends of every line',
  (columns, rows) => {
    const size = { columns, rows };
    let state = pressed(opened({ n: 12, f: 10, rounds: 10 }), [...'987654', 'return']);
    const lines = printedScreen(state, columns, PLAIN).split('\n').filter(Boolean);
    const seen: string[] = [];
    for (const key of `${']'.repeat(45)}>>>>>>${'['.repeat(45)}`) {
      const screen = screenOf(state, size, PLAIN);
      expect(screen).toHaveLength(rows);
      expect(Math.max(...screen.map((it) => stringWidth(it)))).toBeLessThanOrEqual(columns);
      expect(screen.join()).toContain('There is more');
      seen.push(...screen);
      state = pressed(state, [key], size);
    }
    const widest = Math.max(...lines.map((it) => it.length));
    for (const line of lines) {
      expect(seen).toContain(line.slice(0, columns));
      expect(seen).toContain(line.slice(Math.max(0, widest - columns)));
    }
  },
);

test.each([
  ['down down down right', '4..8'],
  ['down left', '1..37'],
  ['space space b', '1'],
  ['7 8 backspace 7 return', '77'],
  ['7 7 return up up up down down down', '77'],
  ['9 9 9 return', '1..148'],
  ['end space', '148'],
])('the keys "%s" lead to step %s', (all, step) => {
  expect(stepName(pressed(opened({ n: 4, f: 2, rounds: 2 }), all.split(' ')).level)).toBe(step);
});

test('a view abbreviates long runs of processes and rounds', () => {
  const start = opened({ n: 30, f: 28, rounds: 28 });
  const screen = screenOf({ ...start, process: 0 }, { columns: 120, rows: 60 }, PLAIN).join('\n');
  expect(screen).toMatch(/^rounds 2\.\.28 {3}both {4}hears p1\.\.p29$/m);
});
