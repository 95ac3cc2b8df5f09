import type { TeachingCode } from '../codes.js';
import { type Marking, type ReviewCause, simpleMarking } from '../grading/grade.js';

/**
 * Why an algorithm's grade stays open for manual review (`title`), what the instructor can do
 * (`action`), and what the student can do (`hint`).
 */
export const REVIEW_REASONS = {
  import: {
    title: 'the file fails while it is imported',
    action: 'install what it needs, or remove the code that fails, and grade again',
    hint:
      'submit every file that it needs, and run no code on import (in Python, put it under ' +
      'if __name__ == "__main__":)',
  },
  syntax: {
    title: 'the program has a syntax error',
    action: 'set the points, or grade again with a newer version if the program needs one',
    hint: 'check the spelling, and use only what this version of the language has',
  },
  exception: {
    title: 'the algorithm throws an exception or exits',
    action: 'set the points if it is a mistake, or provide what the program needs and grade again',
    hint: 'correct the error, and use only the standard library and the files that you submit',
  },
  result: {
    title: 'a function does not return a valid result',
    action: 'set the points if it is a mistake, or adapt the function and grade again',
    hint: 'return the same types as the starter file does',
  },
  message: {
    title: 'the algorithm sends a message that sameview cannot copy',
    action: 'make it send plain data and grade again, or set the points',
    hint: 'send plain data, such as numbers, strings, lists and records',
  },
  interface: {
    title: 'the file does not have the required interface',
    action: 'adapt it and grade again, or set the points',
    hint: 'keep the names and parameters of the starter file',
  },
  early: {
    title: 'the algorithm decides in time, but does not set "early"',
    action: 'add it and grade again, or set the points',
    hint: 'write "early = True" (JavaScript: "early: true"), so that early decisions count',
  },
  ignored: {
    title: 'a part of the file does not have the effect that it suggests',
    action: 'correct it and grade again, or set the points',
    hint: 'keep the names and places of the starter file',
  },
  style: {
    title: 'the algorithm may only fail because of the way in which it is written',
    action: 'adapt it and grade again, or set the points',
    hint: 'write the functions as the starter file does',
  },
  signatures: {
    title: 'the signatures are not written as required',
    action: 'adapt them and grade again, or set the points',
    hint: 'write a signature as a record with a field "signer", and only sign for yourself',
  },
  'side-effect': {
    title: 'the algorithm uses more than its own state and messages',
    action: 'check whether that affects a result, and set the points',
    hint:
      "keep all data in the process's state and send plain values; do not change global " +
      'variables or received messages, and do not use clocks or random numbers',
  },
  rules: {
    title: "the assignment's rules fail",
    action: 'fix the rules and grade again',
    hint: 'this is an error in the assignment, not in your answer',
  },
  incomplete: {
    title: 'the search did not finish',
    action: 'raise the test\'s "limit", "totalTimeout" or "memory", or add "unproven" to "accept"',
    hint: 'a smaller state makes the search faster',
  },
  assumption: {
    title: 'the proof needs an assumption',
    action: 'if you agree with it, add its kind to the test\'s "accept" and grade again',
    hint: 'no counterexample was found under this assumption',
  },
  bundled: {
    title: "the submission imports sameview's own algorithms",
    action: "check whether the algorithm is the student's own, and set the points",
    hint: 'write the algorithm yourself',
  },
  'which-file': {
    title: 'it is not clear which file or class is the answer',
    action: 'remove the others or rename the answer, and grade again',
    hint: 'submit one algorithm, in a file that is named after the part',
  },
} as const satisfies Readonly<Record<string, ReviewCause & { readonly hint: string }>>;

export type ReviewReason = keyof typeof REVIEW_REASONS;

/** The part of a cause that the instructor reads. */
export function reviewOf(cause: ReviewReason): ReviewCause {
  const { title, action } = REVIEW_REASONS[cause];
  return { title, action };
}

/** An answer that stays open for one reason. */
export function markForReview(
  cause: ReviewReason,
  code: TeachingCode,
  message: string,
  hint: string = REVIEW_REASONS[cause].hint,
): Marking {
  return { ...simpleMarking('open', code, message, hint), review: reviewOf(cause) };
}
