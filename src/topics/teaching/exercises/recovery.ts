import type { Diagram } from '../../../draw/model/diagram.js';
import { type Picture, single } from '../../../draw/model/picture.js';
import type { Event, Run } from '../../../model/events/run.js';
import type { Random } from '../../../support/random.js';
import { DEFAULT_NAMES, type Names, processName } from '../../../support/text/names.js';
import { crossing, keptBy } from '../../rollback-recovery/cut.js';
import { uselessCheckpoints } from '../../rollback-recovery/garbage.js';
import { type CheckpointPattern, patternOf, withCrashes } from '../../rollback-recovery/pattern.js';
import { type Recovery, recover } from '../../rollback-recovery/recovery.js';
import { recoveryPicture } from '../../rollback-recovery/report/picture.js';
import { stageDiagram } from '../../rollback-recovery/report/rollback-diagram.js';
import { simulate } from '../../rollback-recovery/simulate.js';
import { workload } from '../../rollback-recovery/workload.js';
import {
  type Difficulty,
  type Exercise,
  type ExerciseSource,
  firstInAnswers,
  listQuestion,
  type MakeExercise,
  type Question,
  shiftChoice,
  sizeFor,
} from '../exercise.js';
import type { SheetTexts } from '../texts/en.js';

/*
 * Exercises on rollback recovery. The `legacy` generators reproduce edition 1 of the worksheets,
 * which may already have been handed out.
 */

/** Shows a global checkpoint, and asks which messages are orphans. */
export const orphansExercise: MakeExercise = ({ random, difficulty, texts }) => {
  // A process's states end with its current one, so its last checkpoint is second to last.
  const lastCheckpoints = ({ states }: CheckpointPattern) =>
    states.map((it) => Math.max(0, it.length - 2));
  const orphansOf = (pattern: CheckpointPattern) =>
    crossing(pattern, lastCheckpoints(pattern)).orphans;
  const run = smallRun(random, difficulty, (it) => orphansOf(patternOf(it)).length > 0);
  const pattern = patternOf(run);
  const kept = keptBy(pattern, lastCheckpoints(pattern));
  const { title, task, question, key } = texts.orphans;
  const labels = run.messages.map((it) => it.label!);
  const found = orphansOf(pattern).map((m) => labels[m]!);
  const questions = [listQuestion(question, labels, found)];
  return {
    given: serialiseEvents(withCrashes(run, [])),
    title,
    task,
    // Only the line is drawn, because shading the undone events would single out the orphans.
    picture: (isSolved, names) =>
      annotatedPicture(run, isSolved ? found : [], key, names, stageDiagram(run, { kept }).cut),
    questions,
  };
};

/** Asks where each process restarts after a crash. */
export const recoveryLine: MakeExercise = ({ random, difficulty, texts }) => {
  const run = smallRun(random, difficulty, (it) => {
    // Some process must roll back because of an orphan, but not to its initial state.
    const targets = forcedStates(recover(it));
    return targets.length > 0 && !targets.includes(0);
  });
  return rollbackExercise(run, 'line', texts);
};

/** Shows a crash that undoes one checkpoint after another. */
export const dominoExercise: MakeExercise = ({ random, difficulty, texts }) =>
  rollbackExercise(dominoRun(random, difficulty), 'dominoes', texts);

/** The edition 1 version, in which a process might have no checkpoint to lose. */
export const legacyDominoes: MakeExercise = ({ random, difficulty, texts }) => {
  const run = smallRun(random, difficulty, (it) => {
    const recovery = recover(it);
    return forcedStates(recovery).includes(0) && recovery.steps.length > 2;
  });
  return rollbackExercise(run, 'dominoes', texts);
};

/**
 * The states to which orphans force processes back; 0 is the initial state. Runs are selected by
 * these states rather than by the recovery's verdict, which also counts initial checkpoints.
 * Changing that would change the exercises that a seed produces.
 */
function forcedStates({ steps }: Recovery): readonly number[] {
  return steps.filter(({ reason }) => reason.kind === 'orphan').map(({ to }) => to);
}

/** Asks which checkpoints are in no consistent cut. The run has both useless and useful ones. */
export const uselessExercise: MakeExercise = (source) => makeUselessExercise(source, 1);

/** The edition 1 version, in which every checkpoint could be useless. */
export const legacyUseless: MakeExercise = (source) => makeUselessExercise(source, 0);

function makeUselessExercise(
  { random, difficulty, texts, firstInChains }: ExerciseSource,
  minUseful: number,
): Exercise {
  const uselessIn = (run: Run) => uselessCheckpoints(patternOf(run));
  const isMixed = (run: Run) => {
    const { length } = uselessIn(run);
    return length > 0 && run.events.flatMap(checkpointsIn).length >= length + minUseful;
  };
  const run = withCrashes(smallRun(random, difficulty, isMixed), []);
  const all = run.events.flatMap((log, p) => checkpointsIn(log).map((it) => `p${p}.${it}`));
  const found = uselessIn(run).map((it) => `p${it.process}.${it.checkpoint}`);
  const { title, task, question, key } = texts.useless;
  const questions = [listQuestion(question, all, found)];
  return {
    given: serialiseEvents(run),
    title,
    task: (names) =>
      task(shiftChoice('p1.2', firstInAnswers(names, firstInChains)), processName(names, 1)),
    picture: (isSolved, names) => annotatedPicture(run, isSolved ? found : [], key, names),
    questions,
  };
}

/**
 * Draws a run, highlighting the `marked` messages (`m3`) and checkpoints (`p1.2`) as `key`
 * explains. Checkpoints also get a star, because their colour is lost in greyscale.
 */
