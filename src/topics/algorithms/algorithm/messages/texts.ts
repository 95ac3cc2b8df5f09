import { grouped } from '../../../../support/text/count.js';
import { visible } from '../../../../support/text/escape.js';
import { list } from '../../../../support/text/list.js';
import type { Forms, MessageForm } from './forms.js';
import type { MessageTerm } from './term.js';

/* Messages, and their forms and mixtures (`forms.ts`), as reports show them. */

/** Maximum numbers of values to list, and of characters in a text. */
const LIMITS = { values: 6, characters: 160 };

/** Describes all mixtures, as in "{sender: 0–4, value: 0 or 1}". Empty if there are none. */
export function formsText(forms: Forms, n: number): string {
  return truncate(list(choices(forms, n), 'or'));
}

export function termText(term: MessageTerm): string {
  return truncate(plainText(term));
}

/**
 * Shows signatures as textbooks do: ⟨1⟩₀,₂ is the value 1, signed by p0 and then by p2. Returns
 * undefined for a message without signatures.
 */
export function signedText(message: MessageTerm): string | undefined {
  return message.signatures.length === 0 ? undefined : withSubscripts(message);
}

function withSubscripts(term: MessageTerm): string {
  const { signer, signerIndex, parts, top } = term;
  if (top.kind === 'leaf' || signer?.number === undefined)
    return containerText(term, parts.map(withSubscripts));
  const subscript = String(signer.number).replace(/\d/g, (digit) => '₀₁₂₃₄₅₆₇₈₉'[+digit]!);
  const signed = parts.toSpliced(signerIndex, 1);
  if (signed.length === 1 && signed[0]!.signer?.number !== undefined)
    return `${withSubscripts(signed[0]!)},${subscript}`;
  const keys = top.keys.toSpliced(signerIndex, 1);
  const texts = signed.map(
    (it, i) => (signed.length > 1 ? `${keys[i]}: ` : '') + withSubscripts(it),
  );
  return `⟨${texts.join(', ')}⟩${subscript}`;
}

function plainText(term: MessageTerm): string {
  return containerText(term, term.parts.slice(0, LIMITS.characters).map(plainText));
}

/** Inside a container, commas would be mistaken for its own. */
function alternatives(forms: Forms, n: number): string {
  return choices(forms, n).join(' or ');
}

function choices(forms: Forms, n: number): readonly string[] {
  const { all } = forms;
  const leaves = all.map(({ example }) => example).filter(({ top }) => top.kind === 'leaf');
  const containers = all.filter(({ example }) => example.top.kind !== 'leaf');
  return [...leafTexts(leaves), ...containers.map((it) => formText(it, forms, n))];
}

function formText(
  { example, parts, elements }: MessageForm,
  { hasSignatures }: Forms,
  n: number,
): string {
  if (example.top.kind === 'set') {
    const members = hasSignatures
      ? [alternatives(parts[0]!, n)]
      : [...elements.values()].map(plainText).sort();
    return `any subset of {${members.join(', ')}}`;
  }
  const signer = hasSignatures ? example.signerIndex : -1;
  const texts = parts
    .slice(0, LIMITS.characters)
    .map((it, i) => (i === signer ? `0–${n - 1}` : alternatives(it, n)));
  return containerText(example, texts);
}

/** Numbers come first and in order, and three or more consecutive integers become a range. */
function leafTexts(leaves: readonly MessageTerm[]): readonly string[] {
  const numbers = leaves.filter((it) => it.number !== undefined);
  const runs: MessageTerm[][] = [];
  for (const it of numbers.sort((a, b) => a.number! - b.number!)) {
    const isNext = Number.isInteger(it.number) && runs.at(-1)?.at(-1)?.number === it.number! - 1;
    if (isNext) runs.at(-1)!.push(it);
    else runs.push([it]);
  }
  const texts = [
    ...runs.flatMap((run) =>
      run.length < 3 ? run.map(plainText) : `${plainText(run[0]!)}–${plainText(run.at(-1)!)}`,
    ),
    ...leaves
      .filter((it) => it.number === undefined)
      .map(plainText)
      .sort(),
  ];
  if (texts.length <= LIMITS.values) return texts;
  return [`one of ${grouped(leaves.length)} values from ${texts[0]} to ${texts.at(-1)}`];
}

/** A term's own text, given the texts of its parts. */
function containerText({ top }: MessageTerm, texts: readonly string[]): string {
  if (top.kind === 'leaf') return top.text;
  const { kind, type, keys } = top;
  if (kind === 'set') return `{${texts.join(', ')}}`;
  if (kind === 'list')
    return type === 'tuple'
      ? `(${texts.join(', ')}${texts.length === 1 ? ',' : ''})`
      : `${type}[${texts.join(', ')}]`;
  const fields = texts.map((text, i) => `${keys[i]}${type === '' ? ': ' : '='}${text}`).join(', ');
  return type === '' ? `{${fields}}` : `${type}(${fields})`;
}

function truncate(text: string): string {
  return visible(text.length > LIMITS.characters ? `${text.slice(0, LIMITS.characters)}…` : text);
}
