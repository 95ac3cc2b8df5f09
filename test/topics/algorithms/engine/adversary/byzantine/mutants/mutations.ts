const SLIPS: readonly (readonly [RegExp, string])[] = [
  [/if \(.*\) continue;/g, ''],
  [/continue;/g, 'break;'],
  [/===/g, '!=='],
  [/!==/g, '==='],
  [/!==/g, '<'],
  [/!==/g, '>'],
  [/ > /g, ' >= '],
  [/\|\|/g, '&&'],
  [/ \+ (?:1|s\.f)/g, ''],
  [/\b0\b/g, '1'],
  [/\b1\b/g, '0'],
  [/\[0\]/g, '.at(-1)'],
  [/\.\.\.out, /g, ''],
  [/\(name\b/g, '(from'],
  [/^ *\w+\.(?:push|add)\(.*;$/gm, ''],
];

/** Every text with one slip, and every text that lacks two of its checks. */
export function mutantsOf(source: string): readonly string[] {
  const unchecked = (text: string) => withSlip(text, SLIPS[0]!);
  const all = [
    ...SLIPS.flatMap((slip) => withSlip(source, slip)),
    ...unchecked(source).flatMap(unchecked),
  ];
  return [...new Set(all)];
}

function withSlip(source: string, [pattern, text]: (typeof SLIPS)[number]): readonly string[] {
  return [...source.matchAll(pattern)].map(
    ({ 0: found, index }) => source.slice(0, index) + text + source.slice(index + found.length),
  );
}
