import type { Model } from '../../kernel/model/model.js';
import { type Definitions, isTextbookName } from '../../model/notation/definitions.js';
import { type IndexValues, modelValues } from '../../model/notation/index-expression.js';
import type { ExecutionPattern } from '../../model/notation/pattern.js';
import { hasTextbookExecution } from '../../model/notation/textbook-name.js';
import { FamilyEllipsis } from '../read/family-ellipsis.js';
import type { ParsedTerm } from '../read/terms.js';
import type { InstanceList, StatementInstance } from './instances.js';

/*
 * A wrong link is reported even in a file that is too large, so the error for its size normally has
 * to wait until the links have been checked. The textbook's one-round proof is known to have no
 * wrong link, and the indices of its names are enough to recognise and count it. No accepted
 * verdict rests on this, because the kernel still checks every link of such a chain.
 */

/** Statements that follow the textbook's chain from α^0 to α^n, one execution after another. */
export interface TextbookProof {
  readonly executions: number;
  /** Each instance of each ellipsis, in order. All of them run over linked members. */
  readonly ellipses: readonly PlacedEllipsis[];
}

interface PlacedEllipsis {
  readonly ellipsis: FamilyEllipsis;
  /** The term after the ellipsis. */
  readonly end: ParsedTerm;
}

/** A part of the textbook's chain. Its ends are given by their number of links from α^0. */
interface Segment extends Pick<TextbookProof, 'ellipses'> {
  readonly from: number;
  readonly to: number;
}

/** Returns undefined for any other statements, valid or not. It builds no execution. */
export function recogniseTextbookProof(
  lists: readonly InstanceList[],
  definitions: Definitions,
): TextbookProof | undefined {
  const { model } = definitions;
  const isPlain = definitions.size === 0 && lists.every((it) => hasPlainSigns(it.statement.terms));
  if (!isPlain || !hasTextbookProof(model)) {
    return undefined;
  }

  const ellipses: PlacedEllipsis[] = [];
  let links = 0;
  for (const instance of lists.flatMap((list) => list.instances)) {
    const segment = segmentOf(instance, definitions);
    if (segment?.from !== links) {
      return undefined;
    }
    ellipses.push(...segment.ellipses);
    links = segment.to;
  }

  const isWhole = links === model.n * linksPerProcess(model);
  return isWhole ? { executions: links + 1, ellipses } : undefined;
}

/** Whether the textbook's names form a chain that proves the bound in a model. */
export function hasTextbookProof({ n, f, rounds, failures, problem }: Model): boolean {
  const mayCrash = f >= 1 && failures !== 'message-loss';
  return mayCrash && n >= f + 2 && rounds === 1 && problem === undefined;
}

/** The part of the chain that an instance follows, if it does so forwards. */
function segmentOf(
  { statement: { terms, patterns }, variables }: StatementInstance,
  definitions: Definitions,
): Segment | undefined {
  const { model } = definitions;
  const values = { ...modelValues(model), ...variables };
  const from = indexInChain(patterns[0], values, model);
  if (from === undefined) {
    return undefined;
  }

  const ellipses: PlacedEllipsis[] = [];
  let to = from;
  for (const [i, term] of terms.entries()) {
    if (isEllipsis(term)) {
      continue;
    }

    const start = isEllipsis(terms[i - 1]) ? terms[i - 2] : undefined;
    if (start) {
      const ellipsis = FamilyEllipsis.between(start, term, variables, definitions);
      if (ellipsis === undefined) {
        return undefined;
      }
      ellipses.push({ ellipsis, end: term });
      to += ellipsis.length;
    } else if (term.sign === '~') {
      to++;
    }

    if (indexInChain(patterns[i], values, model) !== to) {
      return undefined;
    }
  }
  return { from, to, ellipses };
}

/** Whether terms are joined only by = and by ~ without a witness, with ~ around each ellipsis. */
function hasPlainSigns(terms: readonly ParsedTerm[]): boolean {
  return terms.every((term, i) => {
    const { sign, witness } = term;
    if (i === 0) {
      return sign === undefined;
    }
    const isLink = sign === '~' && witness === undefined;
    const touchesEllipsis = isEllipsis(term) || isEllipsis(terms[i - 1]);
    return isLink || (!touchesEllipsis && (sign === '=' || sign === undefined));
  });
}

function isEllipsis(term: ParsedTerm | undefined): boolean {
  return term?.value.kind === 'ellipsis';
}

/** The number of links from α^0 to an execution, if the pattern is only its textbook name. */
function indexInChain(
  pattern: ExecutionPattern | undefined,
  values: IndexValues,
  model: Model,
): number | undefined {
  const name = pattern?.failures.length === 0 ? pattern.start : undefined;
  if (name?.kind !== 'name' || !isTextbookName(name)) {
    return undefined;
  }

  const letter = name.letter === 'α' ? 'α' : 'β';
  const i = name.upper[0]?.valueIn(values);
  const j = name.lower[0]?.valueIn(values) ?? 0;
  if (i === undefined || !hasTextbookExecution({ letter, i, j }, model)) {
    return undefined;
  }
  return letter === 'α' ? i * linksPerProcess(model) + j : (i + 1) * linksPerProcess(model) - j;
}

/** It takes n−1 links to silence a process, one to change its input, and n−1 to restore it. */
function linksPerProcess({ n }: Model): number {
  return 2 * n - 1;
}
