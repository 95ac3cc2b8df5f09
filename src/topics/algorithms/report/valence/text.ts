import type { Execution } from '../../../../kernel/model/execution.js';
import { formatNamed } from '../../../../model/notation/notation.js';
import type { Style } from '../../../../report/style.js';
import { type Cell, columns } from '../../../../report/table.js';
import { groupBy } from '../../../../support/collections/groups.js';
import { grouped } from '../../../../support/text/count.js';
import { type Names, processName } from '../../../../support/text/names.js';
import type { Outcome } from '../../algorithm/outcome.js';
import { correctProcesses } from '../../algorithm/property.js';
import { brokenProperty, violationClause } from '../../analyses/explanation.js';
import { isBivalent, type RoundConfiguration } from '../../analyses/valence/graph.js';
import type { BivalenceProof } from '../../analyses/valence/proof.js';
import type { Valences } from '../../analyses/valence/valence.js';
import { coinNote, modelText } from '../refute/judgement.js';
import {
  roundName,
  stepWords,
  summaryOf,
  valenceText,
  violationShown,
  witnessText,
} from './words.js';

/*
 * A configuration's valence is the set of values that correct processes can still decide.
 * `adversary` is a longest path of bivalent configurations, and `along` has the configurations of
 * the execution that the user gave, if any.
 */

/** The inputs of one valence are cut off after this many characters. */
const MAX_CHARACTERS = 64;

/**
 * The text report: the summary, the initial configurations, and then the given execution, or the
 * adversary and the proof.
 * @param reproduceCommand returns the command that runs an execution
 */
export function renderValences(
  valences: Valences,
  style: Style,
  reproduceCommand: (execution: Execution) => string,
  notes: readonly string[],
  names: Names,
): string {
  const { model, along, proof } = valences;
  const { verdict, words } = summaryOf(valences, names);
  const executions = [proof?.similar?.execution, violationShown(valences)?.execution];
  const paragraphs = [
    `${(verdict === 'refuted' ? style.bad : style.strong)(verdict)}: ${words}\n` +
      `The model has ${modelText(model)}${coinNote(valences)}.\n`,
    `Initial configurations:\n${initialTable(valences, style, names)}`,
    along
      ? `The valence after each round:\n${pathTable(along, valences, style, names)}`
      : adversaryText(valences, style, names),
    proof ? proofText(proof, valences, style, names) : '',
    executions.map((it) => (it ? `Reproduce: ${reproduceCommand(it)}\n` : '')).join(''),
    notes.map((it) => `${it}\n`).join(''),
  ];
  return paragraphs.filter((it) => it !== '').join('\n');
}

function initialTable(valences: Valences, style: Style, names: Names): string {
  const groups = groupBy(valences.initial, (it) => String(it.valence));
  const maxListed = Math.floor(MAX_CHARACTERS / (valences.model.n + 1));
  const rows = [...groups.values()].map((all) => {
    const inputs = all.slice(0, maxListed).map((it) => it.execution.inputs.join(''));
    const more = all.length > maxListed ? [`and ${grouped(all.length - maxListed)} more`] : [];
    return [valenceCell(all[0]!, valences, names), [...inputs, ...more].join(' ')];
  });
  return columns(rows, style);
}

function valenceCell(it: RoundConfiguration, valences: Valences, names: Names): Cell {
  const words = valenceText(it, valences, names);
  return isBivalent(it) ? { words, meaning: 'warning' } : words;
}

function pathTable(
  path: readonly RoundConfiguration[],
  valences: Valences,
  style: Style,
  names: Names,
): string {
  return columns(
    path.map((it) => [
      roundName(it.round),
      valenceCell(it, valences, names),
      stepWords(it, names).join('; '),
    ]),
    style,
  );
}

/** Empty if the proof shows a bivalent execution of full length itself. */
function adversaryText(valences: Valences, style: Style, names: Names): string {
  const { adversary, model, proof } = valences;
  if (adversary.length === 0 || proof?.similar) return '';
  const table = pathTable(adversary, valences, style, names);
  const end =
    adversary.length > model.rounds
      ? 'The last configuration is final and bivalent, so two correct processes disagree.'
      : `Whatever the adversary does, round ${adversary.length} ends the bivalence.`;
  return `The adversary's longest bivalent execution:\n${table}${end}\n`;
}

function proofText(proof: BivalenceProof, valences: Valences, style: Style, names: Names): string {
  const { similar, counterexample } = proof;
  const outcomes = similar ? [similar, counterexample] : [counterexample];
  const broken = style.bad(brokenProperty(counterexample.violation));
  return (
    'The bivalence proof (Aguilera and Toueg), with at most one crash per round:\n' +
    `${proofSteps(proof, valences, style, names).join('\n')}\n` +
    columns(outcomes.map((it) => outcomeRow(it, names))) +
    `${witnessText(valences, names) ?? `${broken}: ${violationClause(counterexample, names)}.`}\n`
  );
}

/** The steps of the proof, as far as they hold. */
function proofSteps(
  { path }: BivalenceProof,
  valences: Valences,
  style: Style,
  names: Names,
): readonly string[] {
  const { rounds } = valences.model;
  const [start, ...later] = path;
  if (start === undefined)
    return ['Step 1 fails: no input is bivalent, which contradicts validity or termination.'];
  const first = `Step 1. The initial configuration ${start.execution.inputs.join('')} is bivalent.`;
  if (rounds === 0) return [`${first} With no rounds, it is also final:`];
  if (path.length < rounds)
    return [
      first,
      `Step 2 fails: round ${path.length} ends all bivalence, which contradicts termination.`,
    ];
  const second =
    later.length === 0
      ? 'Step 2. Round 1 is the last, so the configuration is still bivalent before the last round.'
      : `Step 2. The adversary keeps it bivalent until the last round begins:\n` +
        pathTable(later, valences, style, names).trimEnd();
  return [first, second, 'Step 3. A configuration that is bivalent so late leads to a violation:'];
}

function outcomeRow(outcome: Outcome, names: Names): readonly string[] {
  const decisions = correctProcesses(outcome).map((p) => {
    const value = outcome.decisions[p]?.value;
    return `${processName(names, p)} ${value === undefined ? 'is undecided' : `decides ${value}`}`;
  });
  return [formatNamed(outcome.execution, names), decisions.join(', ')];
}
