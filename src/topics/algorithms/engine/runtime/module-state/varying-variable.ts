import type { Algorithm } from '../../../algorithm/algorithm.js';
import { FUNCTIONS } from '../../../algorithm/algorithm.js';
import { describeFully } from '../../../algorithm/describe.js';
import { threadInspector } from '../inspector.js';
import { moduleCodeOf } from '../language.js';

/**
 * A variable that the algorithm's functions can see, and that gets a new value each time its module
 * is loaded, such as a random key. Values are compared by their printed form.
 */
export function varyingVariable(fresh: () => Algorithm): string | undefined {
  const [one, other] = [variablesOf(fresh()), variablesOf(fresh())];
  return [...one].find(([name, text]) => other.has(name) && other.get(name) !== text)?.[0];
}

function variablesOf(algorithm: Algorithm): ReadonlyMap<string, string> {
  const { original } = moduleCodeOf(algorithm)!;
  // The last scope is the global object.
  const scopes = FUNCTIONS.flatMap(
    (it) => threadInspector()?.read(original[it]).scopes.slice(0, -1) ?? [],
  );
  const variables = scopes.flatMap(({ object }) => Object.entries(object));
  return new Map(variables.map(([name, value]) => [name, describeFully(value)]));
}
