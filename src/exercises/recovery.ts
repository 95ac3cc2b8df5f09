import { single } from '../draw/picture.js';
import { rollback } from '../draw/rollback.js';
import { recoveryPicture } from '../present/rollback-recovery/picture.js';
import { crossing } from '../rollback-recovery/cut.js';
import { type CheckpointPattern, patternOf } from '../rollback-recovery/pattern.js';
import { recover } from '../rollback-recovery/recovery.js';
import { uselessCheckpoints } from '../rollback-recovery/useless.js';
import type { Event, Run } from '../run/run.js';
import type { Exercise, ExerciseSource, MakeExercise } from './exercise.js';
import { answersOf, listQuestion, processChoices, type Question } from './question.js';
import { dominoRun, eventsOf, smallRun } from './small-run.js';
import type { SheetTexts } from './texts/en.js';

/** Checkpoints of all processes, taken together: which messages are orphans? */
export const orphans: MakeExercise = ({ random, difficulty, texts }) => {
  const cutOf = ({ states }: CheckpointPattern) => states.map((it) => Math.max(0, it.length - 2));
  const orphansOf = (pattern: CheckpointPattern) => crossing(pattern, cutOf(pattern)).orphans;
  const run = smallRun(random, difficulty, (it) => orphansOf(patternOf(it)).length > 0);
  const pattern = patternOf(run);
  const kept = cutOf(pattern).map((state, p) => pattern.states[p]![state]!.kept);
  const { title, task, question } = texts.orphans;
  const names = run.messages.map((it) => it.label!);
  const questions = [
    listQuestion(
      question,
      names,
      orphansOf(pattern).map((m) => names[m]!),
    ),
  ];
  return {
    given: eventsOf(withoutCrash(run)),
    title,
    task,
    get asked() {
      return rollback(run, [{ kept }], title);
    },
    get solved() {
      return this.asked;
    },
    questions,
    answer: answersOf(questions, texts),
  };
};

/** A crash: where does each process go on? */
export const recoveryLine: MakeExercise = ({ random, difficulty, texts }) => {
  const run = smallRun(random, difficulty, (it) => recover(it).extent === 'propagated');
  return recoveryOf(run, 'line', texts);
};

/** A crash that undoes one checkpoint after the other. */
export const dominoes: MakeExercise = ({ random, difficulty, texts }) =>
  recoveryOf(dominoRun(random, difficulty), 'dominoes', texts);

/** The same in the first edition, where a process may have had no checkpoint to lose. */
export const anyDominoes: MakeExercise = ({ random, difficulty, texts }) => {
  const run = smallRun(random, difficulty, (it) => {
    const { extent, steps } = recover(it);
    return extent === 'domino' && steps.length > 2;
  });
  return recoveryOf(run, 'dominoes', texts);
};

/** Which checkpoints are in no consistent set? Some are, and some are not. */
export const useless: MakeExercise = (source) => uselessAmong(source, 1);

/** The same in the first edition, where all could be useless. */
export const anyUseless: MakeExercise = (source) => uselessAmong(source, 0);

function uselessAmong(
  { random, difficulty, texts }: ExerciseSource,
  fewestUseful: number,
): Exercise {
  const uselessIn = (run: Run) => uselessCheckpoints(patternOf(run));
  const isMixed = (run: Run) => {
    const { length } = uselessIn(run);
    return length > 0 && run.events.flatMap(checkpointsIn).length >= length + fewestUseful;
  };
  const run = withoutCrash(smallRun(random, difficulty, isMixed));
  const all = run.events.flatMap((log, p) => checkpointsIn(log).map((it) => `p${p}.${it}`));
  const found = uselessIn(run).map((it) => `p${it.process}.${it.checkpoint}`);
  const { title, task, question } = texts.useless;
  const questions = [listQuestion(question, all, found)];
  return {
    given: eventsOf(run),
    title,
    task,
    get asked() {
      return single({ run });
    },
    get solved() {
      return this.asked;
    },
    questions,
    answer: answersOf(questions, texts),
  };
}

function withoutCrash({ events, messages }: Run): Run {
  return { messages, events: events.map((log) => log.filter((it) => it.kind !== 'crash')) };
}

function checkpointsIn(log: readonly Event[]): readonly string[] {
  return log.flatMap((event) => (event.kind === 'checkpoint' ? [event.label!] : []));
}

function recoveryOf(run: Run, kind: 'line' | 'dominoes', texts: SheetTexts): Exercise {
  const recovery = recover(run);
  const { pattern, line, steps } = recovery;
  const { crash, restart, question, step } = texts.recovery;
  const questions = run.events.map((log, p): Question => {
    const state = pattern.states[p]![line[p]!]!;
    return {
      text: question(`p${p}`),
      choices: ['0', ...checkpointsIn(log), '-'],
      answers: [state.kind === 'present' ? '-' : String(state.checkpoint)],
    };
  });
  const fallen = steps.map(({ process, to, reason }) =>
    step(
      `p${process}`,
      pattern.states[process]![to]!.checkpoint,
      reason.kind === 'orphan' ? run.messages[reason.message]!.label : undefined,
    ),
  );
  const rule = crash(`p${pattern.crashed[0]}`);
  return {
    given: eventsOf(run),
    title: texts[kind].title,
    task: `${rule} ${texts[kind].task} ${restart}`,
    quizTask: `${rule} ${restart}`,
    get asked() {
      return single({ run });
    },
    get solved() {
      return recoveryPicture({ run, names: processChoices(run.events.length) }, recovery, false);
    },
    questions,
    room: kind === 'dominoes' ? 4 : 0,
    answer: fallen.join(' '),
  };
}
