import { plainNotation } from '../../proof/read/markup/markup.js';
import { modelGrammar } from '../../proof/read/model-line.js';
import { readableText } from '../../support/input/bytes.js';
import { FORMATS } from '../../support/input/format.js';
import { startsModel } from '../../support/input/header.js';
import type { Input } from '../../support/input/input.js';

/** A model line comes before the proof, so only this many bytes are searched for one. */
const MAX_BYTES = 20_000;

/** Whether a text has neither a header nor a model line, and so is not the content of a file. */
export function isFragment({ isJson, format, head }: Input): boolean {
  if (isJson || format?.isDeclared) {
    return false;
  }
  const grammar = modelGrammar(FORMATS.chain.latest, {});
  const lines = readableText(head.subarray(0, MAX_BYTES)).split('\n');
  return !lines.some((line) => startsModel(plainNotation(line), grammar));
}
