import type { Crash, Execution, Omission } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { failuresOf } from '../../model/failures/failure-kinds.js';
import { isFault } from '../../model/failures/omissions.js';
import { withRounds } from '../../model/variant.js';
import { ByteWriter } from './byte-writer.js';

const HEADER = `(* "sameview generate --format coq" wrote this. Coq checks the chain. *)

From Coq Require Import List.
From SameView Require Import Model Checker.
Import ListNotations.

`;

/**
 * Writes a chain from α^0 to α^n as a Coq file that proves the theorem for its model with
 * `check_sound` from formal/Checker.v.
 * @throws RangeError if formal/Model.v lacks the model; call `isProvenInCoq` first
 */
export class CoqWriter extends ByteWriter {
  #model = '';
  #isFirst = true;

  begin(model: Model): void {
    this.#model = modelTerm(withRounds(model));
    this.text(HEADER);
  }

  execution(execution: Execution, witness: number | undefined, name: string | undefined): void {
    const comment = name === undefined ? '' : ` (* ${name} *)`;
    const term = executionTerm(execution);
    const link = witness === undefined ? 'None' : `Some ${witness}`;
    this.text(
      this.#isFirst
        ? `Definition start : execution := ${term}.${comment}\n\n` +
            'Definition links : list (option nat * execution) :=\n'
        : `  (${link}, ${term}) ::${comment}\n`,
    );
    this.#isFirst = false;
  }

  end(): void {
    this.text(
      `  nil.\n\nTheorem no_algorithm : ~ exists A, solves_consensus A ${this.#model}.\n` +
        `Proof. apply (check_sound ${this.#model} start links). vm_compute. reflexivity. Qed.\n`,
    );
  }
}

/** Whether formal/Model.v has the model. */
export function isProvenInCoq(model: Model): boolean {
  return failuresOf(model).coq !== undefined && (model.values ?? 2) === 2 && !model.problem;
}

function modelTerm(model: Model): string {
  const { n, f, rounds } = model;
  if (!isProvenInCoq(model)) throw new RangeError('not a model that formal/Model.v has');
  return `(${failuresOf(model).coq} ${n} ${f} ${rounds})`;
}

function executionTerm({ inputs, crashes, omissions = [] }: Execution): string {
  const parts = `${list(inputs.map((value) => value === 1))} ${list(crashes.map(crashTerm))}`;
  return omissions.length === 0
    ? `Execution ${parts}`
    : `Omitting ${parts} ${list(omissions.map(omissionTerm))}`;
}

function crashTerm({ process, round, reaches }: Crash): string {
  return `Crash ${process} ${round} ${list(reaches)}`;
}

function omissionTerm({ process, round, kind, peers }: Omission): string {
  if (!isFault(kind)) return `Loss ${process} ${round} ${list(peers)}`;
  return `Omission ${process} ${round} ${kind === 'send'} ${list(peers)}`;
}

function list(items: readonly unknown[]): string {
  return `[${items.join('; ')}]`;
}
