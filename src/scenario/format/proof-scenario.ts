import { parseSizeRange } from '../../model/size-range.js';
import type { CodeTable } from '../../support/input/codes.js';
import { type Invalid, invalid } from '../../support/input/diagnostic.js';
import type { Chunks } from '../../support/input/input.js';
import { closest } from '../../support/text/closest.js';
import { quote } from '../../support/text/json.js';
import { list } from '../../support/text/list.js';
import { asOperand, commandLineFault, commandsOf, lineOf } from '../command-line.js';
import { exitOfVerdict } from './expectation.js';
import { PROOF_FILE } from './file-names.js';
import {
  type Directive,
  EXPECTATION,
  PROOF_VERDICTS,
  type ProofComments,
} from './proof-comments.js';
import { linesQuotedBy } from './proof-lines.js';
import type { ScenarioResult } from './scenario.js';

/** The facts that `# expect` states, under the names that `check` reports them with. */
type ExpectedFacts = {
  readonly verdict: string;
  readonly errorCode?: string;
  readonly errorLine?: number;
};

/** What a proof without an `# expect` line expects. */
const ACCEPTED: Directive = {
  line: 1,
  key: 'expect',
  value: 'accepted',
  isMistyped: false,
  isAtTop: true,
};

/**
 * Translates the comments at the top of a proof into the scenario that checks it. For example,
 * `# expect: accepted` and `# options: -n 4` in `a.chain` give `check a.chain -n 4 --claim bound`.
 * @param read reads the proof again, which is needed only if the expectation quotes a line
 */
export async function proofScenario(
  fileName: string,
  comments: ProofComments,
  read: () => Chunks,
  codes: CodeTable,
): Promise<ScenarioResult> {
  const { title, expectation = ACCEPTED } = comments;
  const error = commentsError(comments);
  if (error) {
    return error;
  }

  const parsed = await parseExpectation(expectation, read, codes);
  if (parsed.kind === 'invalid') {
    return parsed;
  }

  const { facts } = parsed;
  const options = valuesOf(comments, 'options').flatMap((value) => commandsOf(value).flat());
  const hasRange = options.some(isSizeRange);
  if (hasRange && facts.verdict !== 'accepted') {
    return errorAt(expectation, 'a range of sizes can only expect "accepted"', 'give one size');
  }

  // Other files may hold a kind of proof that has no claim, such as simplices.
  const allOptions = PROOF_FILE.test(fileName) ? withImpliedOptions(options, facts) : options;
  const run = lineOf([['check', asOperand(fileName), ...allOptions]]);
  const expect = {
    exit: exitOfVerdict(facts.verdict),
    // A range has a verdict for each size, and its exit code says whether all are accepted.
    ...(!hasRange && { result: facts }),
    stdout: valuesOf(comments, 'output'),
  };
  const proof = {
    expectedOnLine: comments.expectation?.line,
    lacksModel: lacksModel(comments, options),
    hasClaim: hasClaim(allOptions),
  };
  return { kind: 'scenario', scenario: { title: title ?? run, run, expect, proof } };
}

/** Whether neither a proof nor the words of the command that reads it give a model. */
export function lacksModel({ statesModel }: ProofComments, words: readonly string[]): boolean {
  return !statesModel && !words.some((word) => /^--?f(?:aulty|[=\d]|$)/.test(word));
}

function valuesOf({ directives }: ProofComments, key: string): readonly string[] {
  return directives.filter((directive) => directive.key === key).map(({ value }) => value);
}

/** Whether a word is a range such as `3..5`, alone or attached to its option as in `-n3..5`. */
function isSizeRange(word: string): boolean {
  return parseSizeRange(word.replace(/^-\D+/, '')) !== undefined;
}

/** Adds the options under which `check` can give the expected verdict and code. */
function withImpliedOptions(
  options: readonly string[],
  { verdict, errorCode = '' }: ExpectedFacts,
): readonly string[] {
  // A sketch only has to be valid, and so may be any part of a proof.
  if (verdict === 'sketch') {
    const has = (option: string): boolean => options.some((word) => word.startsWith(option));
    const gaps = has('--allow-gaps') ? [] : ['--allow-gaps'];
    return [...options, ...gaps, ...(has('--claim') ? [] : ['--claim', 'similar'])];
  }

  // Only a required bound points to the gap or the end that a draft has.
  const hasClaimCode = errorCode.startsWith('claim.') && errorCode !== 'claim.unproven';
  const isAboutClaim = verdict === 'accepted' || hasClaimCode;
  return isAboutClaim && !hasClaim(options) ? [...options, '--claim', 'bound'] : options;
}

