import type { Definition } from '../../../model/notation/definitions.js';
import { nameIn, textbookNameIn } from '../../../model/notation/parse.js';
import { formatName, formatPattern, type NamePattern } from '../../../model/notation/pattern.js';
import { textbookDefinitions } from '../../../proof/levels/textbook-names.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import { hides } from '../hidden-parts.js';
import { crashNotationIn, mathematics, renumberingText } from '../statement-rows.js';
import { type NameScope, redefinesTextbookNames } from '../step-titles.js';
import { isWordless } from '../wordless.js';
import type { PlannedStep, TableOptions } from './planned-row.js';

/**
 * Defines the titles that determine a blank execution, as one paragraph. Students could not know
 * otherwise which execution the key expects. The text is empty if there is no such title.
 */
export function blankDefinitions(
  steps: readonly Pick<PlannedStep, 'index' | 'name' | 'askedName'>[],
  scope: NameScope,
  options: TableOptions,
): string {
  const { names = DEFAULT_NAMES, blankIndices } = options;
  if (isWordless(options) || hides(options, 'contents')) {
    return '';
  }

  const titles = steps
    .filter(({ index }) => blankIndices?.has(index))
    .map(({ name = '', askedName = name }) => askedName)
    .filter((title) => isDefinedName(title, scope));
  const equations = definitionsBehind(titles, scope).map(
    ({ name, body }) => `${formatName(name)} = ${formatPattern(body)}`,
  );

  const usesTextbook = !redefinesTextbookNames(scope.definitions);
  const allText = [...titles, ...equations].join(' ');
  const textbook = usesTextbook ? textbookDefinitions(allText, scope.model, names) : [];
  if (equations.length === 0) {
    return textbook.join(' ');
  }

  const own = equations.map((equation) => `Let ${mathematics(equation)}.`);
  const renumbering = renumberingText(scope.definitions?.first ?? 0, names) ?? [];
  return [textbook, own, crashNotationIn(equations), renumbering].flat().join(' ');
}

/** Whether the textbook or the author's file says which execution has this title. */
export function isDefinedName(title: string, { definitions }: NameScope): boolean {
  if (textbookNameIn(title) && !redefinesTextbookNames(definitions)) {
    return true;
  }
  const name = nameIn(title);
  return name !== undefined && definitions?.isOwn(name) === true;
}

/** Returns the author's definitions of these titles and of the names that those use, in order. */
function definitionsBehind(titles: readonly string[], scope: NameScope): readonly Definition[] {
  const used = titles.flatMap((title) => nameIn(title) ?? []);
  const needed: Definition[] = [];

  // A definition can only use the names that are defined before it.
  for (const definition of scope.definitions?.all.toReversed() ?? []) {
    if (!used.some((name) => mayCoincide(name, definition.name))) {
      continue;
    }
    needed.push(definition);
    if (definition.body.start.kind === 'name') {
      used.push(definition.body.start);
    }
  }
  return needed.toReversed();
}

/** Whether two names can stand for the same member of a family. */
function mayCoincide(one: NamePattern, other: NamePattern): boolean {
  const hasVariables = [one, other]
    .flatMap(({ lower, upper }) => [...lower, ...upper])
    .some((index) => index.variables.length > 0);
  return one.letter === other.letter && (hasVariables || formatName(one) === formatName(other));
}
