import { isSame } from '../../model/notation/same-execution.js';
import type { FixEdit } from '../../support/input/diagnostic.js';
import { mayLackLink } from '../check/checked-chain.js';
import { codeOf } from '../faults/faults.js';
import type { InstanceList } from '../statements/instances.js';
import { type ChainStatement, isOnLine } from '../statements/statement.js';
import { bodyLines, codeIn, type FaultyDraft } from './draft.js';

/**
 * The lines that may have the slip, the likeliest first.
 * @param statements those of the draft, or none if it is a plain chain or has a syntax error
 */
export function suspectLines(
  draft: FaultyDraft,
  statements: readonly ChainStatement[],
): readonly number[] {
  const { lines, at, fault, checked, model } = draft;
  const body = bodyLines(lines);
  const upwards = body.filter((it) => it <= at.line).reverse();
  // A wrong execution may still be similar to the one before it, so the next link fails instead.
  if (!checked.statements) return upwards.slice(0, 2);
  if (statements.length === 0) return upwards;
  const linesOf = (statement: ChainStatement): readonly number[] =>
    body.filter((it) => isOnLine(statement, it));
  const failing = statements.filter((it) => isOnLine(it, at.line));
  const near = [
    ...upwards.slice(0, 1),
    ...[...failing, ...definitionsFor(failing, statements)].flatMap(linesOf),
  ];
  // Wrong inputs come from the first definitions, on which the others build.
  const isAboutInputs = /^(claim\.(start|end)|execution\.input)/.test(codeOf(fault));
  const roots = statements
    .filter((it) => isAboutInputs && it.definition?.body.start.kind === 'inputs')
    .flatMap(linesOf);
  if (!mayLackLink({ code: codeOf(fault) })) return [...new Set([...roots, ...near])];
  // Every statement holds, so one of them says less than its author thinks.
  const idle = (checked.statements.file?.lines ?? []).filter((it) => hasIdleStep(it, model.rounds));
  return [
    ...new Set([...idle.flatMap((it) => linesOf(it.statement)), ...roots, ...upwards, ...body]),
  ];
}

/** The definitions that some statements use, also through other definitions, from the last up. */
function definitionsFor(
  users: readonly ChainStatement[],
  all: readonly ChainStatement[],
): readonly ChainStatement[] {
  const lettersIn = ({ patterns }: ChainStatement): readonly string[] =>
    patterns.flatMap((it) => (it?.start.kind === 'name' ? it.start.letter : []));
  const used = new Set(users.flatMap(lettersIn));
  const found: ChainStatement[] = [];
  for (const statement of all.toReversed()) {
    if (!statement.definition || !used.has(statement.definition.name.letter)) continue;
    found.push(statement);
    for (const letter of lettersIn(statement)) used.add(letter);
  }
  return found;
}

/** Whether a ~ or ≈ has the same execution on both sides in every instance. */
function hasIdleStep({ statement, instances }: InstanceList, rounds: number): boolean {
  return statement.terms.some(
    ({ sign }, i) =>
      (sign === '~' || sign === '≈') &&
      instances.every(({ executions }) => {
        const [before, after] = executions.slice(i - 1);
        return before && after && isSame(before, after, rounds);
      }),
  );
}

/** On the line of a false link, only an edit to that link or to a clause can make it true. */
export function relevanceTest({ lines, at, fault }: FaultyDraft): (edit: FixEdit) => boolean {
  const code = codeIn(lines[at.line - 1]);
  if (!codeOf(fault).startsWith('link.') || /…|\.\.\.|dots|for/.test(code)) return () => true;
  const signs = [...code.matchAll(/[~≈]/g)].map((it) => it.index + 1);
  const own = signs.findLastIndex((it) => it <= at.column);
  const start = signs[own - 1] ?? 0;
  const end = signs[own + 1] ?? Infinity;
  return ({ line, column }) => line !== at.line || (start <= column && column < end);
}
