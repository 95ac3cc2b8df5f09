import { groupBy } from '../../collections/groups.js';
import { quotedExecution } from '../../lower-bound/chain/notation.js';
import {
  type Forge,
  forgeOf,
  hasSignatures,
  isByzantine,
} from '../../lower-bound/failures/adversary.js';
import type { IllFormedMessage } from '../../refute/adversary/byzantine/ill-formed.js';
import { diagnose } from '../../refute/algorithm/diagnose.js';
import type { MalformedAttack } from '../../refute/counterexample/malformed.js';
import type { OptionSuggestion } from '../../refute/counterexample/suggestions.js';
import { brokenProperty, explainViolation } from '../../refute/explanation.js';
import type { NotFound } from '../../refute/plan/refutation.js';
import type { ForgedRound, ForgeryScope } from '../../refute/search/forgeries/scope.js';
import { grouped, plural } from '../../text/count.js';
import { visible } from '../../text/escape.js';
import { list } from '../../text/list.js';
import { whoToldWhat } from './told.js';

/* What reports say about the messages that Byzantine processes can forge. */

const KINDS: Readonly<Record<Forge, string>> = {
  own: "missing or one of its sender's own",
  'well-formed': 'missing or well-formed',
  malformed: 'missing, damaged or well-formed',
};

/** Maximum numbers of rounds to list, and of typed messages to warn about. */
const MOST = { rounds: 8, warnings: 3 };

/**
 * The end of the sentence about a proof's scope, which describes the messages. If the rounds
 * differ, each group of them gets a line.
 */
export function forgedMessageWords({ forge, rounds }: ForgeryScope): string {
  const head = `each Byzantine message is ${KINDS[forge]}:`;
  const groups = [...groupBy(rounds, (it) => messagesWords(it, forge))];
  if (groups.length === 1) return `${head} ${groups[0]![0]}.`;
  const lines = groups.slice(0, MOST.rounds).map(([words, all]) => `${roundsWords(all)}: ${words}`);
  const rest = groups.length > MOST.rounds ? ['and likewise in the other rounds'] : [];
  return `${head}\n  ${[...lines, ...rest].join(';\n  ')}.`;
}

function messagesWords({ whole, hasMixtures, messages }: ForgedRound, forge: Forge): string {
  if (whole === 0) return 'none, because no correct process sends any';
  if (hasMixtures || whole === 1) return messages;
  const some = `one of ${grouped(whole)} messages such as ${messages}`;
  return forge === 'own' ? some : `${some}, but no mixture of their parts`;
}

function roundsWords(all: readonly ForgedRound[]): string {
  return `${plural(all.length, 'round', 'rounds')} ${list(all.map(({ round }) => String(round)))}`;
}

/** What a complete search leaves out. */
export function uncoveredWords({
  forge,
  uncovered,
  rounds,
  isOpaque,
}: ForgeryScope): readonly string[] {
  const example = uncovered && `, such as ${uncovered.message} in round ${uncovered.round},`;
  const more = {
    own: ' Use --forge well-formed for a stronger adversary.',
    'well-formed': ' Use --forge malformed to add some.',
    malformed: '',
  }[forge];
  const isCut = forge !== 'own' && rounds.some((it) => !it.hasMixtures);
  return [
    `Other messages${example ?? ''} are not covered.${uncovered || forge === 'own' ? more : ''}`,
    ...(isOpaque
      ? ["A program's messages are opaque, so they were neither mixed nor damaged."]
      : []),
    ...(isCut ? ['Where mixtures are left out, they were too many to search.'] : []),
  ];
}

/** The hint for a search that was too large. */
export function weakerAdversaryWords({ model }: NotFound): readonly string[] {
  if (!isByzantine(model) || forgeOf(model) === 'own' || model.f === 0) return [];
  const weaker = hasSignatures(model)
    ? 'relay chains late or sign twice'
    : 'send when it should be silent';
  return [
    'With --forge own, the search is smaller, but it proves less: a Byzantine process then only ' +
      `sends what it would send if it were correct, so it does not ${weaker}.`,
  ];
}

/** The note on a proof whose algorithm fails with damaged messages. */
export function malformedWords(attack: MalformedAttack): string {
  const head =
    'Note: the algorithm does not cope with malformed messages, which the proof excludes.';
  if ('fault' in attack) return `${head}\n${diagnose(attack.fault).message}.`;
  const { counterexample, sent } = attack;
  return [
    head,
    `It violates ${brokenProperty(counterexample.violation)} in execution ` +
      `${quotedExecution(counterexample.execution)}: ${explainViolation(counterexample)}.`,
    ...whoToldWhat(counterexample.execution, sent),
  ].join('\n');
}

export const SUGGESTIONS: Readonly<Record<OptionSuggestion, string>> = {
  signatures:
    'The counterexample forges a message with a "signer" field. If that is a signature, use ' +
    '--signatures, so that it cannot be forged.',
  sender:
    "The processes follow p0's input, as in a broadcast. If that is the problem to solve, use " +
    '--validity sender.',
};

/** The warnings of `run` about typed messages. Processes count from `first`. */
export function illFormedWords(all: readonly IllFormedMessage[], first = 0): readonly string[] {
  return all.slice(0, MOST.warnings).map(({ process, round, text, expected }) => {
    const usual = expected === '' ? 'send nothing' : `send ${expected}`;
    return (
      `Warning: p${process + first}'s round-${round} message ${visible(text)} does not look ` +
      `well-formed, so the algorithm may misread it. In that round, correct processes ${usual}.`
    );
  });
}
