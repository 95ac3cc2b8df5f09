import { parseSizeRange } from '../model/size-range.js';
import { CODES } from '../support/input/codes.js';
import { type Invalid, invalid } from '../support/input/diagnostic.js';
import type { Chunks } from '../support/input/input.js';
import { closest } from '../support/text/closest.js';
import { quote } from '../support/text/json.js';
import { list } from '../support/text/list.js';
import { commandLineFault, commandsOf, lineOf } from './command-line.js';
import { exitOfVerdict } from './expectation.js';
import type { CommandReport } from './pipeline.js';
import {
  type Directive,
  linesQuotedBy,
  PROOF_VERDICTS,
  type ProofComments,
} from './proof-comments.js';
import type { ScenarioResult } from './scenario.js';

/** A `.chain` or `.proof` file that states its own expected result. */
interface ExpectingProof extends ProofComments {
  /** The file's name in its folder. */
  readonly name: string;
  readonly read: () => Chunks;
}

/** Translates the comments at the top of a proof into the scenario that checks it. */
export async function proofScenario(proof: ExpectingProof): Promise<ScenarioResult> {
  const fault = proof.directives.map(directiveFault).find(Boolean);
  if (fault) return fault;
  const directivesOf = (name: string): readonly Directive[] =>
    proof.directives.filter(({ key, isAtTop }) => key === name && isAtTop);
  const [expectation, second] = directivesOf('expect') as [Directive, ...Directive[]];
  if (second)
    return errorAt(second, `line ${expectation.line} already has an expectation`, 'delete one');
  const expected = await expectedFacts(expectation, proof);
  if (expected.kind === 'invalid') return expected;

  const { facts } = expected;
  const options = directivesOf('options').flatMap(({ value }) => commandsOf(value).flat());
  const isRange = options.some((word) => parseSizeRange(word.replace(/^-\D+/, '')));
  if (isRange && facts.verdict !== 'accepted')
    return errorAt(expectation, 'a range of sizes can only expect "accepted"', 'give one size');
  const path = proof.name.startsWith('-') ? `./${proof.name}` : proof.name;
  const run = lineOf([['check', path, ...options, ...impliedClaim(facts, options)]]);
  const expect = {
    exit: exitOfVerdict(facts.verdict),
    ...(!isRange && { result: { ...facts } }),
    stdout: directivesOf('output').map(({ value }) => value),
  };
  const scenario = { title: proof.title ?? run, run, expect, expectedOnLine: expectation.line };
  return { kind: 'scenario', scenario };
}

/** The comments with which a proof would expect the result that `check` has reported. */
export function commentsExpecting(
  { facts = {}, otherFacts = {} }: CommandReport,
  run: string,
): readonly string[] {
  const { verdict, claim } = facts;
  if (verdict === undefined) return [];
  const expectation = ['# expect:', verdict, otherFacts['errorCode'] ?? []].flat().join(' ');
  // With a claim, a gap is a false link, so such an error may depend on the claim.
  if (otherFacts['errorCode'] === 'link.no-witness' && run.endsWith('--claim bound'))
    return [expectation, '# options: --claim bound'];
  const isPart = verdict === 'accepted' && claim === 'similar';
  const needsClaim = isPart && !hasClaim(commandsOf(run).flat());
  return needsClaim ? [expectation, '# options: --claim similar'] : [expectation];
}

/** Returns the `--claim` that an expectation implies, so that a truncated proof does not pass. */
function impliedClaim(facts: ExpectedFacts, options: readonly string[]): readonly string[] {
  const isAboutClaim = facts.verdict === 'accepted' || facts.errorCode?.startsWith('claim.');
  return isAboutClaim && !hasClaim(options) ? ['--claim', 'bound'] : [];
}

function hasClaim(options: readonly string[]): boolean {
  return options.some((word) => /^--(claim|from|to|shard)(=|$)/.test(word));
}

function directiveFault(directive: Directive): Invalid | undefined {
  const { key, value, isMistyped, isAtTop } = directive;
  // Further down, a comment such as "option: silence p1 first" is only prose.
  if (!isAtTop && isMistyped && key !== 'expect') return undefined;
  if (!isAtTop)
    return errorAt(
      directive,
      `"# ${key}:" has no effect here`,
      'move it to the top of the file, where only comments come before it',
    );
  if (isMistyped)
    return errorAt(directive, 'this comment is mistyped', `write "# ${key}: ${value}"`);
  if (value === '')
    return errorAt(directive, `"# ${key}:" has no value`, 'add one, or delete the line');
  if (key !== 'options') return undefined;
  const reason =
    commandsOf(value).length > 1 ? 'a pipeline needs a JSON scenario' : commandLineFault(value);
  return reason === undefined ? undefined : errorAt(directive, reason);
}

interface ExpectedFacts {
  readonly verdict: string;
  readonly errorCode?: string;
  readonly errorLine?: number;
}

const EXPECTATION = /^(\S+)(?: (?!at )(\S+))?(?: at (.+))?$/;

const FORMS =
  'write "# expect: accepted", "# expect: sketch", or "# expect: rejected" with an optional ' +
  'code; put any explanation in a comment of its own';

/** Parses `VERDICT [CODE] [at TEXT]`. */
async function expectedFacts(
  directive: Directive,
  { read }: ExpectingProof,
): Promise<{ readonly kind: 'facts'; readonly facts: ExpectedFacts } | Invalid> {
  const [, word = '', errorCode, place] = EXPECTATION.exec(directive.value) ?? [];
  const verdict = word.toLowerCase();
  if (word !== '' && !PROOF_VERDICTS.includes(verdict))
    return errorAt(
      directive,
      `unknown verdict ${quote(word)}`,
      `use ${list(PROOF_VERDICTS, 'or')}`,
    );
  if (word === '' || (exitOfVerdict(verdict) === 0 && (errorCode ?? place)))
    return errorAt(directive, `cannot read the expectation ${quote(directive.value)}`, FORMS);
  if (errorCode && !Object.hasOwn(CODES, errorCode)) return unknownCode(directive, errorCode);
  const facts = { verdict, ...(errorCode && { errorCode }) };
  if (place === undefined) return { kind: 'facts', facts };
  const [errorLine, another] = await linesQuotedBy(read(), place);
  if (errorLine && !another) return { kind: 'facts', facts: { ...facts, errorLine } };
  const subject = errorLine ? `lines ${errorLine} and ${another} both contain` : 'no line contains';
  return errorAt(
    directive,
    `${subject} ${quote(place)}`,
    'after "at", quote the wrong line; if you have repaired it, write "# expect: accepted"',
  );
}

function unknownCode(directive: Directive, code: string): Invalid {
  const codes = Object.keys(CODES);
  const near = closest(code, codes) ?? codes.find((known) => known.endsWith(`.${code}`));
  const hint = near
    ? `did you mean ${near}?`
    : 'use the code that "sameview check" prints, or none';
  return errorAt(directive, `unknown code ${quote(code)}`, hint);
}

function errorAt({ line }: Directive, message: string, hint?: string): Invalid {
  return invalid('format.syntax', { line, column: 1 }, message, hint);
}