function annotatedPicture(
  run: Run,
  marked: readonly string[],
  key: string,
  names: Names | undefined,
  cut?: Diagram['cut'],
): Picture {
  const plain = single({ run }, { remarks: marked.length > 0 ? [key] : [], names });
  const emphasis = 'changed' as const;
  const cells = plain.cells.map(({ diagram, ...cell }) => {
    const arrows = diagram.arrows.map((it) =>
      marked.includes(it.label!) ? { ...it, emphasis } : it,
    );
    const marks = diagram.marks.map((it) =>
      marked.includes(`p${it.at.row}.${it.text}`) ? { ...it, emphasis, text: `${it.text}*` } : it,
    );
    return { ...cell, diagram: { ...diagram, arrows, marks, cut } };
  });
  return { ...plain, cells };
}

function checkpointsIn(log: readonly Event[]): readonly string[] {
  return log.flatMap((event) => (event.kind === 'checkpoint' ? [event.label!] : []));
}

/**
 * Asks for each process's checkpoint on the recovery line: `0` for its initial state, or `-` if it
 * does not roll back. `kind` selects the wording and the space to write in.
 */
function rollbackExercise(run: Run, kind: 'line' | 'dominoes', texts: SheetTexts): Exercise {
  const recovery = recover(run);
  const { pattern, line, steps } = recovery;
  const { crash, restart, question, step } = texts.recovery;
  const questions = run.events.map((log, p): Question => {
    const state = pattern.states[p]![line[p]!]!;
    return {
      text: (names) => question(processName(names, p)),
      choices: ['0', ...checkpointsIn(log), '-'],
      answers: [state.kind === 'present' ? '-' : String(state.checkpoint)],
    };
  });
  const rollbackTexts = (names: Names) =>
    steps.map(({ process, to, reason }) =>
      step(
        processName(names, process),
        pattern.states[process]![to]!.checkpoint,
        reason.kind === 'orphan' ? run.messages[reason.message]!.label : undefined,
      ),
    );
  const subject = (names: Names = DEFAULT_NAMES) => ({
    run,
    names: run.events.map((_, p) => processName(names, p)),
  });
  const rule = (names: Names) => crash(processName(names, pattern.crashed[0]!));
  return {
    given: serialiseEvents(run),
    title: texts[kind].title,
    task: (names) => `${rule(names)} ${texts[kind].task} ${restart}`,
    quizTask: (names) => `${rule(names)} ${restart}`,
    picture: (isSolved, names) =>
      isSolved ? recoveryPicture(subject(names), recovery, false) : single({ run }, { names }),
    questions,
    // Explaining a domino effect takes more lines to write on.
    room: kind === 'dominoes' ? 4 : 1,
    answer: (names) => rollbackTexts(names).join(' '),
  };
}

/** Nearly every run of this size suits an exercise, so this many tries are enough. */
const MAX_TRIES = 2000;

/**
 * Generates a random run with uncoordinated checkpoints that suits an exercise. One process crashes
 * at the end.
 */
function smallRun(random: Random, difficulty: Difficulty, isSuitable: (run: Run) => boolean): Run {
  const processes = sizeFor(difficulty, [2, 3, 3]);
  const messages = sizeFor(difficulty, [5, 7, 10]);
  for (let i = 0; i < MAX_TRIES; i++) {
    const seed = random.below(2 ** 31 - 1);
    const load = workload({ processes, messages, interval: 3, seed });
    const run = labelRun(
      withCrashes(simulate(load, 'uncoordinated').run, [random.below(processes)]),
    );
    if (isSuitable(run)) return run;
  }
  throw new Error('no small run is useful for this exercise');
}

/**
 * Generates a run with a domino effect. After some random messages, each process receives a message
 * in the interval in which it sent the previous one, and then takes a checkpoint. Undoing the last
 * send therefore undoes all of these in turn.
 */
export function dominoRun(random: Random, difficulty: Difficulty): Run {
  const events: Event[][] = [[], [], []];
  const messages: Run['messages'][number][] = [];
  const otherThan = (p: number) => (p + 1 + random.below(2)) % 3;
  // Adds a message, and a checkpoint after its receipt. Returns the sender.
  const deliver = (from: number, to: number) => {
    const message = messages.push({ from, to, lost: false }) - 1;
    events[from]!.push({ kind: 'send', message });
    events[to]!.push({ kind: 'receive', message }, { kind: 'checkpoint' });
    return from;
  };
  for (let i = sizeFor(difficulty, [1, 2, 3]); i > 0; i--) {
    const from = random.below(3);
    // A checkpoint after the send stops the cascade here, so the answer is seldom all 0.
    events[deliver(from, otherThan(from))]!.push({ kind: 'checkpoint' });
  }
  let sender = random.below(3);
  for (let i = sizeFor(difficulty, [3, 4, 7]); i > 0; i--)
    sender = deliver(otherThan(sender), sender);
  return labelRun(withCrashes({ events, messages }, [sender]));
}

/** Serialises the order of all events. */
function serialiseEvents({ events }: Run): string {
  const word = (event: Event) => `${event.kind}${'message' in event ? event.message : ''}`;
  return events.map((log) => log.map(word).join()).join(';');
}

/** Labels a run's messages, and numbers each process's checkpoints. */
function labelRun({ messages, events }: Run): Run {
  return {
    messages: messages.map((message, m) => ({ ...message, label: `m${m + 1}` })),
    events: events.map((log) => {
      let count = 0;
      return log.map(
        (event): Event =>
          event.kind === 'checkpoint' ? { ...event, label: String(++count) } : event,
      );
    }),
  };
}
