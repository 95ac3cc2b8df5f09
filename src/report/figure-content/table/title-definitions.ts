import type { Definition } from '../../../model/notation/definitions.js';
import { formatNamed } from '../../../model/notation/notation.js';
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
 * Defines the names among a question's titles, as one paragraph. Such a name also says which
 * execution a blank is. The text is empty if there is no such title.
 */
export function titleDefinitions(
  steps: readonly Pick<PlannedStep, 'name' | 'execution'>[],
  scope: NameScope,
  options: TableOptions,
): string {
  const { names = DEFAULT_NAMES } = options;
  if (isWordless(options) || hides(options, 'contents')) {
    return '';
  }

  const defined = steps.filter(({ name = '' }) => isDefinedName(name, scope));
  const equations = equationsFor(defined, scope);

  const usesTextbook = !redefinesTextbookNames(scope.definitions);
  const allText = [...steps.map(({ name = '' }) => name), ...equations].join(' ');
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

/**
 * Returns the equations that define the author's names among these titles. They leave out their
 * conditions, so a name that is defined by cases is equated with its execution instead.
 */
export function equationsFor(
  steps: readonly Pick<PlannedStep, 'name' | 'execution'>[],
  scope: NameScope,
): readonly string[] {
  const equations = steps.flatMap(({ name: title = '', execution }) => {
    const needed = definitionsBehind(title, scope);
    const hasCases = needed.some(
      (one) =>
        one.conditions.length > 0 &&
        needed.some((other) => other !== one && mayCoincide(one.name, other.name)),
    );
    return hasCases
      ? `${title} = ${formatNamed(execution, { first: scope.definitions?.first })}`
      : needed.map(({ name, body }) => `${formatName(name)} = ${formatPattern(body)}`);
  });
  return [...new Set(equations)];
}

/** Returns the author's definitions of this title and of the names that those use, in order. */
function definitionsBehind(title: string, scope: NameScope): readonly Definition[] {
  const used = [nameIn(title) ?? []].flat();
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
