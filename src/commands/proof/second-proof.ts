import { isProseAroundLemmas } from '../../proof/lemmas/format/read.js';
import { skippedProofAt } from '../../proof/read/skipped-proof.js';
import { isProseAroundChain } from '../../proof/read/text.js';
import { bytesOf } from '../../support/input/bytes.js';
import type { Position } from '../../support/input/diagnostic.js';
import type { FormatName } from '../../support/input/format.js';
import { type Chunks, openInput } from '../../support/input/input.js';
import { LINE_FEED } from '../../support/input/lines.js';
import { read } from '../../support/input/reader.js';
import { findDeclaration } from '../../support/input/recognition/declaration.js';
import { type FastPath, type TextGrammar, TextReader } from '../../support/input/text-reader.js';

/**
 * Finds the second proof that `check` would skip in a file, without checking the first one.
 * @param open reads the file from its start
 */
export async function findSecondProof(open: () => Chunks): Promise<Position | undefined> {
  const declaration = await findDeclaration(open());
  const input = await openInput(open());
  // The readers of JSON skip nothing.
  if (input.isJson) {
    await input.close();
    return undefined;
  }

  const format = declaration?.name ?? input.format?.name ?? 'chain';
  await read(input, ({ reading }) => new TextReader(skimming(format), undefined, reading));
  return skippedProofAt(input.reading);
}

/** A grammar that tells a proof from the prose around it, and ignores the proof. */
function skimming(format: FormatName): TextGrammar<'skimmed'> {
  let isInBody = false;
  const common = {
    format,
    isModelKnown: true,
    line: () => {
      isInBody = true;
      return undefined;
    },
    fastPath: passingOverSteps(() => isInBody),
    end: () => 'skimmed' as const,
  };
  switch (format) {
    case 'chain':
      return { ...common, hasPercentComments: true, isProse: isProseAroundChain };
    case 'proof':
      return { ...common, isProse: isProseAroundLemmas };
    default:
      return common;
  }
}

const STEP_START = bytesOf('~p');
const COMMENT_START = bytesOf('#');

/** Passes over a long chain's steps and comments without decoding them, because none is prose. */
function passingOverSteps(isInBody: () => boolean): FastPath<never> {
  const startsWith = (prefix: Uint8Array, bytes: Uint8Array, start: number): boolean =>
    prefix.every((byte, index) => bytes[start + index] === byte);
  return {
    scan: (bytes, start) =>
      startsWith(STEP_START, bytes, start) || startsWith(COMMENT_START, bytes, start)
        ? bytes.indexOf(LINE_FEED, start)
        : -1,
    canTake: isInBody,
    take: () => undefined,
    beginsLine: () => true,
    forget: () => undefined,
  };
}
