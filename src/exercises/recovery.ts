import { single } from '../draw/picture.js';
import { rollback } from '../draw/rollback.js';
import { recoveryPicture } from '../present/rollback-recovery/picture.js';
import type { Random } from '../random.js';
import { withCrashes } from '../rollback-recovery/crash.js';
import { crossing } from '../rollback-recovery/cut.js';
import { type CheckpointPattern, patternOf } from '../rollback-recovery/pattern.js';
import { type Recovery, recover } from '../rollback-recovery/recovery.js';
import { simulate } from '../rollback-recovery/simulate.js';
import { uselessCheckpoints } from '../rollback-recovery/useless.js';
import { workload } from '../rollback-recovery/workload.js';
import type { NamedRun } from '../run/named-run.js';
import type { Event, Run } from '../run/run.js';
import {
  answersOf,
  type Difficulty,
  type MakeExercise,
  type Question,
  sizeFor,
} from './exercise.js';

/** Checkpoints of all processes, taken together: which messages are orphans? */
export const orphans: MakeExercise = ({ random, difficulty }) => {
  const cutOf = ({ states }: CheckpointPattern) => states.map((it) => Math.max(0, it.length - 2));
  const orphansOf = (run: Run) => crossing(patternOf(run), cutOf(patternOf(run))).orphans;
  const run = smallRun(random, difficulty, (it) => orphansOf(it).length > 0);
  const pattern = patternOf(run);
  const kept = cutOf(pattern).map((state, p) => pattern.states[p]![state]!.kept);
  const picture = rollback(run, [{ kept }], 'The last checkpoints');
  const questions = [
    {
      text: 'The orphans:',
      answers: [
        orphansOf(run)
          .map((m) => run.messages[m]!.label)
          .join(', '),
      ],
    },
  ];
  return {
    title: 'Which messages are orphans?',
    task:
      'Every process goes back to its last checkpoint, which is the dashed line. An orphan is a ' +
      'message that is received before the line, but sent after it.',
    asked: picture,
    solved: picture,
    questions,
    answer: answersOf(questions),
  };
};

/** A crash: where does each process go on? */
export const recoveryLine: MakeExercise = ({ random, difficulty }) => {
  const run = smallRun(random, difficulty, (it) => recover(it).extent === 'propagated');
  return {
    title: 'Find the recovery line',
    task:
      `${crashWords(run)} It goes back to its last checkpoint. Nobody may have received a ` +
      'message that was not sent, so others may have to go back, too. Draw the recovery line, ' +
      `and write down the number of the checkpoint from which each process goes on${CODES}`,
    ...recoveryOf(run, false),
  };
};

/** A crash that drives another process back to its initial state: domino by domino. */
export const dominoes: MakeExercise = ({ random, difficulty }) => {
  const run = smallRun(random, difficulty, (it) => {
    const { extent, steps } = recover(it);
    return extent === 'domino' && steps.length > 2;
  });
  return {
    title: 'Dominoes by hand',
    task:
      `${crashWords(run)} Note one domino after the other: who goes back, to which checkpoint, ` +
      'and because of which orphan. From which checkpoint does each process go on in the ' +
      `end${CODES}`,
    ...recoveryOf(run, true),
    room: 6,
  };
};

/** Which checkpoints can never be used? */
export const useless: MakeExercise = ({ random, difficulty }) => {
  const uselessIn = (run: Run) => uselessCheckpoints(patternOf(run));
  const run = smallRun(random, difficulty, (it) => uselessIn(it).length > 0);
  const found = uselessIn(run).map((it) => `p${it.process}.${it.checkpoint}`);
  const questions = [{ text: 'The useless checkpoints:', answers: [found.join(', ')] }];
  return {
    title: 'Which checkpoints are useless?',
    task:
      'A checkpoint is useless if no recovery line can contain it, whoever crashes. Write p1.2 ' +
      'for the second checkpoint of p1.',
    asked: single({ run }),
    solved: single({ run }),
    questions,
    answer: answersOf(questions),
  };
};

/** How to write down where a process goes on. */
const CODES = ' (0: its initial state; -: it does not go back).';

function crashWords({ events }: Run): string {
  return `p${events.findIndex((log) => log.at(-1)?.kind === 'crash')} crashes at the end.`;
}

function recoveryOf(run: Run, steps: boolean) {
  const subject: NamedRun = { run, names: run.events.map((_, p) => `p${p}`) };
  const recovery = recover(run);
  const questions = run.events.map((_, p) => restartQuestion(recovery, p));
  return {
    asked: single({ run }),
    solved: recoveryPicture(subject, recovery, steps),
    questions,
    answer: answersOf(questions),
  };
}

function restartQuestion({ pattern, line }: Recovery, process: number): Question {
  const { kind, checkpoint } = pattern.states[process]![line[process]!]!;
  return {
    text: `p${process}:`,
    answers: [kind === 'present' ? '-' : String(checkpoint)],
  };
}

/** Nearly every run of this size has what an exercise needs, so these are enough. */
const TRIES = 2000;

/**
 * A random run with uncoordinated checkpoints (slides, Uncoordinated Checkpointing) that has what
 * an exercise needs. In the end one process crashes.
 */
function smallRun(random: Random, difficulty: Difficulty, isUseful: (run: Run) => boolean): Run {
  const processes = sizeFor(difficulty, [2, 3, 3]);
  const messages = sizeFor(difficulty, [5, 7, 10]);
  for (let i = 0; i < TRIES; i++) {
    const seed = random.below(2 ** 31 - 1);
    const load = workload({ processes, messages, interval: 3, seed });
    const run = named(withCrashes(simulate(load, 'uncoordinated').run, [random.below(processes)]));
    if (isUseful(run)) return run;
  }
  throw new Error('no small run is useful for this exercise');
}

/** The run with names for its messages, and numbers for the checkpoints of each process. */
function named({ messages, events }: Run): Run {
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
