import { IndexSum, type IndexValues, modelValues } from '../../model/notation/index-expression.js';
import { instantiate, type PatternContext } from '../../model/notation/instantiate.js';
import type { ExecutionPattern } from '../../model/notation/pattern.js';
import { type FaultyDraft, inserting } from '../fix/draft.js';
import { type ChainStatement, isOnLine } from '../statements/statement.js';
import type { FaultCause } from './cause.js';

/**
 * Only some instances of a statement crash a process twice, as `α^i p_i@2 p_{n-1}@2` does for
 * i=n-1. The hint names the condition that excludes them and keeps the most others.
 */
export function collidingCrashesCause(draft: FaultyDraft): FaultCause | undefined {
  const { checked, model, at } = draft;
  const { definitions, statements } = checked;
  const list = statements?.file?.lines.find(({ statement }) => isOnLine(statement, at.line));
  if (!list || !definitions || !at.variables) {
    return undefined;
  }

  const known = modelValues(model);
  const example = { ...known, ...at.variables };
  const { patterns } = list.statement;
  const pattern = patterns.find((it) => it && secondCrashIn(it, example, definitions));
  const second = pattern && secondCrashIn(pattern, example, definitions);
  if (!second) {
    return undefined;
  }

  const instances = list.instances.map(({ variables }) => ({ ...known, ...variables }));
  const colliding = instances.filter((values) => secondCrashIn(pattern, values, definitions));
  const [best] = spellingsOf(second, pattern, example)
    .map((other) => {
      const isEqual = (values: IndexValues): boolean =>
        other.valueIn(values) === second.valueIn(values);
      const kept = instances.filter((values) => !isEqual(values)).length;
      return { other, kept: colliding.every(isEqual) ? kept : 0 };
    })
    .sort((a, b) => b.kept - a.kept);
  if (!best?.kept) {
    return undefined;
  }

  const sides = second.variables.length > 0 ? [second, best.other] : [best.other, second];
  return excluding(sides.map(({ text }) => text).join(' ≠ '), list.statement, draft);
}

/** The index of the process that a pattern crashes for the second time, if there is one. */
function secondCrashIn(
  pattern: ExecutionPattern,
  values: IndexValues,
  context: PatternContext,
): IndexSum | undefined {
  const instance = instantiate(pattern, values, context);
  if (instance.kind !== 'missing') {
    return undefined;
  }
  const why = instance.why();
  return 'code' in why && why.code === 'execution.crashed-twice'
    ? pattern.failures.find(({ process }) => process.at === instance.at)?.process
    : undefined;
}

/** The ways in which the first crash may name the same process. It may be hidden in a name. */
function spellingsOf(
  second: IndexSum,
  { failures, variables }: ExecutionPattern,
  example: IndexValues,
): readonly IndexSum[] {
  const process = second.valueIn(example);
  const shifted = variables.map((variable) => {
    const offset = process - new IndexSum(variable).valueIn(example);
    return offset === 0 ? variable : `${variable}${offset > 0 ? '+' : ''}${offset}`;
  });
  const written = failures.map((failure) => failure.process.text);
  return [...written, ...shifted, String(process)].map((text) => new IndexSum(text));
}

/** Adds a condition at the end of the statement, because a heading may cover others too. */
function excluding(
  condition: string,
  statement: ChainStatement,
  { terms }: FaultyDraft,
): FaultCause {
  const last = terms.findLast(({ body }) => isOnLine(statement, body.line));
  const endsWithClause = last?.tokens[0]?.kind === 'bound';
  const addition = `${endsWithClause ? ',' : ' for'} ${condition}`;
  const remedy = endsWithClause ? `"${condition}" to the clause` : `the clause "for ${condition}"`;
  return {
    hint: `a process crashes only once, so add ${remedy} to exclude such instances`,
    edits: last && [inserting(last.body.line, last.body.to, addition)],
  };
}
