import { SUBSCRIPTS, SUPERSCRIPTS } from '../../model/notation/math-alphabets.js';
import { patternTokens } from '../../model/notation/parse-pattern.js';
import { CLAUSE_SPELLINGS, SPELLINGS } from '../../model/notation/signs.js';
import type { FixEdit } from '../../support/input/diagnostic.js';
import { type FaultyDraft, replacing, tokensOf } from './draft.js';
import type { DraftToken } from './draft-terms.js';

/** Spells plain notation as a draft's author does: in Unicode, ASCII, LaTeX or Typst. */
export class OwnNotation<Draft extends Pick<FaultyDraft, 'terms' | 'lines'> = FaultyDraft> {
  /** How the draft spells each letter, relation and sign without a witness. */
  readonly #spellings = new Map<string, string>();
  readonly #isLatex: boolean;
  readonly #hasScripts: boolean;
  readonly #hasParentheses: boolean;

  constructor(readonly draft: Draft) {
    const signs = draft.terms.flatMap(({ sign, witness }) => (sign && !witness ? sign : []));
    for (const { text, typed } of [...tokensOf(draft, 'letter', 'relation'), ...signs].reverse())
      this.#spellings.set(text, typed.trim());
    const indices = tokensOf(draft, 'lower', 'upper');
    this.#isLatex = tokensOf(draft, 'letter', 'sign').some(({ typed }) => typed.includes('\\'));
    this.#hasScripts = indices.some(({ typed }) => scriptOf(typed));
    this.#hasParentheses = indices.some((index) => this.#before(index) === '(');
  }

  /** The edit that makes a token mean something else. */
  edit(token: DraftToken, meaning: string): FixEdit {
    if (token.kind !== 'letter' && token.kind !== 'sign' && token.kind !== 'relation')
      return replacing(this.#spanOf(token, meaning), this.#index(token, meaning));
    const symbol = this.#symbol(meaning);
    const next = this.draft.lines[token.line - 1]![token.to] ?? '';
    return replacing(token, /[a-z]$/.test(symbol) && /[a-z]/i.test(next) ? `${symbol} ` : symbol);
  }

  /** Spells a name such as `α_1^0`. */
  name(plain: string): string {
    const letter = patternTokens(plain, 0)[0]!;
    const script = (_: string, mark: string, indices: string): string =>
      (this.#hasScripts && inScript(indices, mark === '_' ? LOWERED : RAISED)) ||
      mark + this.#grouped(indices);
    return (
      this.#symbol(letter.text) + plain.slice(letter.to).replace(/([_^])\{?([\d,]+)\}?/g, script)
    );
  }

  #symbol(plain: string): string {
    const known = this.#spellings.get(plain);
    if (known !== undefined) return known;
    if (plain === 'α') return ALPHAS[BETAS.indexOf(this.#spellings.get('β') ?? '')] ?? plain;
    if (plain === 'β') return BETAS[ALPHAS.indexOf(this.#spellings.get('α') ?? '')] ?? plain;
    if (plain === '~' || plain === '≈') return this.#isLatex ? SPELLINGS[plain][0] : plain;
    if (plain === '≤' || plain === '≥') return CLAUSE_SPELLINGS[plain][this.#isLatex ? 2 : 0];
    return plain;
  }

  #index(token: DraftToken, plain: string): string {
    const script = scriptOf(token.typed);
    if (script)
      return inScript(plain, script) ?? (script === LOWERED ? '_' : '^') + this.#grouped(plain);
    const before = this.#before(token);
    const needsGroup = before === '_' || before === '^' || (before === '@' && /\D/.test(plain));
    return needsGroup ? this.#grouped(plain) : plain;
  }

  /** Returns the span to replace, including the braces if the index shrinks to one character. */
  #spanOf(token: DraftToken, meaning: string): DraftToken {
    const { line, from, to, text } = token;
    const around = this.draft.lines[line - 1]!;
    const isGroup = /^[_^][{(][})](?![a-z\d])/i.test(
      around.slice(from - 2, from) + around.slice(to, to + 2),
    );
    return isGroup && text.length > 1 && meaning.length === 1
      ? { ...token, from: from - 1, to: to + 1 }
      : token;
  }

  #grouped(index: string): string {
    if (index.length === 1) return index;
    return this.#hasParentheses ? `(${index})` : `{${index}}`;
  }

  #before({ line, from }: DraftToken): string | undefined {
    return this.draft.lines[line - 1]![from - 1];
  }
}

const ALPHAS: readonly string[] = ['alpha', '\\alpha', 'a', '𝛼'];
const BETAS: readonly string[] = ['beta', '\\beta', 'b', '𝛽'];

/** The subscript or the superscript for each plain character that has one. */
type Script = ReadonlyMap<string, string>;

function scriptWith(characters: string): Script {
  const plain = (character: string): string => character.normalize('NFKC').replace('−', '-');
  return new Map([...characters].map((character) => [plain(character), character]));
}

// The imported lists are for regular expressions, so their ranges are spelled out here.
const LOWERED = scriptWith(`${SUBSCRIPTS.replace('-', '₁₂₃₄₅₆₇₈₉₊')},`);
const RAISED = scriptWith(SUPERSCRIPTS.replace('-', '⁵⁶⁷⁸⁹⁺'));

function scriptOf(typed: string): Script | undefined {
  return [LOWERED, RAISED].find((script) => [...script.values()].includes(typed[0] ?? ''));
}

function inScript(plain: string, script: Script): string | undefined {
  const characters = [...plain].map((character) => script.get(character));
  return characters.includes(undefined) ? undefined : characters.join('');
}
