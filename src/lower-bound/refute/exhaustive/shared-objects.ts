import { isObject } from './values.js';

/**
 * The objects that two runs have put at the same place of their states, and that can change.
 * It reads only values, so it takes a fraction of the time of `Values`.
 */
export function sharedObjects(state: unknown, again: unknown): readonly object[] {
  const shared: object[] = [];
  // The loop also visits what it adds.
  const twins = new Map<object, unknown>(isObject(state) ? [[state, again]] : []);
  for (const [one, other] of twins) {
    if (!isObject(other)) continue;
    if (one === other && !hasFixedParts(one)) {
      shared.push(one);
      continue;
    }
    const [parts, others] = [partsOf(one), partsOf(other)];
    for (let i = 0; i < parts.length; i++) {
      const part = parts[i];
      if (isObject(part)) twins.set(part, others[i]);
    }
  }
  return shared;
}

/** True for a message. A frozen map can still change, and so can the parts of a frozen object. */
function hasFixedParts(object: object): boolean {
  const isPlain = Array.isArray(object) || Object.getPrototypeOf(object) === Object.prototype;
  return isPlain && Object.isFrozen(object);
}

function partsOf(object: object): readonly unknown[] {
  if (Array.isArray(object)) return object;
  if (object instanceof Map) return [...object.keys(), ...object.values()];
  if (object instanceof Set) return [...object];
  return ArrayBuffer.isView(object) ? [object.buffer] : Object.values(object);
}
