import fc from 'fast-check';

/** A part of a grammar: the regular expression that matches it, and a generator of its texts. */
interface Language {
  readonly source: string;
  readonly text: fc.Arbitrary<string>;
}

const literal = (text: string): Language => ({
  source: text.replace(/[.+?^{}]/g, '\\$&'),
  text: fc.constant(text),
});

const choice = (options: readonly Language[]): Language => ({
  source: `(?:${options.map((it) => it.source).join('|')})`,
  text: fc.oneof(...options.map((it) => it.text)),
});

const sequence = (parts: readonly Language[]): Language => ({
  source: parts.map((it) => it.source).join(''),
  text: fc.tuple(...parts.map((it) => it.text)).map((it) => it.join('')),
});

const repeated = ({ source, text }: Language, sign: '?' | '*'): Language => ({
  source: source + sign,
  text: fc.array(text, { maxLength: sign === '?' ? 1 : 2 }).map((it) => it.join('')),
});

/**
 * The language of a rule in an EBNF grammar without recursion.
 * @param alphabets the characters of each rule that the grammar describes in words
 */
export function languageOf(
  grammar: string,
  rule: string,
  alphabets: Readonly<Record<string, string>>,
): Language {
  if (rule in alphabets) return choice([...alphabets[rule]!].map(literal));
  const [, body] = new RegExp(`^${rule} +=([^;]*);`, 'm').exec(grammar)!;
  const tokens = [...body!.match(/"[^"]*"|\w+|[^\s,]/g)!, ')'];
  const factor = (token: string): Language => {
    if (token === '(') return group();
    if (token === '[' || token === '{') return repeated(group(), token === '[' ? '?' : '*');
    return token[0] === '"' ? literal(token.slice(1, -1)) : languageOf(grammar, token, alphabets);
  };
  const group = (): Language => {
    const options: Language[][] = [[]];
    for (let token = tokens.shift()!; !')]}'.includes(token); token = tokens.shift()!)
      if (token === '|') options.push([]);
      else options.at(-1)!.push(factor(token));
    return choice(options.map(sequence));
  };
  return group();
}
