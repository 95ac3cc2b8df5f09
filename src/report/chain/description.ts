import type { VerdictWord } from '../../proof/verdict/judge.js';
import type { Finding, Screen } from '../answer.js';
import type { CheckVerdict } from './check-report.js';

/** What a checker says about a proof. Only `withVerdict` makes an answer of it. */
export interface ProofDescription {
  readonly text: (screen: VerdictScreen) => string;
  readonly data: ProofDetails;
  readonly findings: readonly Finding[];
  /** A sentence for the end of the hint, if the proof rules out too few rounds. */
  readonly roundsAdvice?: string | undefined;
}

/** A screen, and the word that starts the verdict's line. */
export interface VerdictScreen extends Screen {
  readonly verdict: VerdictWord;
}

/** The JSON for one file and size, without the fields that come from the verdict. */
export interface ProofDetails extends Omit<CheckVerdict, 'verdict' | 'verified' | 'shortfalls'> {
  readonly file: string;
  readonly [detail: string]: unknown;
}
