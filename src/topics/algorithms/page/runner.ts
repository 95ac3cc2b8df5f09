import type { Work } from '../../../support/work.js';
import type { AlgorithmSubject, RunPlace } from './place.js';
import type { QUESTIONS } from './questions.js';
import type { ShownRun } from './shown-run.js';

/** What an algorithm's page can request, such as running one execution or searching them all. */
export type PageQuestion = keyof typeof QUESTIONS;
export type AnswerTo<Q extends PageQuestion> =
  ReturnType<(typeof QUESTIONS)[Q]> extends Work<infer A> ? A : never;

export interface RunnerRequest {
  readonly question: PageQuestion;
  readonly subject: AlgorithmSubject;
  readonly place: RunPlace;
}

export type RunnerReply<Answer = AnswerTo<PageQuestion>> =
  { readonly answer: Answer } | { readonly error: string } | { readonly steps: number };

/** Answers one of the page's questions at a time. A new question cancels the previous one. */
export interface AlgorithmRunner {
  /** `onReply` gets any number of progress reports, and then one answer or error. */
  ask<Q extends PageQuestion>(
    question: Q,
    place: RunPlace,
    onReply: (reply: RunnerReply<AnswerTo<Q>>) => void,
  ): void;
  /** Cancels the current question, whose `onReply` is then not called again. */
  stop(): void;
}

/**
 * Where a page gets its answers. Either it can run the algorithm, and starts a runner for each kind
 * of question that it asks at the same time, or it has a recording of one execution.
 */
export type AnswerSource =
  { readonly newRunner: () => AlgorithmRunner } | { readonly recording: ShownRun };

/** Runs an algorithm for a page that has only a recording. The site's playground offers Python. */
export interface RunnerOffer {
  newRunner(subject: AlgorithmSubject): AlgorithmRunner;
  /** Stops all runners for good. */
  close(): void;
}

/** The frame element in which a page looks for such an offer. */
export interface OfferingFrame {
  runners?: RunnerOffer | undefined;
}
