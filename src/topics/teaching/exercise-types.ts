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
 * The first generators of these exercises. They still run before their results are replaced, so
 * that the other exercises of a handed-out worksheet draw the same random numbers.
 */
export const LEGACY_GENERATORS: Partial<Record<ExerciseName, MakeExercise>> = {
  useless: legacyUseless,
  dominoes: legacyDominoes,
  proposals: legacyProposals,
  chosen: legacyChosen,
};

/** The maximum size of a worksheet. Larger executions are illegible on paper. */
export const SHEET_LIMITS = { processes: 8, rounds: 6, exercises: 50 } as const;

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
