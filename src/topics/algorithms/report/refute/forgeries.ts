import type { Model } from '../../../../kernel/model/model.js';
import { type Forge, forgeOf } from '../../../../model/failures/adversary.js';
import { quotedNamed } from '../../../../model/notation/notation.js';
import { groupBy } from '../../../../support/collections/groups.js';
import { grouped, groupedCount, plural } from '../../../../support/text/count.js';
import { visible } from '../../../../support/text/escape.js';
import { list } from '../../../../support/text/list.js';
import { type Names, processName } from '../../../../support/text/names.js';
import { diagnoseNamed } from '../../algorithm/diagnose.js';
import { brokenProperty, violationClause } from '../../analyses/explanation.js';
import type { MalformedAttack } from '../../analyses/stages/follow-up-results.js';
import type { IllFormedMessage } from '../../engine/adversary/byzantine/ill-formed.js';
import type { OptionSuggestion } from '../../engine/counterexample/suggestions.js';
import type {
  EditCoverage,
  ForgedRound,
  ForgeryScope,
} from '../../engine/search/forgeries/scope.js';
import { describeByzantineSends } from './byzantine-sends.js';

/*
 * What reports say about the messages that Byzantine processes can forge. A search starts from the
 * messages of correct processes, which are called whole. A mixture combines their fields, an edit
 * changes one in one place, and a damaged message has a defect such as a wrong type.
 */

const KINDS: Readonly<Record<Forge, string>> = {
  own: "missing or one of its sender's own",
  'well-formed': 'missing or well-formed',
  malformed: 'missing or well-formed',
};

/** Maximum numbers of rounds to list, and of ill-formed messages to warn about. */
const LIMITS = { rounds: 8, warnings: 3 };

/**
 * The end of the sentence about a proof's scope, which describes the messages. If the rounds
 * differ, each group of them gets a line.
 */
export function forgedMessageText({ forge, rounds, edits }: ForgeryScope, { f }: Model): string {
  const edited = edits?.searched ? `\n${editText(edits, forge, f)}` : '';
  const heading = `each Byzantine message is ${KINDS[forge]}:`;
  const groups = [...groupBy(rounds, (it) => messagesText(it, forge))];
  if (groups.length === 1) return `${heading} ${groups[0]![0]}.${edited}`;
  const lines = groups
    .slice(0, LIMITS.rounds)
    .map(([words, all]) => `${roundsText(all)}: ${words}`);
  const rest = groups.length > LIMITS.rounds ? ['and likewise in the other rounds'] : [];
  return `${heading}\n  ${[...lines, ...rest].join(';\n  ')}.${edited}`;
}

function editText({ searched }: EditCoverage, forge: Forge, f: number): string {
  const silence = ' In that round, the other Byzantine processes send nothing to its receiver.';
  const change = forge === 'malformed' ? 'is damaged, replaced or added' : 'is replaced or added';
  return (
    'In addition, one message per execution may be a correct one in which a part ' +
    `${change} (${groupedCount(searched, 'such message')}).${f > 1 ? silence : ''}`
  );
}

function messagesText({ whole, hasMixtures, messages }: ForgedRound, forge: Forge): string {
  if (whole === 0) return 'none, because no correct process sends any';
  if (hasMixtures || whole === 1) return messages;
  const some = `one of ${grouped(whole)} messages such as ${messages}`;
  return forge === 'own' ? some : `${some} (their mixtures were too many to search)`;
}

function roundsText(all: readonly ForgedRound[]): string {
  return `${plural(all.length, 'round', 'rounds')} ${list(all.map(({ round }) => String(round)))}`;
}

/** What a complete search leaves out. */
export function uncoveredWords(
  { forge, uncovered, isOpaque }: ForgeryScope,
  model: Model,
): readonly string[] {
  const example = uncovered && `, such as ${uncovered.message} in round ${uncovered.round},`;
  const more = {
    own: forgeOf(model) === 'own' ? ' Use --forge well-formed for a stronger adversary.' : '',
    'well-formed': ' Use --forge malformed to add some.',
    malformed: '',
  }[forge];
  return [
    `Other messages${example ?? ''} are not covered.${uncovered || forge === 'own' ? more : ''}`,
    ...(isOpaque
      ? ["A program's messages are opaque, so they were neither mixed nor damaged."]
      : []),
  ];
}

/** The note on a proof whose algorithm fails with damaged messages. */
export function malformedText(attack: MalformedAttack, names: Names): string {
  const heading =
    'Note: the algorithm does not cope with malformed messages, which the proof excludes.';
  if ('fault' in attack) return `${heading}\n${diagnoseNamed(attack.fault, names).message}.`;
  const { counterexample, sent } = attack;
  return [
    heading,
    `It violates ${brokenProperty(counterexample.violation)} in execution ` +
      `${quotedNamed(counterexample.execution, names)}: ` +
      `${violationClause(counterexample, names)}.`,
    ...describeByzantineSends(counterexample.execution, sent, names),
  ].join('\n');
}

export const OWN_MESSAGE =
  'If your code waits for all n processes, note that a process does not receive its own message.';

export const SUGGESTIONS: Readonly<Record<OptionSuggestion, string>> = {
  signatures:
    'The counterexample forges a message with a "signer" field. If that is a signature, use ' +
    '--signatures, so that it cannot be forged.',
  sender:
    "The processes follow the first process's input, as in a broadcast. " +
    'If that is the problem to solve, use --problem broadcast.',
  'signature-field':
    'The counterexample forges a field that looks like a signature. To make it unforgeable, use ' +
    '--signatures, and write a signature as a record with a field "signer", as in ' +
    '"sameview new signed-broadcast".',
  'empty-signatures':
    'Each signature has no other field than "signer", so it signs nothing and can be copied onto ' +
    'any value. Put the value inside the signature, as in "sameview new signed-broadcast".',
  'own-message': OWN_MESSAGE,
  'not-a-value':
    'Even without failures, the decisions are not input values. Return a number such as 0 or 1 ' +
    'from decide, or list the strings that stand for them, as in --value-names RETREAT,ATTACK.',
  'sender-faulty':
    'To deliver "the sender is faulty", return something other than a number from decide, such ' +
    'as "SF". None (or undefined) means that the process has not decided.',
};

/** The options that follow a suggestion, if it needs no change to the code. */
export const SUGGESTED_OPTIONS: Readonly<Partial<Record<OptionSuggestion, readonly string[]>>> = {
  signatures: ['--signatures'],
  sender: ['--problem', 'broadcast'],
};

/** The warnings of `run` about ill-formed Byzantine messages in the user's execution. */
export function illFormedWords(all: readonly IllFormedMessage[], names: Names): readonly string[] {
  return all.slice(0, LIMITS.warnings).map(({ process, round, text, expected }) => {
    const usual = expected === '' ? 'send nothing' : `send ${expected}`;
    return (
      `Warning: ${processName(names, process)}'s round-${round} message ${visible(text)} ` +
      'does not look well-formed, so the algorithm may misread it. ' +
      `In that round, correct processes ${usual}.`
    );
  });
}
