import type { Surface } from './surface.js';

/** The changes from `old` to `current` that can stop a program from compiling. */
export function breakingChanges(old: Surface, current: Surface): string[] {
  return Object.entries(old).flatMap(([key, before]) => {
    const after = Object.hasOwn(current, key) ? current[key]! : [];
    const has = (parts: readonly string[], part: string): boolean =>
      parts.includes(nameOf(part)) || parts.includes(`${nameOf(part)}?`);
    const isRequired = (part: string): boolean => !/^=|\?$/.test(part);
    const isCall = key.endsWith('()');
    return [
      ...before.filter((it) => !has(after, it)).map((it) => `${key} lost ${nameOf(it)}`),
      ...after
        .filter((it) => isRequired(it) && !before.includes(it))
        .map((it) => `${key} now requires ${it}`),
      ...before
        .filter((it) => !isCall && isRequired(it) && after.includes(`${it}?`))
        .map((it) => `${key} may now lack ${it}`),
    ];
  });
}

/** What both releases promise. Where they disagree on whether a part is optional, `later` wins. */
export function merged(earlier: Surface, later: Surface): Surface {
  const keys = [...new Set([...Object.keys(earlier), ...Object.keys(later)])].sort();
  const partsIn = (surface: Surface, key: string): string[] =>
    Object.hasOwn(surface, key) ? surface[key]! : [];
  return Object.fromEntries(
    keys.map((key) => {
      const parts = [...partsIn(earlier, key), ...partsIn(later, key)];
      return [key, [...new Map(parts.map((it) => [nameOf(it), it])).values()]];
    }),
  );
}

function nameOf(part: string): string {
  return part.replace(/\?$/, '');
}
