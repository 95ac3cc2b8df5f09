import { type Code, topicCode } from '../../support/input/codes.js';
import type { AlgorithmCode } from '../algorithms/codes.js';

/** This topic's diagnostic codes and their meanings. `explanations/` has their examples. */
export const TEACHING_CODES = {
  'submission.missing': 'a student has not submitted one part of the assignment',
  'submission.twice': 'a student has submitted several files for one part',
  'submission.part': 'a file name does not identify a part',
  'submission.other-part': 'the file for one part contains the answer to another part',
  'submission.rounds': 'a submitted algorithm takes more rounds than its test allows',
  'submission.bundled': "a submitted algorithm imports sameview's bundled algorithms",
  'submission.not-a-file': 'a submitted file is a symbolic link or a device, so it was not read',
  'submission.other-sheet':
    "an answer is for a different worksheet, or the student's worksheet is unknown",
  'answer.wrong': 'a line of an answer form is wrong or blank',
  'answer.unclear': 'a line that may be part of an answer cannot be parsed',
} as const;

/** A grade may also have the code of a faulty chain or algorithm. */
export type TeachingCode = keyof typeof TEACHING_CODES | AlgorithmCode | Code;

/** Lets a diagnostic have one of these codes. The compiler rejects an unknown one. */
export const teachingCode = topicCode<TeachingCode>;
