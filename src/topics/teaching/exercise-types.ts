import type { MakeExercise } from './exercise.js';
import { bivalent } from './exercises/bivalent.js';
import { brokenRule } from './exercises/broken-rule.js';
import { detourExercise } from './exercises/detour.js';
import { fillInWitness } from './exercises/fill-in-witness.js';
import { lastLinks } from './exercises/last-links.js';
import { missingExecution } from './exercises/missing-execution.js';
import { legacyChosen, legacyProposals, mayBeChosen, proposals } from './exercises/multi-paxos.js';
import { nextExecution } from './exercises/next-execution.js';
import { noWitnessExercise } from './exercises/no-witness.js';
import {
  dominoExercise,
  legacyDominoes,
  legacyUseless,
  orphansExercise,
  recoveryLine,
  uselessExercise,
} from './exercises/recovery.js';
import { shorterChain } from './exercises/shorter-chain.js';
import { viewExercise } from './exercises/view-exercise.js';
import { wrongStep } from './exercises/wrong-step.js';
import type { SheetTexts } from './texts/en.js';

/** All exercises, by command-line name. The subject determines the title and preface. */
export const EXERCISES = {
  witness: { subject: 'chain', make: fillInWitness },
  missing: { subject: 'chain', make: missingExecution },
  mistake: { subject: 'chain', make: wrongStep },
  next: { subject: 'chain', make: nextExecution },
  'too-big': { subject: 'chain', make: noWitnessExercise },
  continue: { subject: 'chain', make: lastLinks },
  shorter: { subject: 'chain', make: shorterChain },
  view: { subject: 'views', make: viewExercise },
  orphans: { subject: 'recovery', make: orphansExercise },
  line: { subject: 'recovery', make: recoveryLine },
  useless: { subject: 'recovery', make: uselessExercise },
  dominoes: { subject: 'recovery', make: dominoExercise },
  proposals: { subject: 'paxos', make: proposals },
  chosen: { subject: 'paxos', make: mayBeChosen },
  rule: { subject: 'paxos', make: brokenRule },
  bivalent: { subject: 'valence', make: bivalent },
  detour: { subject: 'chain', make: detourExercise },
} as const satisfies Record<string, { subject: keyof SheetTexts['subjects']; make: MakeExercise }>;

export type ExerciseName = keyof typeof EXERCISES;

export const EXERCISE_NAMES = Object.keys(EXERCISES) as readonly ExerciseName[];

/**
 * The edition 1 generators. They still run before their results are replaced, so that a seed gives
 * the same remaining exercises in every edition.
 */
export const FIRST_EDITION: Partial<Record<ExerciseName, MakeExercise>> = {
  useless: legacyUseless,
  dominoes: legacyDominoes,
  proposals: legacyProposals,
  chosen: legacyChosen,
};

/**
 * The latest version of the exercise generators. Earlier editions remain available, so that old
 * worksheets can still be graded. Edition 2 has forms for short answers, which edition 1 leaves on
 * paper. It also asks for a minimum number of links in `mistake` and `continue`. Edition 3 replaces
 * each exercise that overlaps an earlier one. Edition 4 makes `mistake` and `too-big` depend on
 * what messages pass on, gives `witness` no common answer, and never shows both ends of `continue`.
 */
export const LATEST_EDITION = 4;

/** What `grade SEED` assumes, and the latest edition that a worksheet's footer may not name. */
export const DEFAULT_EDITION = 2;

/** The maximum size of a worksheet. Larger executions are illegible on paper. */
export const SHEET_LIMITS = { processes: 8, rounds: 6, exercises: 50 } as const;

/** Whether this edition keeps one exercise from giving away the answer to another. */
export function avoidsGiveaways(edition: number): boolean {
  return edition >= 3;
}

/**
 * The exercises that each subject name expands to. Do not add new exercises here, because that
 * would change worksheets that have already been handed out.
 */
export const SUBJECTS: Readonly<Record<string, readonly ExerciseName[]>> = {
  chain: ['witness', 'missing', 'mistake', 'next', 'too-big', 'continue', 'shorter'],
  views: ['view'],
  recovery: ['orphans', 'line', 'useless', 'dominoes'],
  paxos: ['proposals', 'chosen', 'rule'],
  valence: ['bivalent'],
};

/** Minimum chain length that supports every exercise. */
export const MIN_LINKS = 8n;

export const DEFAULT_EXERCISES: readonly ExerciseName[] = ['witness', 'missing', 'mistake', 'next'];
