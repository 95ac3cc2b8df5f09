import type { Model } from '../../../kernel/model/model.js';
import { nameIn } from '../../../model/notation/parse.js';
import type { NamePattern } from '../../../model/notation/pattern.js';
import type { CheckedChain } from '../../../proof/check/checked-chain.js';
import type { Goal } from '../../../proof/verdict/goal.js';
import type { ProofStatus } from '../../../report/chain/status.js';
import type { GeneralFigure } from '../../../report/figure-content/table/general-proof.js';
import type { LevelsOptions } from '../../../report/figure-content/table/levels-picture.js';
import type { DrawnStatements } from '../../../report/figure-content/table/statements-picture.js';
import type { Chain } from '../../../similarity/chain/chain.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import type { MissingChain } from '../../chain/described-chain.js';
import type { InputFile } from '../../framework/input/input.js';
import type { StatedModel } from '../../model/model-of.js';
import type { QuestionOptions } from '../../model/question.js';
import type { ProofFile } from '../../proof/find-proof.js';

/** What `draw` has read, before a figure is chosen for it. */
export type DrawSubject = ExcerptSubject | FaultySubject | GeneralSubject;

/** A subject that has consecutive executions to show. */
export type ExcerptSubject = ListSubject | FileSubject | ComputedSubject;

/** A model, and how the user's text numbers its processes. */
export interface Numbered {
  readonly model: Model;
  /** The number of the first process, as set by `--first` or by a file. */
  readonly first: number | undefined;
}

/** Executions that the command line writes out or names, or those of a detour. */
export interface ListSubject extends Numbered {
  readonly kind: 'list';
  readonly excerpt: Excerpt;
  /** The name with variables, such as α_j^1, if the executions are exactly its members. */
  readonly family?: NamePattern | undefined;
  readonly status?: undefined;
}

/** The selected part of a chain file as it is written, even if a link is invalid. */
export interface FileSubject extends Numbered {
  readonly kind: 'file';
  readonly excerpt: Excerpt;
  readonly checked: CheckedChain;
  /** The generated chain with the same links, if the file's plan can only be found from that. */
  readonly generated: Chain | undefined;
  readonly status: ProofStatus;
}

/** A valid chain whose executions are computed on demand, so that it may have any length. */
export interface ComputedSubject extends Numbered {
  readonly kind: 'computed';
  readonly chain: Chain;
  /** The indices of the first and the last selected execution. */
  readonly range: { readonly from: bigint; readonly to: bigint };
  /** Whether sameview chose the witnesses. Otherwise a file describes the chain. */
  readonly isGenerated: boolean;
  readonly annotations: Annotations;
  readonly status?: ProofStatus;
}

/** A file whose error leaves no chain to draw. */
export interface FaultySubject extends MissingChain {
  readonly kind: 'faulty';
  readonly file: InputFile;
  readonly status?: undefined;
}

/** The textbook's proof for any n or any f, or one of its families for any n. */
export interface GeneralSubject {
  readonly kind: 'general';
  readonly size: 'anyN' | 'anyF';
  readonly family: GeneralFigure | undefined;
  readonly status?: undefined;
}

/** A chain file or a proof with lemmas, and the model in which to read it. */
export interface OpenProof extends ProofFile {
  readonly options: StatedModel & QuestionOptions & Pick<Goal, 'isQuoted'>;
}

/** What is known about a chain beyond its links. */
export interface Annotations
  extends Pick<
    LevelsOptions,
    'isSketch' | 'isTextbook' | 'ownLabels' | 'definitions' | 'hasOwnWitness'
  > {
  /** The file's statements, if a figure should show them instead of the chain's levels. */
  readonly statements?: DrawnStatements | undefined;
}

/** Returns the family that these operands name, if they are one name for several executions. */
export function familyIn(operands: readonly string[], { steps }: Excerpt): NamePattern | undefined {
  const [name, another] = operands;
  return name !== undefined && another === undefined && steps.length > 1 ? nameIn(name) : undefined;
}

/** Counts the links between the selected executions. */
export function linksIn(subject: ExcerptSubject): bigint {
  return subject.kind === 'computed'
    ? subject.range.to - subject.range.from
    : BigInt(subject.excerpt.steps.length - 1);
}
