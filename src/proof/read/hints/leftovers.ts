import type { Explanation } from '../../../model/notation/explain-execution.js';
import { NAME_LETTER } from '../../../model/notation/letters.js';
import { ELLIPSIS } from '../../../model/notation/signs.js';
import { quote } from '../../../support/text/json.js';
import { lookalikeIn } from '../../../support/text/lookalike.js';

const UNKNOWN_COMMAND = new RegExp(
  String.raw`^[\s\{]*(?!${NAME_LETTER}|${ELLIPSIS})(\\[a-zA-Z]+)`,
  'u',
);

const SECOND_STATEMENT = new RegExp(
  String.raw`^(?:\s*(?:[,;.]|and\b))*\s*${NAME_LETTER}.*[~≈=]|^\s*[,;]\s*\d[\d^].*[~≈=]`,
  'u',
);

const WORDS_BEFORE = new RegExp(
  String.raw`^\s*((?:[A-Za-z][a-z]+[,:]?\s+){1,3})\$?${NAME_LETTER}[_^].*[~≈]`,
  'u',
);

/** Inputs such as `v^n`, `v v` or `0 v`. */
const VARIABLE_INPUT = /^\s*[a-eg-moqs-z](?:\^|\s+[a-z\d](?:[\s^]|$))/;

/** A mathematical sign, or a letter of an alphabet that has no names. */
const FOREIGN = /^\s*((?![\0-\x7f≈])[\p{S}\p{Script=Cyrillic}])/u;

/**
 * Names what the parser has stopped at, if that is ordinary mathematics which a chain cannot have.
 * @param rest the text from the error on, without the markup that is understood
 * @param isAfterSign whether the line has a complete step before the error
 */
export function leftoverIn(rest: string, isAfterSign: boolean): Explanation | undefined {
  const [, command] = UNKNOWN_COMMAND.exec(rest) ?? [];
  if (command)
    return {
      message: `unknown LaTeX command ${command}`,
      hint: `remove it, or write the name or the sign without it; the signs are ${SIGNS}`,
    };
  if (isAfterSign && SECOND_STATEMENT.test(rest))
    return {
      message: 'a second statement seems to start here',
      hint: 'put each statement on its own line, or join the two with a sign such as ~',
    };
  const [, words] = WORDS_BEFORE.exec(rest) ?? [];
  if (words)
    return {
      message: `${quote(words.trim())} is not part of the notation`,
      hint: 'remove the words in front of the statement, or move them to a # comment',
    };
  if (isAfterSign && VARIABLE_INPUT.test(rest))
    return {
      message: 'an input cannot be a variable, but the length of a run can',
      hint: 'write runs such as 1^k 0^{n-k}, or define X_0 and X_1 and then use X_v',
    };
  const [, character] = FOREIGN.exec(rest) ?? [];
  if (character === undefined || lookalikeIn(character)) return undefined;
  const code = `U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`;
  return /\p{L}/u.test(character)
    ? {
        message: `${character} is a Cyrillic letter (${code})`,
        hint: 'retype it as a Latin or Greek letter',
      }
    : { message: `${character} (${code}) is not a sign of the notation`, hint: `use ${SIGNS}` };
}

const SIGNS = '~ for a link, ≈ for a chain, = for equal executions and := for a definition';