function hasClaim(options: readonly string[]): boolean {
  return options.some((word) => /^--(claim|from|to|shard)(=|$)/.test(word));
}

/** Returns the first mistake in the place or the form of the directives. */
function commentsError({ directives }: ProofComments): Invalid | undefined {
  const error = directives.map(directiveError).find(Boolean);
  if (error) {
    return error;
  }

  const [first, second] = directives.filter(({ key }) => key === 'expect');
  return second && errorAt(second, `line ${first?.line} already has an expectation`, 'delete one');
}

function directiveError(directive: Directive): Invalid | undefined {
  const { key, value, isMistyped, isAtTop } = directive;
  if (!isAtTop) {
    const hint = 'move it to the top of the file, where only comments come before it';
    return errorAt(directive, `"# ${key}:" has no effect here`, hint);
  }
  if (isMistyped) {
    return errorAt(directive, 'this comment is mistyped', `write "# ${key}: ${value}"`);
  }
  if (value === '') {
    return errorAt(directive, `"# ${key}:" has no value`, 'add one, or delete the line');
  }
  return key === 'options' ? optionsError(directive) : undefined;
}

function optionsError(directive: Directive): Invalid | undefined {
  if (commandsOf(directive.value).length > 1) {
    return errorAt(directive, 'a pipeline needs a JSON scenario');
  }

  const fault = commandLineFault(directive.value);
  return fault === undefined ? undefined : errorAt(directive, fault);
}

async function parseExpectation(
  directive: Directive,
  read: () => Chunks,
  codes: CodeTable,
): Promise<{ readonly kind: 'facts'; readonly facts: ExpectedFacts } | Invalid> {
  const [, word, errorCode, quotedText] = EXPECTATION.exec(directive.value) ?? [];
  if (word === undefined) {
    return malformedExpectation(directive);
  }

  const verdict = word.toLowerCase();
  if (!PROOF_VERDICTS.includes(verdict)) {
    const hint = `use ${list(PROOF_VERDICTS, 'or')}`;
    return errorAt(directive, `unknown verdict ${quote(word)}`, hint);
  }

  const isSuccess = exitOfVerdict(verdict) === 0;
  if (isSuccess && (errorCode || quotedText)) {
    return malformedExpectation(directive);
  }
  if (errorCode && !Object.hasOwn(codes, errorCode)) {
    return unknownCode(directive, errorCode, Object.keys(codes));
  }

  const facts = errorCode ? { verdict, errorCode } : { verdict };
  if (quotedText === undefined) {
    return { kind: 'facts', facts };
  }

  const [errorLine, otherLine] = await linesQuotedBy(read(), quotedText);
  if (errorLine === undefined) {
    return errorAt(directive, `no line contains ${quote(quotedText)}`, QUOTE_HINT);
  }
  if (otherLine !== undefined) {
    const message = `lines ${errorLine} and ${otherLine} both contain ${quote(quotedText)}`;
    return errorAt(directive, message, QUOTE_HINT);
  }
  return { kind: 'facts', facts: { ...facts, errorLine } };
}

const QUOTE_HINT =
  'after "at", quote the wrong line; if you have repaired it, write "# expect: accepted"';

function malformedExpectation(directive: Directive): Invalid {
  const hint =
    'write "# expect: accepted", "# expect: sketch", or else "# expect: unfinished" or ' +
    '"# expect: rejected" with an optional code; put any explanation in a comment of its own';
  return errorAt(directive, `cannot read the expectation ${quote(directive.value)}`, hint);
}

function unknownCode(directive: Directive, code: string, codes: readonly string[]): Invalid {
  const meant = closest(code, codes) ?? codes.find((known) => known.endsWith(`.${code}`));
  const hint = meant
    ? `did you mean ${meant}?`
    : 'use the code that "sameview check" prints, or none';
  return errorAt(directive, `unknown code ${quote(code)}`, hint);
}

function errorAt({ line }: Directive, message: string, hint?: string): Invalid {
  return invalid('format.syntax', { line, column: 1 }, message, hint);
}
