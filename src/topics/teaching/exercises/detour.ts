import type { ChainTable } from '../../../draw/table/table.js';
import type { Crash } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import type { DetourMessage } from '../../../similarity/generate/detour.js';
import { itemAt } from '../../../support/collections/item-at.js';
import { type Names, processName } from '../../../support/text/names.js';
import {
  type ExerciseSource,
  type ExerciseSteps,
  type MakeExercise,
  type PaperCopy,
  type PaperTask,
  sizeFor,
} from '../exercise.js';
import { exposureOf } from '../giveaways.js';
import type { Wording } from '../prose.js';
import type { DetourNames } from '../texts/en.js';
import { chainFile, executionsOf, formWithEnds, sameEnds } from './chain-steps.js';
import { resemblesDetour } from './detour-resemblance.js';
import { answerRow } from './paper-answers.js';
import { questionSteps } from './step-tables.js';

/** The positions of B and C, which students draw. No chain has fewer executions between A and D. */
const BLANKS = [1, 2];

/** The sender's lost messages of the last round would hide those of the receiver. */
const LOOK = { isSilenceBare: true };

/**
 * Shows two executions that differ in one message of the last round but one, and asks for a chain
 * between them. This is the induction step: the message's receiver must crash too.
 */
export const detourExercise: MakeExercise = (source) => {
  const { model, texts } = source;
  const { message, steps } = randomDetour(source);
  const ends = [itemAt(steps, 0), itemAt(steps, -1)];

  const words = texts.detour;
  const about = (sentence: (names: DetourNames) => string) => (names: Names) =>
    sentence({
      sender: processName(names, message.sender),
      receiver: processName(names, message.receiver),
      listener: processName(names, itemAt(steps, 1).witness ?? 0),
      bystander: processName(names, itemAt(steps, 2).witness ?? 0),
      round: message.round,
    });
  const hint = sizeFor(source.difficulty, [words.crashHint, () => words.stepHint, () => '']);
  const sentences = (...parts: readonly ((names: DetourNames) => string)[]): Wording =>
    about((names) => parts.flatMap((part) => part(names) || []).join(' '));

  const draw = questionSteps(model, steps, { ...LOOK, links: 'asked', blank: BLANKS });
  const onPaper = (copy: PaperCopy): readonly PaperTask[] => {
    const {
      key = [],
      picture,
      ...row
    } = answerRow(source, steps, { ...LOOK, drawn: BLANKS }, copy);
    return [
      { task: sentences(words.given) },
      { task: words.why, room: 3, key: [about(words.because)], credit: about(words.whyCredit) },
      {
        ...row,
        ...(picture && { picture: asDetour(picture) }),
        task: sentences(() => words.draw(model.f), hint),
        key: [about(words.links), about(words.others), ...key],
        credit: about(words.drawCredit),
      },
    ];
  };

  return {
    given: executionsOf(ends),
    exposure: exposureOf(model, {
      shown: ends,
      solution: steps,
      asksForAnyChain: true,
      isResembledBy: (executions) => resemblesDetour(model, executions),
    }),
    title: words.title,
    task: sentences(words.given, () => words.find, hint),
    picture: (isSolved, names) => asDetour(draw(isSolved, names)),
    onPaper,
    questions: [],
    chain: {
      form: formWithEnds(source, steps, BLANKS.length),
      solution: chainFile(source, steps),
      isDivisible: true,
      requirements: { ...sameEnds(model, steps), links: BLANKS.length + 1 },
    },
    answer: texts.example,
  };
};

/** Picks a message and the inputs, and returns a shortest detour that loses the message. */
function randomDetour({ model, random }: ExerciseSource): {
  readonly message: DetourMessage;
  readonly steps: ExerciseSteps;
} {
  const { rounds } = model;
  const processes = random.shuffled(processesOf(model));
  const sender = itemAt(processes, 0);
  const receiver = itemAt(processes, 1);
  const inputs = processes.map(() => random.below(2));

  // While the receiver crashes, it still reaches the listener, but not the bystander.
  const listener = itemAt(processes, 2);
  const bystander = itemAt(processes, 3);
  const allBut = (...excluded: readonly number[]): readonly number[] =>
    processesOf(model).filter((process) => !excluded.includes(process));
  const delivered: Crash = { process: sender, round: rounds, reaches: [] };
  const lost: Crash = { process: sender, round: rounds - 1, reaches: allBut(sender, receiver) };
  const hidden: Crash = {
    process: receiver,
    round: rounds,
    reaches: allBut(sender, receiver, bystander),
  };

  const chain = [
    { name: 'A', crashes: [delivered], witness: undefined },
    { name: 'B', crashes: [delivered, hidden], witness: listener },
    { name: 'C', crashes: [lost, hidden], witness: bystander },
    { name: 'D', crashes: [lost], witness: listener },
  ];
  const steps = chain.map(({ name, crashes, witness }, i) => ({
    index: BigInt(i),
    name,
    witness,
    execution: { inputs, crashes: crashes.toSorted((a, b) => a.process - b.process) },
  }));
  return { message: { sender, receiver, round: rounds - 1 }, steps };
}

function processesOf({ n }: Model): readonly number[] {
  return Array.from({ length: n }, (_, process) => process);
}

/** Arranges an exercise's row as a detour. It has no captions, because they are the answer. */
function asDetour(table: ChainTable): ChainTable {
  return { ...table, detour: {} };
}
