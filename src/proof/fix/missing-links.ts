import { type Execution, isUnanimous } from '../../kernel/model/execution.js';
import { type Definitions, indicesOf } from '../../model/notation/definitions.js';
import { modelValues, variablesOf } from '../../model/notation/index-expression.js';
import { executionOf } from '../../model/notation/instantiate.js';
import { formatNumbered } from '../../model/notation/notation.js';
import { formatPattern } from '../../model/notation/pattern.js';
import { executionKey } from '../../model/notation/same-execution.js';
import { textbookNameOf } from '../../model/notation/textbook-name.js';
import { smallLinks } from '../../similarity/connect/small-links.js';
import { compare } from '../../similarity/link/comparison.js';
import type { FixEdit } from '../../support/input/diagnostic.js';
import { editedLines } from '../../support/input/fix.js';
import type { Work } from '../../support/work.js';
import type { ChainContents } from '../check/checked-chain.js';
import { onlyInformer } from '../faults/explain-rejection.js';
import {
  codeIn,
  type FaultyDraft,
  type FixCandidate,
  inserting,
  replacing,
  tokensOf,
} from './draft.js';
import { hasOwnLine } from './draft-terms.js';
import type { OwnNotation } from './own-notation.js';
import { describeRoute } from './route.js';

/** The maximum number of links that take the place of the invalid one. */
const MAX_LINKS = 6;

/** The maximum number of members of one definition that are looked through for names. */
const MAX_MEMBERS = 1000;

/** The executions that are missing before a step, unless that step has variables or is a gap. */
export function* missingLinks(notation: OwnNotation): Work<readonly FixCandidate[]> {
  const { fault, model, at, checked, terms, failing } = notation.draft;
  const { sign, witness } = terms[failing]!;
  if (fault.kind !== 'rejected' || fault.isGap || at.variables || !sign) return [];
  const { before, execution, fault: cause } = fault.rejected;
  if (!before || !execution || !('standings' in cause)) return [];
  const nameOf = yield* namesIn(notation.draft);
  const ends = [before, execution] as const;
  const path =
    (yield* smallLinks(model, ends, MAX_LINKS, (between) => nameOf(between) !== undefined)) ??
    (yield* smallLinks(model, ends, MAX_LINKS));
  if (path === undefined || path.length < 3) return [];
  // A proof ends where all inputs are 1, so links that lead on from there are a detour.
  const { claim, to } = checked.requirements;
  const passed = path.slice(failing > 1 ? 0 : 1, -1);
  if (claim !== 'similar' && !to && passed.some((between) => isUnanimous(between, 1))) return [];
  const witnesses = path.slice(1).map((after, i) => compare(model, path[i]!, after).witnesses);
  if (witnesses.some((processes) => processes.length === 0)) return [];
  const witnessEdits = witnesses.map(([process]) =>
    witness ? [notation.edit(witness, String(process! + checked.first))] : [],
  );
  const steps = path.slice(1, -1).map((between, i) => {
    const name = nameOf(between);
    const text = name ? notation.name(name) : formatNumbered(between, checked.first);
    return stepLike(notation.draft, witnessEdits[i]!, text);
  });
  const insertion = { ...steps[0]!, text: steps.map(({ text }) => text).join('') };
  const keepsWitness = 'witness' in cause && witnesses.at(-1)!.includes(cause.witness);
  const edits = [insertion, ...(keepsWitness ? [] : witnessEdits.at(-1)!)];
  const missing = steps.length === 1 ? 'an execution' : `${steps.length} executions`;
  const route = describeRoute(model, path, checked.first);
  const advice = onlyInformer(cause.standings) ? route : `with one change per link, ${route}`;
  const question = `${advice}. Did you leave out ${missing} before this one?`;
  return [{ edits, question, added: steps.length }];
}

/**
 * Inserts a step that is written like the failing one. If that has a line to itself, the whole line
 * is copied, so that a table gets another row.
 */
function stepLike(
  { lines, terms, failing }: FaultyDraft,
  witnessEdits: readonly FixEdit[],
  execution: string,
): FixEdit {
  const { sign, body } = terms[failing]!;
  const { line, from, to } = sign!;
  const isAlone = hasOwnLine(terms[failing]!, terms);
  const code = lines.with(
    line - 1,
    isAlone ? codeIn(lines[line - 1]) : lines[line - 1]!.slice(0, to),
  );
  const edits = isAlone ? [...witnessEdits, replacing(body, execution)] : witnessEdits;
  const copy = editedLines(code, edits)[line - 1]!;
  return isAlone
    ? inserting(line, 0, `${copy}\n`)
    : inserting(line, from, `${copy.slice(from)} ${execution} `);
}

/** Returns a function that gives an execution the name that it has in a draft, if it has one. */
export function* namesIn(
  draft: Pick<FaultyDraft, 'terms' | 'model'> & { readonly checked: ChainContents },
): Work<(execution: Execution) => string | undefined> {
  const definitions = draft.checked.definitions!;
  const defined = yield* definedNames(definitions);
  const usesTextbook =
    tokensOf(draft, 'letter').some(({ text }) => 'αβ'.includes(text)) &&
    definitions.namesWith('α').length === 0;
  return (execution) =>
    defined.get(executionKey(execution, draft.model.rounds)) ??
    (usesTextbook ? textbookNameOf(execution) : undefined);
}

function* definedNames(definitions: Definitions): Work<ReadonlyMap<string, string>> {
  const { model, assignments } = definitions;
  const names = new Map<string, string>();
  for (const { name } of definitions.all) {
    const variables = variablesOf(indicesOf(name));
    const pattern = { start: name, failures: [], variables, at: 0 };
    let members = 0;
    for (const member of assignments.of({ variables, conditions: [], patterns: [pattern] })) {
      yield 0;
      if (++members > MAX_MEMBERS) break;
      const execution = member && executionOf(pattern, member.values, definitions);
      const key = execution && executionKey(execution, model.rounds);
      if (key && !names.has(key))
        names.set(key, formatPattern(pattern, { ...modelValues(model), ...member.values }));
    }
  }
  return names;
}
