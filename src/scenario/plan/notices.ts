import type { Notice, Warning } from '../../report/warning.js';
import { diagnosticOf, type Position } from '../../support/input/diagnostic.js';
import { quote } from '../../support/text/json.js';
import { list } from '../../support/text/list.js';
import { MANIFEST } from '../format/file-names.js';
import {
  type IgnoredComment,
  PROOF_VERDICTS,
  type UnknownVerdict,
} from '../format/proof-comments.js';
import type { ProofMarking } from './marking.js';

/*
 * The messages about files and comments that look as if `scenarios` checked them, although it does
 * not. Each notice is a failure, or only a note with `--no-forbid-unchecked`.
 */

export const RENAME_HINT = 'if the file is only a document, rename it to .md';

const EXPECT_HINT =
  'to replay a proof, add a first line such as "# expect: accepted" or "# expect: rejected"';

const RECORD_PROOF_HINT = 'record its result with "sameview new scenario FOLDER -- check FILE"';

export function uncheckedProof(source: string, marking: ProofMarking | undefined): Notice {
  const message = 'no scenario checks this proof';
  return { source, ...diagnosticOf('scenario.missing', undefined, message, markingHint(marking)) };
}

function markingHint(marking: ProofMarking | undefined): string {
  if (marking?.kind !== 'recording') {
    return EXPECT_HINT;
  }
  return marking.mayBeDocument ? `${RECORD_PROOF_HINT}; ${RENAME_HINT}` : RECORD_PROOF_HINT;
}

/** For an `# expect` line with an unknown verdict, or else in a file where it has no effect. */
export function unclearExpectation(source: string, verdict: UnknownVerdict | undefined): Notice {
  if (verdict === undefined) {
    return wrongExtension(source);
  }
  const { word, at } = verdict;
  const message =
    `no scenario checks this proof; "# expect" has the unknown verdict ${quote(word)} ` +
    `instead of ${list(PROOF_VERDICTS, 'or')}`;
  return { source, ...diagnosticOf('scenario.missing', at, message, 'correct the comment') };
}

export function secondProof(source: string, at: Position): Notice {
  const message = 'this looks like another proof, which no scenario checks';
  const hint = 'put each proof in a file of its own, or start these lines with #';
  return { source, ...diagnosticOf('scenario.missing', at, message, hint) };
}

export function danglingLink(source: string): Notice {
  const message = 'the target of this symbolic link does not exist';
  const hint = 'correct the link, or delete it';
  return { source, ...diagnosticOf('scenario.dangling-link', undefined, message, hint) };
}

export function wrongExtension(source: string): Notice {
  const message = 'this file is not replayed because of its extension';
  const hint = 'use the extension .json, .chain or .proof';
  return { source, ...diagnosticOf('scenario.extension', undefined, message, hint) };
}

const IGNORED_COMMENTS = {
  options: {
    message: 'this comment looks like options, but it has no effect',
    hint: 'put options after "# options:" at the top of the file, or reword the comment',
  },
  output: { message: 'this comment has no effect', hint: 'to require a text, write "# output:"' },
} as const;

export function ignoredComment(source: string, { key, line }: IgnoredComment): Notice {
  const { message, hint } = IGNORED_COMMENTS[key];
  const at = { line, column: 1 };
  return { source, ...diagnosticOf('scenario.ignored-comment', at, message, hint) };
}

export function lookalikeWarning(source: string): Warning {
  const message = 'this looks like a scenario, but it is not replayed';
  const hint = `name it ${MANIFEST}, or add "format": "sameview/scenario" and remove any comment`;
  return { source, ...diagnosticOf('scenario.skipped', undefined, message, hint) };
}
