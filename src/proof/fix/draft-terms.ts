import type { Model } from '../../kernel/model/model.js';
import { parseClause } from '../../model/notation/clause.js';
import { patternTokens } from '../../model/notation/parse-pattern.js';
import type { NotationToken } from '../../model/notation/token.js';
import { bytesOf } from '../../support/input/bytes.js';
import type { Diagnostic, Position } from '../../support/input/diagnostic.js';
import type { TextSpan } from '../../support/input/edited-text.js';
import type { ModelLine } from '../../support/input/header.js';
import { type TextLine, typedSpan } from '../../support/input/lines.js';
import { TextReader } from '../../support/input/text-reader.js';
import type { CheckedSource } from '../check/checked-chain.js';
import { plainLine } from '../read/markup/markup.js';
import { type LineTerm, termsOf } from '../read/terms.js';
import { type ChainBody, ChainGrammar } from '../read/text.js';
import { suppliedModel } from '../requirements/requirements.js';

/** A part of a line of the file. */
export interface DraftSpan extends TextSpan {
  readonly line: number;
  /** The characters that the author has typed there. */
  readonly typed: string;
}

/** A token of the parser, at the place where it was typed. */
export type DraftToken = NotationToken & DraftSpan;

/** A step or a clause, even on a line that has a syntax error. */
export interface DraftTerm {
  /** The sign of a step. Its span includes the witness, as in `\overset{p_1}{\sim}`. */
  readonly sign: DraftToken | undefined;
  readonly witness: DraftToken | undefined;
  /** The execution, the ellipsis or the clause. */
  readonly body: DraftSpan;
  /** The tokens of the body, up to its first error. */
  readonly tokens: readonly DraftToken[];
}

export interface DraftTerms {
  readonly terms: readonly DraftTerm[];
  readonly modelLine: ModelLine | undefined;
  /** The model in which the text is read. Undefined if it has no valid one. */
  readonly model: Model | undefined;
}

/** Splits a chain's text into terms and tokens, in whichever spelling it is. */
export function draftTerms(lines: readonly string[], source: CheckedSource): DraftTerms {
  const reading = source.reading.withoutNotes();
  const grammar = new TermGrammar(suppliedModel(source.options), reading, ({ definitions }) => ({
    definitions,
    count: 0,
    mayStandAlone: true,
    add: () => undefined,
    end: () => true,
  }));
  const reader = new TextReader(grammar, undefined, reading);
  // The reader would remove colour codes, and so shift the columns.
  const text = lines.join('\n').replace(/\x1b\[[\d;]*m/g, ({ length }) => ' '.repeat(length));
  if (!reader.write(bytesOf(`${text}\n`))) reader.end();
  return {
    terms: grammar.terms,
    modelLine: grammar.statedModel,
    model: grammar.body?.definitions.model,
  };
}

/** The index of the term that a position is in, or −1 if it is above the first term. */
export function termIndexAt(terms: readonly DraftTerm[], { line, column }: Position): number {
  const starts = terms.map(({ sign, body }) => sign ?? body);
  const last = starts.findLastIndex(
    (start) => start.line < line || (start.line === line && start.from < column),
  );
  return Math.max(
    last,
    starts.findIndex((start) => start.line === line),
  );
}

/** Whether a step is on a single line, on which no other term starts. */
export function hasOwnLine({ sign, body }: DraftTerm, terms: readonly DraftTerm[]): boolean {
  const onLine = terms.filter((term) => (term.sign ?? term.body).line === body.line);
  return sign?.line === body.line && onLine.length === 1;
}

/** Collects the terms of each line instead of checking them. */
class TermGrammar extends ChainGrammar<true, ChainBody<true>> {
  readonly terms: DraftTerm[] = [];
  statedModel: ModelLine | undefined;

  override model(line: ModelLine): Diagnostic | undefined {
    this.statedModel = line;
    return super.model(line);
  }

  override line(typed: TextLine): undefined {
    const line = plainLine(typed, this.reading);
    for (const term of termsOf(line?.text ?? '')) this.terms.push(draftTerm(term, line!));
  }
}

function draftTerm(term: LineTerm, line: TextLine): DraftTerm {
  const { sign, signAt, signEnd, witness, text, textAt } = term;
  const located = (token: NotationToken): DraftToken => {
    // Spreading both objects instead would take much longer.
    const { line: number, from, to, typed } = spanIn(line, token);
    return { kind: token.kind, text: token.text, line: number, from, to, typed };
  };
  const tokens = sign === 'for' ? [] : [...patternTokens(text, textAt)];
  if (sign === 'for') parseClause(text, textAt, tokens);
  const written = line.text.slice(signAt, signEnd);
  const witnessSpan = {
    from: signAt + written.search(/[^~≈p_{]/),
    to: written.endsWith('}') ? signEnd - 1 : signEnd,
  };
  // Markup that closes a witness has become the space after it.
  const isClosed = witness && typedSpan(line, signEnd).from <= typedSpan(line, signAt).from;
  const signSpan = { from: signAt, to: isClosed ? signEnd + 1 : signEnd };
  return {
    sign: sign && sign !== 'for' ? located({ kind: 'sign', text: sign, ...signSpan }) : undefined,
    witness: witness ? located({ kind: 'witness', text: witness, ...witnessSpan }) : undefined,
    body: spanIn(line, { from: textAt, to: textAt + text.length }),
    tokens: tokens.map(located).map(withinScript),
  };
}

/** The typed characters from which a part of a line in plain notation comes. */
function spanIn(plain: TextLine, span: TextSpan): DraftSpan {
  const first = typedSpan(plain, span.from);
  const { line, typed } = first;
  const last = typedSpan(plain, span.to - 1);
  const end = last.line === line ? Math.max(first.to, last.to) : typed.length;
  // The closing brace of `p_{1}` has no character of its own in plain notation.
  const inner = typed.slice(first.from, end);
  const to =
    typed[end] === '}' && inner.split('{').length > inner.split('}').length ? end + 1 : end;
  return { line, from: first.from, to, typed: typed.slice(first.from, to) };
}

/** Narrows a token to its own index, because those of `Aₖ,ⱼ` all span the whole subscript. */
function withinScript(token: DraftToken, i: number, all: readonly DraftToken[]): DraftToken {
  if (!token.typed.includes(',')) return token;
  const earlier = all.slice(0, i).filter(({ from }) => from === token.from).length;
  const parts = token.typed.split(',');
  const from = token.from + parts.slice(0, earlier).join('').length + earlier;
  const typed = parts[earlier] ?? '';
  return { ...token, from, to: from + typed.length, typed };
}
