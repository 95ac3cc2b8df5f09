import type { Model } from '../../../kernel/index.js';
import { isTextbookName } from '../../../model/notation/definitions.js';
import { modelValues } from '../../../model/notation/index-expression.js';
import { formatName, type NamePattern } from '../../../model/notation/pattern.js';
import { senderName, textbookDefinitions } from '../../../proof/levels/textbook-names.js';
import { list } from '../../../support/text/list.js';
import { DEFAULT_NAMES, type Names, processName, valueName } from '../../../support/text/names.js';
import { mathematics, renumberingText } from '../statement-rows.js';
import { type NameScope, notationLine, redefinesTextbookNames } from '../step-titles.js';
import type { PlannedStep, TableOptions } from './planned-row.js';
import { equationsFor } from './title-definitions.js';

/** A definition with more equations keeps only the first and the last ones. */
const MAX_EQUATIONS = 4;

/** Defines a family by the author's equations, or else in the textbook's words. */
export function familyDefinition(
  family: NamePattern,
  members: readonly PlannedStep[],
  scope: NameScope,
  { names = DEFAULT_NAMES }: TableOptions,
): string {
  const { model, definitions } = scope;
  if (isTextbookName(family) && !redefinesTextbookNames(definitions)) {
    return (
      lossDefinition(family, model, names) ??
      textbookDefinitions(formatName(family), model, names).join(' ')
    );
  }

  // A built-in family's sentence would use names to which the author has given another meaning.
  const all = definitions?.isOwn(family)
    ? equationsFor(members, scope).map(mathematics)
    : members.map((member) => notationLine(member, { first: definitions?.first }));
  const equations = all.length > MAX_EQUATIONS ? [...all.slice(0, 2), '…', ...all.slice(-1)] : all;
  const renumbering = renumberingText(definitions?.first ?? 0, names) ?? [];
  return [`Let ${list(equations)}.`, renumbering].flat().join(' ');
}

/**
 * Defines α_j^i or β_j^i for the family's own indices. Returns undefined if no message is lost, or
 * if an index is a sum, which the sentence has no place for.
 */
function lossDefinition(family: NamePattern, model: Model, names: Names): string | undefined {
  const [j] = family.lower;
  const [i] = family.upper;
  if (j === undefined || i === undefined) {
    return undefined;
  }
  const hasOneSender = i.variables.length === 0;
  const hasOneCount = j.variables.length === 0;
  const lost = hasOneCount ? String(j.valueIn(modelValues(model))) : j.text;
  if ((!hasOneSender && i.text !== 'i') || !/^([a-z]|[1-9]\d*)$/.test(lost)) {
    return undefined;
  }

  const sender = hasOneSender
    ? processName(names, i.valueIn(modelValues(model)))
    : senderName(names);
  const loss = lossClause(sender, lost, model, names);
  const name = formatName(family);
  if (family.letter === 'α') {
    const condition = hasOneCount ? '' : `For ${lost} ≥ 1, `;
    return `${condition}${name} is like ${formatName({ ...family, lower: [] })}, but ${loss}.`;
  }
  const original = formatName({ ...family, letter: 'α' });
  const condition = hasOneCount ? '' : ` for ${lost} ≥ 1,`;
  const input = `input ${valueName(names, 1)} for ${sender}`;
  return `${name} is ${original} with ${input}, so${condition} ${loss}.`;
}

/** Says that this many processes miss a sender's message. The count may be a variable. */
function lossClause(sender: string, lost: string, model: Model, names: Names): string {
  const last = names.processes ? 'last' : 'highest-numbered';
  const counted = names.processes ? `${last} $${lost}$` : `$${lost}$ ${last}`;
  const missing =
    lost === '1' ? `the ${last} other process misses` : `the ${counted} other processes miss`;
  const message = model.rounds > 1 ? 'round-1 message' : 'message';
  return model.failures === 'message-loss'
    ? `${missing} ${sender}’s ${message}`
    : `${sender} crashes, and ${missing} its ${message}`;
}
