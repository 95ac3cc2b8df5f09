import type { Definitions } from '../../../model/notation/definitions.js';
import { parseLeniently } from '../../../proof/read/execution.js';
import { plainNotation } from '../../../proof/read/markup/markup.js';
import type { NumberedStep } from '../../../similarity/chain/excerpt.js';
import { visible } from '../../../support/text/escape.js';
import { quote } from '../../../support/text/json.js';
import { CommandError, usageError } from '../../framework/command-error.js';
import type { Context } from '../../framework/host/context.js';
import { assertChainDrawable } from '../../framework/output/figure-limits.js';
import { membersOf, onlyMember, readForNames } from '../../proof/file-names.js';
import { findProof } from '../../proof/find-proof.js';
import type { ProofRequest } from '../request.js';
import { familyIn, type ListSubject } from './subject.js';

/**
 * Finds the executions that the operands after a chain file stand for in that file. Each is a name,
 * a family such as `A_{2,j}`, or a link such as `A_1 ~ B_1`.
 * @throws CommandError if the file cannot be read, or a name has no execution in it
 */
export async function readDefinedNames(
  context: Context,
  { operands, input }: ProofRequest,
): Promise<ListSubject> {
  const [path, ...names] = operands;
  const rows = names.map(parseRow);

  const proof = await findProof(context, 'draw', path, input);
  if (proof.kind === 'other') {
    throw new CommandError(proof.diagnostic, proof.file.name);
  }
  if (proof.kind !== 'chain') {
    const noun = proof.kind === 'windows' ? 'a Byzantine proof' : 'a proof with lemmas';
    throw usageError(`${noun} has no named executions`, 'pass only the file');
  }

  context.assertApplicable('executions');
  const { definitions, first } = await readForNames(context, proof.file, proof.options);
  if (definitions === undefined) {
    throw new Error('a chain was read without a model');
  }

  const { model } = definitions;
  const steps = rows
    .flatMap((row) => executionsOf(row, definitions))
    .map((step, i) => ({ ...step, index: BigInt(i) }));
  assertChainDrawable(model, steps.length);

  const isList = rows.every((row) => row.length === 1);
  const excerpt = { model, steps, definitions, hasLabels: true, isList } as const;
  return { kind: 'list', model, first, excerpt, family: familyIn(names, excerpt) };
}

/** An execution in an operand, and the witness of the link that leads to it, as it was typed. */
interface TypedStep {
  readonly text: string;
  readonly witness?: number | undefined;
}

/**
 * Parses an operand as one name, or as names with links between them.
 * @throws CommandError if it is anything else, such as a second file
 */
function parseRow(operand: string): readonly TypedStep[] {
  const ends = plainNotation(operand).split('≈');
  if (ends.length > 1) {
    const [start, ...later] = ends.map((end) => visible(end.trim()));
    throw usageError(
      'a ≈ stands for many links, so it cannot be drawn as one',
      `use --strip "${start}..${later.at(-1)}", perhaps with --ends`,
    );
  }

  const row = splitAtLinks(operand);
  const invalid = row.find(
    ({ text }) => parseLeniently(text, { model: {} }).syntax.kind === 'invalid',
  );
  // A bare word is more likely an unknown name than a file, and its error lists the known names.
  if (invalid && !/^\p{L}+$/u.test(operand)) {
    throw usageError(
      row.length > 1
        ? `expected an execution on each side of ~, found ${quote(invalid.text)}`
        : 'cannot draw several files',
      'pass one file, perhaps followed by names such as "A_{2,j}" or a link such as "A_1 ~ B_1"',
    );
  }
  return row;
}

/** What follows a ~: perhaps a witness, and then the execution. */
const LINKED_STEP = /~(?:p(\d+)(?=\s))?([^~]*)/g;

/** Splits an operand such as `A_{2,0} ~p1 B_{2,0}`. */
function splitAtLinks(operand: string): readonly TypedStep[] {
  const notation = plainNotation(operand);
  const firstLink = notation.indexOf('~');
  if (firstLink < 0) {
    return [{ text: operand }];
  }

  const later = Array.from(notation.matchAll(LINKED_STEP), ([, witness, text = '']) => ({
    text: text.trim(),
    witness: witness ? Number(witness) : undefined,
  }));
  return [{ text: notation.slice(0, firstLink).trim() }, ...later];
}

/** Only a name without links may stand for a whole family. */
function executionsOf(
  row: readonly TypedStep[],
  definitions: Definitions,
): readonly Omit<NumberedStep, 'index'>[] {
  const { model, first } = definitions;
  return row.flatMap(({ text, witness: typed }) => {
    const members = row.length > 1 ? [onlyMember(text, definitions)] : membersOf(text, definitions);
    const witness = typed === undefined ? undefined : typed - first;
    if (witness !== undefined && (witness < 0 || witness >= model.n)) {
      throw usageError(`there is no witness p${typed} with n=${model.n}`);
    }
    return members.map((member) => ({ ...member, witness }));
  });
}
