import { mayLackLink } from '../check/checked-chain.js';
import { codeOf } from '../faults/faults.js';
import { type ChainStatement, isOnLine, namesIn } from '../statements/statement.js';
import type { FaultyDraft } from './draft.js';
import type { DraftTerm } from './draft-terms.js';
import { isTrivial } from './scored-draft.js';
import type { DraftScorer } from './scorer.js';

/**
 * The terms that may have the slip, line by line, the likeliest first. On the line of a false link,
 * only an edit to that link or to a clause can make it true.
 */
export function* suspectTerms(
  draft: FaultyDraft,
  scorer: DraftScorer,
): Generator<readonly DraftTerm[]> {
  const { terms, failing, fault } = draft;
  const link = terms.slice(Math.max(0, failing - 1), failing + 1);
  // An ellipsis has no tokens, and its links depend on the terms around it.
  const isOneLink =
    codeOf(fault).startsWith('link.') && link.every(({ tokens }) => tokens.length > 0);
  const isRelevant = (term: DraftTerm): boolean =>
    link.includes(term) || term.tokens[0]?.kind === 'bound';
  for (const line of suspectLines(draft, scorer)) {
    const onLine = terms.filter(({ body }) => body.line === line);
    yield isOneLink && line === draft.at.line ? onLine.filter(isRelevant) : onLine;
  }
}

/** The lines that may have the slip, the likeliest first. */
function suspectLines(
  draft: FaultyDraft,
  { statements, original }: DraftScorer,
): readonly number[] {
  const { terms, at, fault, checked } = draft;
  const body = [...new Set(terms.map((term) => term.body.line))];
  const upwards = body.filter((it) => it <= terms[draft.failing]!.body.line).reverse();
  // A wrong execution may still be similar to the one before it, so the next link fails instead.
  if (!checked.statements) return upwards.slice(0, 2);
  if (statements.length === 0 || original.unreadable.length > 0) return upwards;
  const linesOf = (statement: ChainStatement): readonly number[] => [
    ...body.filter((it) => isOnLine(statement, it)),
    ...statement.clauses.map(({ line }) => line.number).toReversed(),
  ];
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
  const trivial = [...original.signs.values()].filter(isTrivial).map(({ term }) => term);
  const idle = statements.filter((it) => it.terms.some((term) => trivial.includes(term)));
  return [...new Set([...idle.flatMap(linesOf), ...roots, ...upwards, ...body])];
}

/** The definitions that some statements use, also through other definitions, from the last up. */
function definitionsFor(
  users: readonly ChainStatement[],
  all: readonly ChainStatement[],
): readonly ChainStatement[] {
  const used = new Set(users.flatMap(namesIn).map(({ letter }) => letter));
  const found: ChainStatement[] = [];
  for (const statement of all.toReversed()) {
    if (!statement.definition || !used.has(statement.definition.name.letter)) continue;
    found.push(statement);
    for (const { letter } of namesIn(statement)) used.add(letter);
  }
  return found;
}
