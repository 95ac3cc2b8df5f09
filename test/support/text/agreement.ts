const THINGS = 'process|execution|round|link|message|input|value|step|server|lemma|case|fault';

const SEVERAL = String.raw`(?:^|[.;:] |Only )p\d+(?: and |–)p\d+`;
const SINGULAR = 'sees|hears|notices|knows|crashes|omits|proposes|tells|is|has';

/** What does not agree in number, with a verb or a noun, as in `1 rounds` or `p1 and p2 sees`. */
const SLIPS: readonly RegExp[] = [
  new RegExp(`(?<![\\w.,·^–−+:/-]|\\d )1 (?:more )?(?:${THINGS})(?:es|s)\\b(?!=)`, 'g'),
  // In a legend such as `0 input ● sent`, the digit is a symbol and not a count.
  new RegExp(`(?<![\\w.,^:/@=-])(?!1 )\\d+ (?:${THINGS})\\b(?! [\\d●]|-)`, 'g'),
  /(?<![\w.,–-])1 of (?:them|the \d+ \w+) (?:crash|break|fail|decide|see|are|have|do)\b/g,
  new RegExp(`${SEVERAL}:? (?:correct in both, \\w+ )?(?:${SINGULAR})\\b`, 'g'),
  /(?:^|[.;:] )p\d+ (?:see|hear|notice|know|crash|omit|propose|tell|are|have)\b/g,
];

/** The places of a text at which verb, noun and number do not agree. */
export function disagreements(text: string): readonly string[] {
  return SLIPS.flatMap((slip) => text.match(slip) ?? []);
}
