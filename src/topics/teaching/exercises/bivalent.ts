import type { Value } from '../../../kernel/model/execution.js';
import { allInputs } from '../../../model/failures/every-execution.js';
import { groupBy } from '../../../support/collections/groups.js';
import { Random } from '../../../support/random.js';
import { type Names, processName, valueName } from '../../../support/text/names.js';
import { type MakeExercise, type Question, sizeFor } from '../exercise.js';
import { worded } from '../prose.js';
import { saltedSeed } from '../salted-seed.js';
import type { SheetTexts } from '../texts/en.js';

/*
 * The algorithms of this exercise flood all inputs for f+1 rounds and then apply a decision rule.
 * All correct processes end up knowing the same inputs. Only those of crashed processes can be
 * missing, and any f can be. So valences follow from the rule alone, without running anything.
 */

/** Maximum n, because the exercise goes through all 2^n inputs. */
export const MAX_BIVALENT_PROCESSES = 8;

/** The inputs that a process knows, by process. It knows at least its own. */
type KnownInputs = readonly (Value | undefined)[];

type RuleName = keyof SheetTexts['bivalent']['rules'];

/** The value and the process that a rule favours. Most rules use only one of them. */
export interface RuleBias {
  readonly value: Value;
  readonly process: number;
}

/** Every rule decides a known input, so every algorithm solves consensus. */
export const DECISION_RULES: Readonly<
  Record<RuleName, (known: KnownInputs, bias: RuleBias) => Value>
> = {
  extreme: (known, { value }) => preferring(known, value),
  majority: (known, { value }) => majorityOf(known) ?? value,
  first: (known, { process }) => firstFrom(known, process),
  leader: (known, { value, process }) => known[process] ?? preferring(known, value),
  chair: (known, { process }) => majorityOf(known) ?? firstFrom(known, process),
  deputies: (known, { value, process }) => known[process] ?? majorityOf(known) ?? value,
};

const RULES_BY_DIFFICULTY = [
  ['extreme'],
  ['majority', 'first', 'leader'],
  ['chair', 'deputies'],
] as const;

/** Describes an algorithm, and asks for the valence of some initial configurations. */
export const bivalent: MakeExercise = (source) => {
  const { difficulty, texts } = source;
  const { n, f } = source.model;
  // The first draws from nearby seeds are correlated, and they select the algorithm.
  const random = new Random(saltedSeed(source.random.below(2 ** 30), 'bivalent'));
  const words = texts.bivalent;
  const name = random.pick<RuleName>(
    sizeFor<readonly RuleName[]>(difficulty, RULES_BY_DIFFICULTY),
  )!;
  const bias = { value: random.below(2), process: random.below(n) };
  const decide = (known: KnownInputs) => DECISION_RULES[name](known, bias);
  const crashSets = setsOfUpTo(f, n);
  const all = [...allInputs(n, 2)].map((inputs) => {
    const value = decide(inputs);
    // A smallest set of processes whose crash, before they send anything, changes the decision.
    const silent = crashSets.find(
      (set) => decide(inputs.map((it, p) => (set.includes(p) ? undefined : it))) !== value,
    );
    const valence = silent ? 'bivalent' : `${value}-valent`;
    return { inputs: inputs.join(''), value, silent, valence };
  });
  const groups = [...groupBy(all, (it) => it.valence).values()];
  const asked = sampleFromGroups(groups, sizeFor(difficulty, [4, 6, 8]), random).sort((a, b) =>
    a.inputs < b.inputs ? -1 : 1,
  );
  const questions = asked.map(
    ({ inputs, value, silent, valence }): Question => ({
      text: words.question(inputs),
      choices: ['0-valent', '1-valent', 'bivalent'],
      answers: [valence],
      both: 'bivalent',
      hint: words.hint(f),
      reason: (names) =>
        silent
          ? words.isBivalent(
              inputs,
              [value, 1 - value].map((it) => valueName(names, it)),
              silent.map((p) => processName(names, p)),
            )
          : words.isUnivalent(inputs, value, f),
    }),
  );
  const order = (names: Names) =>
    Array.from({ length: n }, (_, i) => processName(names, (bias.process + i) % n));
  // A bias that the rule ignores must not make two variants count as different.
  const decisions = all.map(({ valence }) => valence[0]).join('');
  return {
    given: `${name} ${f} ${decisions} ${asked.map((it) => it.inputs)}`,
    title: words.title,
    task: (names) => words.task(n, f, words.rules[name](bias.value, order(names), names)),
    questions,
    answer: (names) =>
      [words.method(f), ...questions.map((it) => worded(it.reason!, names))].join(' '),
  };
};

function preferring(known: KnownInputs, value: Value): Value {
  return known.includes(value) ? value : 1 - value;
}

/** Undefined on a tie. */
function majorityOf(known: KnownInputs): Value | undefined {
  const margin = known.filter((it) => it === 1).length - known.filter((it) => it === 0).length;
  return margin === 0 ? undefined : Number(margin > 0);
}

/** The first known input in the cyclic order that starts at `process`. */
function firstFrom(known: KnownInputs, process: number): Value {
  return [...known.slice(process), ...known].find((it) => it !== undefined)!;
}

/** The sets of up to `maxSize` processes, the smallest first. */
function setsOfUpTo(maxSize: number, n: number): readonly (readonly number[])[] {
  return [...allInputs(n, 2)]
    .map((bits) => [...bits.keys()].filter((p) => bits[p] === 1))
    .filter((set) => set.length <= maxSize)
    .sort((a, b) => a.length - b.length);
}

/** Takes one item from each group and the rest from random groups, so small groups show up too. */
function sampleFromGroups<T>(
  groups: readonly (readonly T[])[],
  count: number,
  random: Random,
): T[] {
  const shuffledGroups = groups.map((it) => [...random.shuffled(it)]);
  const taken = shuffledGroups.map((it) => it.pop()!);
  while (taken.length < count)
    taken.push(random.pick(shuffledGroups.filter((it) => it.length > 0))!.pop()!);
  return taken;
}
