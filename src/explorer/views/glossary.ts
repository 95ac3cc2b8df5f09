/** A technical term and its meaning in this project. */
export interface Term {
  /** The term's names: a word, and possibly a symbol. */
  readonly names: readonly string[];
  readonly meaning: string;
}

/** The terms of one subject. */
export interface TermGroup {
  readonly title: string;
  readonly terms: readonly Term[];
}

/** A text fragment. `term` is set if the fragment is a glossary term. */
export interface ExplainedPart {
  readonly text: string;
  readonly term: Term | undefined;
}

/** Parses the documentation's glossary, which has a table of terms and meanings per heading. */
export function parseGlossary(markdown: string): readonly TermGroup[] {
  return markdown
    .split(/^## /m)
    .slice(1)
    .map((section) => {
      const [title = '', ...lines] = section.split('\n');
      const rows = lines.filter((line) => line.startsWith('|')).map(cellsOf);
      return {
        title,
        terms: rows.slice(2).map(([names = '', meaning = '']) => termOf(names, meaning)),
      };
    });
}

function cellsOf(row: string): readonly string[] {
  const cells = row.split(/(?<!\\)\|/).slice(1, -1);
  return cells.map((cell) => cell.trim().replaceAll('\\|', '|'));
}

function termOf(names: string, meaning: string): Term {
  return { names: names.split(', '), meaning };
}

/** Finds the first occurrence of each glossary term in a text, in singular or plural form. */
export class Explainer {
  readonly #terms = new Map<string, Term>();
  readonly #pattern: RegExp;

  constructor(terms: readonly Term[]) {
    for (const term of terms)
      for (const name of term.names) if (/^[a-z][a-z -]+$/.test(name)) this.#add(name, term);
    // Try the longest names first, so that `recovery line` is not matched as `line`.
    const names = [...this.#terms.keys()].sort((a, b) => b.length - a.length);
    this.#pattern = new RegExp(`\\b(${names.join('|')})\\b(?!-\\d)`, 'gi');
  }

  #add(name: string, term: Term): void {
    const plural = /(s|x|ch)$/.test(name) ? `${name}es` : `${name}s`;
    for (const form of [name, plural]) this.#terms.set(form, term);
  }

  parts(text: string): readonly ExplainedPart[] {
    const explained = new Set<Term>();
    return text.split(this.#pattern).flatMap((fragment): readonly ExplainedPart[] => {
      const term = this.#terms.get(fragment.toLowerCase());
      if (fragment === '') return [];
      if (term === undefined || explained.has(term)) return [{ text: fragment, term: undefined }];
      explained.add(term);
      return [{ text: fragment, term }];
    });
  }
}
