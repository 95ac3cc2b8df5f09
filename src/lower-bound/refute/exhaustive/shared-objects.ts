import { isObject } from './values.js';

/**
 * The objects that two runs have put at the same place of their states, and that are not frozen as
 * messages are. It reads only values, so it takes a fraction of the time of `Values`.
 */
export function sharedObjects(state: unknown, again: unknown): readonly object[] {
  const shared: object[] = [];
  // The loop also visits what it adds.
  const twins = new Map<object, unknown>(isObject(state) ? [[state, again]] : []);
  for (const [one, other] of twins) {
    if (one === other && !Object.isFrozen(one)) shared.push(one);
    if (one === other || !isObject(other)) continue;
    const [parts, others] = [partsOf(one), partsOf(other)];
    for (let i = 0; i < parts.length; i++) {
      const part = parts[i];
      if (isObject(part)) twins.set(part, others[i]);
    }
  }
  return shared;
}

function partsOf(object: object): readonly unknown[] {
  if (Array.isArray(object)) return object;
  if (object instanceof Map) return [...object.keys(), ...object.values()];
  if (object instanceof Set) return [...object];
  return ArrayBuffer.isView(object) ? [object.buffer] : Object.values(object);
}
