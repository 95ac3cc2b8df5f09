import type { Algorithm, Predicate } from './algorithm.js';
import {
  CONSENSUS,
  type Demand,
  INTEGRITY,
  nameOfProperty,
  STANDARD_PROPERTIES,
} from './property.js';

/**
 * The properties that these names select. `all` selects every standard and custom property. The
 * name of a standard property also selects a custom property with the same name.
 * `integrity` selects that of TRB, unless it is a custom property.
 *
 * The default is agreement, validity, termination and every custom property. `INTEGRITY` by itself
 * only states that the problem is TRB, so it adds to the default.
 */
export function selectedProperties(
  algorithm: Algorithm,
  names: readonly string[] | undefined,
): readonly string[] {
  const custom = customProperties(algorithm);
  if (names === undefined || String(names) === INTEGRITY)
    return [...CONSENSUS.properties.map(nameOfProperty), ...custom.keys(), ...(names ?? [])];

  const selected = names.flatMap((name) => {
    if (name === 'all') return [...STANDARD_PROPERTIES, ...custom.keys()];
    if (name === 'integrity' && !custom.has(name)) return INTEGRITY;
    return [name, ...[...custom].flatMap(([key, { given }]) => (given === name ? key : []))];
  });
  return [...new Set(selected)];
}

/** A custom property, and the name that its author gave it. */
interface CustomProperty {
  readonly given: string;
  readonly holds: Predicate;
}

/**
 * An algorithm's custom properties by name. A reserved name gets a prefix, so that a report can
 * tell the author's `own-validity` from the standard `validity`.
 */
export function customProperties({
  properties = {},
}: Algorithm): ReadonlyMap<string, CustomProperty> {
  return new Map(
    Object.entries(properties).map(([given, holds]) => {
      let name = given;
      if (name === 'all' || isStandardProperty(name))
        while (Object.hasOwn(properties, name)) name = `own-${name}`;
      return [name, { given, holds }];
    }),
  );
}

export function isStandardProperty(name: string): name is Demand {
  return name === INTEGRITY || STANDARD_PROPERTIES.some((it) => it === name);
}
