/* The documented ways to lay out a chain, for tests at small sizes and benchmarks at large ones. */

/** A link, as `generate` writes it. */
export interface WrittenLink {
  readonly from: string;
  readonly witness: string;
  readonly to: string;
}

/** Writes the lines below the model line. */
export type Layout = (links: readonly WrittenLink[]) => readonly string[];

/** Takes the links from the output of `generate`. */
export function linksOf(chain: string): readonly WrittenLink[] {
  const steps = [...chain.matchAll(/^(?:~p(\d+) )?(\d[^#\n]*)/gm)];
  return steps.slice(1).map(([, witness, to], i) => ({
    from: steps[i]![2]!.trim(),
    witness: witness!,
    to: to!.trim(),
  }));
}

const steps: Layout = (links) => [
  links[0]!.from,
  ...links.map(({ witness, to }) => `~p${witness} ${to}`),
];

const signsLast: Layout = (links) => [
  ...links.map(({ from, witness }) => `${from} ~p${witness}`),
  links.at(-1)!.to,
];

const pairs: Layout = (links) => links.map(({ from, witness, to }) => `${from} ~p${witness} ${to}`);

const definitions: Layout = (links) =>
  [links[0]!.from, ...links.map(({ to }) => to)].map((text, i) => `C_{${i}} := ${text}`);

function eachLine(layout: Layout, edit: (line: string, index: number) => string): Layout {
  return (links) => layout(links).map(edit);
}

function oneLine(layout: Layout): Layout {
  return (links) => [layout(links).join(' ')];
}

function wrapped(layout: Layout, width: number): Layout {
  const line = new RegExp(`\\S.{0,${width - 1}}(?= |$)`, 'g');
  return (links) => layout(links).join(' ').match(line)!;
}

function table(sign: string): Layout {
  return (links) => [
    '| step | witness | execution |',
    '| --- | --- | --- |',
    `| 0 | - | ${links[0]!.from} |`,
    ...links.map(({ witness, to }, i) => `| ${i + 1} | ${sign}p${witness} | ${to} |`),
  ];
}

function latex(line: string): string {
  return line.replace(/p(\d+)/g, 'p_{$1}').replace(/~p_\{(\d+)\}/, '\\sim_{p_$1}');
}

function overset(line: string): string {
  return line.replace(/~p(\d+) (.*)/, '\\overset{p_$1}{\\sim} \\texttt{$2}');
}

export const LAYOUTS: Readonly<Record<string, Layout>> = {
  'one step per line': steps,
  'one line': oneLine(steps),
  'signs at line ends': signsLast,
  'signs before comments': eachLine(signsLast, (line) => `${line} # why`),
  'signs before comment lines': eachLine(signsLast, (line) => `${line}\n# why`),
  'signs before blank lines': eachLine(signsLast, (line) => `${line}\n`),
  'signs on their own lines': eachLine(steps, (line) => line.replace(/^(~\w+) /, '$1\n')),
  'failures on their own lines': eachLine(steps, (line) => line.replace(/ (?=p\d+@)/g, '\n')),
  'wrapped at 72 columns': wrapped(steps, 72),
  'quoted email': eachLine(steps, (line) => `> ${line}`),
  'LaTeX lines': eachLine(steps, (line) => `$${latex(line)}$`),
  'LaTeX rows with signs last': eachLine(signsLast, (line) => `& ${latex(line)} \\\\`),
  'LaTeX formulas with signs last': eachLine(signsLast, (line) => `\\[\n${latex(line)}\n\\]`),
  'LaTeX on one line': oneLine(eachLine(steps, latex)),
  'LaTeX with ties on one line': (links) => [
    eachLine(steps, (line) => line.replace(/~p\d+ /, '~\\sim~'))(links).join(''),
  ],
  'LaTeX oversets on one line': oneLine(eachLine(steps, overset)),
  'LaTeX wrapped at 72 columns': wrapped(eachLine(steps, latex), 72),
  'Typst on one line': oneLine(eachLine(steps, (line) => line.replace(/~p(\d+)/, 'tilde_(p_$1)'))),
  'equation numbers': eachLine(steps, (line, i) => `${line} (${i + 990})`),
  'numbered list': eachLine(steps, (line, i) => `${i + 990}. ${line}`),
  table: table(''),
  'table with signs': table('~'),
  'repeated executions': pairs,
  'repeated executions with signs last': eachLine(pairs, (line) =>
    line.replace(/~\w+ /, '$& # why\n'),
  ),
  pieces: (links) => pairs(links).toReversed(),
  definitions: (links) => [
    ...definitions(links),
    ...links.map(({ witness }, i) => `C_{${i}} ~p${witness} # why`),
    `C_{${links.length}}`,
  ],
};
