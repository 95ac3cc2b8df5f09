import fc from 'fast-check';

/** Rewrites the lines of a chain below its header. `i` is 0 for the first execution. */
export type Spelling = (line: string, i: number) => string;

const subscripts = (line: string): string => line.replace(/p(\d)/g, 'p_$1');
const cells = (line: string): string => line.replace(/^(?:~(p\d) )?/, '$1 | ');

/** Ways to write a link that the lenient reader knows. */
const NOTATIONS: readonly Spelling[] = [
  (line) => line,
  (line) => line.replace(/~p(\d)/, '\\sim_{p_$1}'),
  (line) => line.replace(/~p(\d)/, '$\\sim_{p_{$1}}$'),
  (line) => line.replace(/~p(\d) /, '~_{p$1}'),
  (line) => `$${subscripts(line).replace('~', '\\sim ').replace(/(\d) /g, '$1\\ ')}$`,
  (line) => `&${line.replace(/~p(\d)/, '\\overset{p_$1}{\\sim}')} \\\\`,
  (line) => `\\item ${line.replace(/\d{3}.*/, '\\texttt{$&}')}`,
  (line) => line.replace('~p', '∼P'),
];

/** Ways to lay out a link that the lenient reader knows. */
const LAYOUTS: readonly Spelling[] = [
  (line) => line,
  (line, i) => `${i + 1}. ${line}`,
  (line, i) => (i === 0 ? line : `(${i}) ${line}`),
  (line) => `  - ${line}`,
  (line) => `• ${line}`,
  (line, i) => `${i === 0 ? '| # | link |\n|---|:--|\n' : ''}| ${i} | ${line} |`,
];

const WHOLE: readonly Spelling[] = [
  (line, i) => `${i === 0 ? '| Witness | Execution |\n|--|--|\n' : ''}| ${cells(line)} |`,
  (line, i) => `|${i}|${cells(line).replace(/^ /, '-')}|`,
  (line) => line.replace(/ (?=p\d@)/g, '\n'),
  (line) => line.replaceAll(' ', '\n    '),
  (line) => line.replace(/[,:-](?=p)/g, '$&\n'),
  (line) => line.replace(/[,:-](?=p)/g, '\n$&'),
  (line, i) => `${i + 1}. ${subscripts(line).replace(/ (?=p_\d@)/g, '\n   ')}`,
];

export const knownSpelling: fc.Arbitrary<Spelling> = fc.oneof(
  fc.constantFrom(...WHOLE),
  fc.tuple(fc.constantFrom(...NOTATIONS), fc.constantFrom(...LAYOUTS)).map(
    ([notation, layout]): Spelling =>
      (line, i) =>
        layout(notation(line, i), i),
  ),
);

/** Ways to write a link that only a person can read. */
export const unknownSpelling: fc.Arbitrary<Spelling> = fc.constantFrom<Spelling>(
  (line) => `then ${line}`,
  (line, i) => `Link ${i}: ${line}`,
  (line, i) => `#${i} ${line}`,
  (line) => `**${line}**`,
  (line) => line.replace(/^~(p\d) (.*)/, '$2 (witness $1)'),
  (line) => line.replace(/^~(p\d) (.*)/, '$2\nwitness: $1'),
  (line) => line.replace(/^~p\d /, '\n').replace(/$/, '\nthe witness is the second process'),
  (line) => line.replace(/^~(p\d)/, '--$1-->'),
  (line) => line.replace(/ (?=p\d@)/, '\n\nand '),
  (line) => line.replace(/ (?=p\d@)/, '\n\n'),
  (line) => `[${line.split(' ').join('; ')}]`,
  (line) => `\\frac{${line}}{}`,
);

/** Rewrites the body of a chain file. With several spellings, the lines take turns. */
export function spelled(chain: string, ...spellings: readonly Spelling[]): string {
  const [header, body = ''] = chain.split('\n\n');
  const lines = body.trimEnd().split('\n');
  const written = lines.map((it, i) => spellings[i % spellings.length]!(it, i));
  return `${header}\n\n${written.join('\n')}\n`;
}
