import { plainNotation } from '../../proof/read/markup/markup.js';
import { readableText } from '../../support/input/bytes.js';
import { declaresProof } from '../../support/input/format.js';
import type { Chunks, Input } from '../../support/input/input.js';

/* The commands and the language server both choose the reader for a proof here. */

/**
 * Opening an input inspects only its start, and may infer the wrong format from a title. So this
 * looks for a proof's declaration in all that can be read twice.
 */
export async function withDeclaredFormat(
  input: Input,
  readAgain: () => Chunks | Promise<Chunks>,
): Promise<Input> {
  if (input.format?.isDeclared || input.fault) {
    return input;
  }

  const { findDeclaration } = await import('../../support/input/recognition/declaration.js');
  const declaration = await findDeclaration(await readAgain());
  return declaresProof(declaration) ? input.withFormat(declaration) : input;
}

/** Returns the kind of proof that an input is read as. Any unknown text is read as a chain. */
export function proofKindOf({ format, head }: Input): 'chain' | 'lemmas' | 'simplices' | 'windows' {
  if (format?.name === 'simplices' || format?.name === 'windows') {
    return format.name;
  }
  const isProof = format ? format.name === 'proof' : hasLemmas(readableText(head));
  return isProof ? 'lemmas' : 'chain';
}

const LEMMA_HEADING = /^[> \t]*(?:lemma|theorem)\b/m;
const SIGN_BEFORE_COMMENT = /^[^#]*[~≈]/;

/** Recognises a proof without its header. A chain may have a "lemma" too, but it has signs. */
function hasLemmas(text: string): boolean {
  return LEMMA_HEADING.test(text) && !hasSigns(text);
}

/** Whether a text has ~ or ≈ outside its comments, as only a chain does. */
export function hasSigns(text: string): boolean {
  return text.split('\n').some((line) => SIGN_BEFORE_COMMENT.test(plainNotation(line)));
}
