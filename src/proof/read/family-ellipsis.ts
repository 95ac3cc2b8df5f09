import { Checker } from '../../kernel/chain/checker.js';
import type { Execution } from '../../kernel/model/execution.js';
import { type Definitions, indicesOf, isTextbookName } from '../../model/notation/definitions.js';
import { IndexSum, type IndexValues, modelValues } from '../../model/notation/index-expression.js';
import { executionOf } from '../../model/notation/instantiate.js';
import {
  bareNameOf,
  type ExecutionPattern,
  formatPattern,
  type NamePattern,
} from '../../model/notation/pattern.js';
import { constantDifference } from '../../model/notation/region.js';
import type { LinkTest } from '../../similarity/link/link-test.js';
import type { ParsedTerm } from './terms.js';

/**
 * One instance of an ellipsis between two members of a family that differ in one index, as in
 * `α_1^i ~ … ~ α_{n-1}^i`. If each member is linked to the next, it stands for those links.
 */
export class FamilyEllipsis {
  /** The number of links between its ends. */
  readonly length: number;
  readonly #start: number;
  readonly #direction: number;

  /** Returns undefined for any other ellipsis. */
  static between(
    from: ParsedTerm,
    to: ParsedTerm,
    variables: IndexValues | undefined,
    definitions: Definitions,
  ): FamilyEllipsis | undefined {
    const [one, other] = [from, to].map(
      ({ value }) => value.kind === 'pattern' && bareNameOf(value.pattern),
    );
    if (!one || !other) return undefined;
    const first = inFamilyOf(other, one, definitions);
    const last = inFamilyOf(one, other, definitions);
    if (first.letter !== last.letter || first.lower.length !== last.lower.length) return undefined;
    if (first.upper.length !== last.upper.length) return undefined;
    const differs = (it: IndexSum, i: number): boolean =>
      constantDifference(it.sum, indicesOf(last)[i]!.sum) !== 0;
    const [index, another] = indicesOf(first).filter(differs);
    if (index === undefined || another) return undefined;
    const values = { ...modelValues(definitions.model), ...variables };
    return new FamilyEllipsis(first, last, indicesOf(first).indexOf(index), values, definitions);
  }

  /** @param position which of the names' indices changes */
  private constructor(
    readonly first: NamePattern,
    last: NamePattern,
    readonly position: number,
    readonly values: IndexValues,
    readonly definitions: Definitions,
  ) {
    this.#start = indicesOf(first)[position]!.valueIn(values);
    const distance = indicesOf(last)[position]!.valueIn(values) - this.#start;
    this.length = Math.abs(distance);
    this.#direction = Math.sign(distance);
  }

  /** The member after this many links. */
  member(links: number): ExecutionPattern {
    const { first, position } = this;
    const index = new IndexSum(String(this.#start + this.#direction * links));
    const indices = indicesOf(first).with(position, index);
    const lower = indices.slice(0, first.lower.length);
    const start = { ...first, lower, upper: indices.slice(lower.length) };
    return { start, failures: [], variables: [], at: 0 };
  }

  /** Whether a process is a witness of the first link, if the members are linked. */
  startsWithWitness(witness: IndexSum): boolean {
    const { values, definitions } = this;
    const [before, after] = [0, 1].map((it) => executionOf(this.member(it), values, definitions));
    const checker = new Checker(definitions.model);
    checker.push(before!);
    return checker.push(after!, witness.valueIn(values) - definitions.first) === undefined;
  }

  /** Why the ellipsis states no links, if it does not. */
  obstacle(test: LinkTest): string | undefined {
    const name = (links: number): string => formatPattern(this.member(links), this.values);
    let before: Execution | undefined;
    for (let links = 0; links <= this.length; links++) {
      const member = executionOf(this.member(links), this.values, this.definitions);
      if (member === undefined || !test.isValid(member))
        return `there is no execution ${name(links)}`;
      if (before && !isLinked(before, member, test))
        return `${name(links - 1)} and ${name(links)} are not linked`;
      before = member;
    }
    return undefined;
  }
}

/** Opposite α_j^i, the name α^i counts as α_0^i. Opposite β_j^i, so does α^{i+1} as β_0^i. */
function inFamilyOf(member: NamePattern, name: NamePattern, definitions: Definitions): NamePattern {
  const areBuiltIn = [member, name].every((it) => isTextbookName(it) && !definitions.isOwn(it));
  if (!areBuiltIn || name.letter !== 'α' || name.lower.length >= member.lower.length) return name;
  const distance = constantDifference(name.upper[0]!.sum, member.upper[0]!.sum);
  const isEnd = distance === (member.letter === 'β' ? 1 : 0);
  return isEnd ? { ...member, lower: [new IndexSum('0')] } : name;
}

function isLinked(before: Execution, after: Execution, test: LinkTest): boolean {
  const isLink = test.isLink(before, after, undefined);
  if (isLink !== undefined) return isLink;
  const checker = new Checker(test.model);
  return (checker.push(before) ?? checker.push(after)) === undefined;
}
