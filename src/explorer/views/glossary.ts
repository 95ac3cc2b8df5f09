/** A technical term and its meaning in this project. */
export interface Term {
  /** The term's names: a word, and possibly a symbol. */
  readonly names: readonly string[];
  readonly meaning: string;
}

/** The terms of one subject. */
export interface TermGroup {
  readonly title: string;
  /** Each key lists a term's names, separated by commas. */
  readonly meanings: Readonly<Record<string, string>>;
}

/** A text fragment. `term` is set if the fragment is a glossary term. */
export interface ExplainedPart {
  readonly text: string;
  readonly term: Term | undefined;
  /** The punctuation before and after a term, which must stay on its line. */
  readonly opening?: string;
  readonly closing?: string;
}

export function termsOf({ meanings }: TermGroup): readonly Term[] {
  return Object.entries(meanings).map(([names, meaning]) => ({
    names: names.split(', '),
    meaning,
  }));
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
    const word = `\\b(${names.join('|')})\\b(?!-\\d)`;
    this.#pattern = new RegExp(`([([“]*)${word}((?:['’]s)?[)\\]”.,;:?!]*)`, 'gi');
  }

  #add(name: string, term: Term): void {
    const plural = /(s|x|ch)$/.test(name) ? `${name}es` : `${name}s`;
    for (const form of [name, plural]) this.#terms.set(form, term);
  }

  parts(text: string): readonly ExplainedPart[] {
    const explained = new Set<Term>();
    const parts: ExplainedPart[] = [];
    let end = 0;
    for (const match of text.matchAll(this.#pattern)) {
      const [whole, opening = '', word = '', closing = ''] = match;
      const term = this.#terms.get(word.toLowerCase());
      if (term === undefined || explained.has(term)) continue;
      explained.add(term);
      parts.push({ text: text.slice(end, match.index), term: undefined });
      parts.push({ text: word, term, opening, closing });
      end = match.index + whole.length;
    }
    return [...parts, { text: text.slice(end), term: undefined }].filter((it) => it.text !== '');
  }
}
