import type { Algorithm } from '../../algorithm/algorithm.js';
import type { MessageStructure } from '../../algorithm/messages/structure.js';
import { PLAIN_DATA } from '../../algorithm/messages/structure.js';
import type { BatchedSteps, PlayHistories } from './batch.js';
import type { PlainProgram } from './plain-program.js';
import type { SideEffects } from './side-effects.js';
import type { TestedCode } from './tested-code.js';
import { COST } from './work-meter.js';

/**
 * Everything that sameview needs to know about the way in which an algorithm's code runs. The
 * searches ask this record, and never infer an ability from anything else. Each way to run an
 * algorithm is tested in `test/topics/algorithms/isolation/conformance.e2e.test.ts`.
 */
export interface Language {
  /**
   * What the algorithm's functions take as a state.
   * - `objects`: the real state, which a search may copy, compare and look into.
   * - `numbers`: a number from the code's own process, which gives equal states the same one.
   * - `histories`: the number of a history, which that process replays to rebuild the state.
   */
  readonly states: 'objects' | 'numbers' | 'histories';
  readonly messages: MessageStructure;
  /** The work of one call in a search, in the units of a `WorkMeter`. */
  readonly callCost: number;
  /** Present if a search should send many steps per round trip. */
  readonly batched?: BatchedSteps;
  /** Present if whole histories should be sent in batches, to check a search's steps. */
  readonly playHistories?: PlayHistories | undefined;
  readonly code: ModuleCode | ExternalCode;
  readonly tested?: TestedCode | undefined;
}

/** JavaScript in this thread, which `module-state` watches for data outside the states. */
export interface ModuleCode {
  readonly kind: 'module';
  /** The user's own object. */
  readonly original: Algorithm;
  /** The functions that its `forProblem` returned. */
  readonly replaced?: Partial<Algorithm>;
  /** Runs its module again and returns the new object. Missing if only the object was given. */
  readonly instantiate?: (() => Algorithm) | undefined;
}

/** Code in another process, whose loader watches it and makes its plain runs. */
export interface ExternalCode {
  readonly kind: 'external';
  /** Called before each search or replay. Returns what its result assumes. */
  prepare(setting: { readonly assumeStateless?: boolean | undefined }): SideEffects;
  /** Missing if the runs of this algorithm are plain already. */
  readonly plain?: PlainProgram;
}

/** The field that holds an algorithm's language. A wrapper that copies the algorithm keeps it. */
export const LANGUAGE = Symbol('language');

/** An algorithm that has not declared a language is a JavaScript object. */
export function languageOf(algorithm: Algorithm & { readonly [LANGUAGE]?: Language }): Language {
  return algorithm[LANGUAGE] ?? javaScript({ original: algorithm });
}

/** The language of an algorithm that runs in this thread. */
export function javaScript(code: Omit<ModuleCode, 'kind'>, tested?: TestedCode): Language {
  return {
    states: 'objects',
    messages: PLAIN_DATA,
    callCost: COST.call,
    code: { kind: 'module', ...code },
    tested,
  };
}

/** The module of a JavaScript algorithm, or undefined if its code runs in another process. */
export function moduleCodeOf(algorithm: Algorithm): ModuleCode | undefined {
  const { code } = languageOf(algorithm);
  return code.kind === 'module' ? code : undefined;
}
