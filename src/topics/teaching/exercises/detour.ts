import { asDetour } from '../../../draw/table/detour.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { type DetourMessage, messageDetour } from '../../../similarity/generate/detour.js';
import { itemAt } from '../../../support/collections/item-at.js';
import { type Names, processName } from '../../../support/text/names.js';
import {
  type ExerciseSource,
  type ExerciseSteps,
  type MakeExercise,
  type PaperCopy,
  type PaperTask,
  type ShortestChains,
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
      shortest: shortestDetours(model, message, itemAt(steps, 0).execution.inputs),
      requirements: { ...sameEnds(model, steps), links: BLANKS.length + 1 },
    },
    answer: texts.example,
  };
};

/** A shortest detour hides the receiver's last message from any one bystander. */
function shortestDetours(
  model: Model,
  message: DetourMessage,
  inputs: Execution['inputs'],
): ShortestChains {
  const others = [...inputs.keys()].filter((p) => p !== message.sender && p !== message.receiver);
  const detours = others.map((bystander, i) => {
    const listener = itemAt(others, i - 1);
    const steps = messageDetour(model, message, inputs, [{ to: bystander, witness: listener }]);
    return steps.map(({ execution }) => execution);
  });

  const first = itemAt(detours, 0);
  const between = detours.flatMap((executions) => executions.slice(1, -1));
  return { from: itemAt(first, 0), to: itemAt(first, -1), links: first.length - 1, between };
}

/** Picks a message and the inputs, and returns a shortest detour that loses the message. */
function randomDetour({ model, random }: ExerciseSource): {
  readonly message: DetourMessage;
  readonly steps: ExerciseSteps;
} {
  const processes = random.shuffled(Array.from({ length: model.n }, (_, process) => process));
  const sender = itemAt(processes, 0);
  const receiver = itemAt(processes, 1);
  const inputs = processes.map(() => random.below(2));

  // While the receiver crashes, it still reaches the listener, but not the bystander.
  const listener = itemAt(processes, 2);
  const bystander = itemAt(processes, 3);
  const message = { sender, receiver, round: model.rounds - 1 };
  const chain = messageDetour(model, message, inputs, [{ to: bystander, witness: listener }]);

  const steps = chain.map(({ execution, witness }, i) => ({
    index: BigInt(i),
    name: 'ABCD'.charAt(i),
    witness,
    execution: { inputs, crashes: execution.crashes.toSorted((a, b) => a.process - b.process) },
  }));
  return { message, steps };
}
