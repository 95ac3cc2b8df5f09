/** What the slides write but a chain cannot, each with our way to say or ask it. */
const SLIDE_NOTATION: readonly (readonly [RegExp, string])[] = [
  [
    /(?:\bdec|\{dec\})\s*\(.*=/,
    'a chain does not mention decisions; to show that dec(α) = dec(β), write "α ≈ β", ' +
      'because every link preserves the decision',
  ],
  [
    /≁|≉|!~|\\nsim|\\not\s*\\sim|(?:[|∣]|\\mid)[ _{]*p.*(?:≠|!=|\\ne)/,
    'a chain only claims that executions are similar; to see who can distinguish two, ' +
      'pass them to "sameview similar"',
  ],
  [
    /(?:[|∣]|\\mid)[ _{]*p.*=/,
    'to say that α|p0 = β|p0, write the link "α ~p0 β", which also requires p0 to be correct',
  ],
  [
    /(?:[\s)]|\\[bp]?|[({])mod[\s({}\\]/,
    'an index cannot use mod; leave out the witness, or state the last value on its own line, ' +
      'and restrict this one with a clause such as "for i < n-1"',
  ],
];

/** The hint for a line that uses such notation. */
export function slideNotationHint(line: string): string | undefined {
  return SLIDE_NOTATION.find(([pattern]) => pattern.test(line.slice(0, 1000)))?.[1];
}
