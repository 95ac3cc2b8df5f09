import { isWithin } from '../model/model.js';
import { PackedExecution } from '../model/packed-execution.js';
import { executionModel, type SetAgreementModel, setAgreementModelFault } from './model.js';
import type {
  Simplex,
  SimplexFault,
  SimplicesFault,
  SimplicesRejected,
  SimplicesVerdict,
} from './verdict.js';
import { Views } from './views.js';

/** Some views from one execution, in increasing order, and the index of their simplex. */
interface Face {
  readonly views: readonly number[];
  readonly index: number;
}

/** The faces that occur an odd number of times, keyed by their views. */
type Faces = Map<string, Face>;

/**
 * Checks that a set of simplices proves that no algorithm solves k-set agreement (see
 * README.md in this folder). Call `push` for each simplex, then call `verdict`.
 *
 * A simplex consists of the views of k + 1 correct processes in one execution, and removing one
 * view gives a face. A face knows the input values that occur in its views. The boundary ∂c holds
 * the faces that belong to an odd number of members of c.
 *
 * Let c_k be the set of all simplices. For j = k, k−1, …, 1, no face in the boundary ∂c_j may know
 * all values 0 … j, and c_(j−1) consists of the faces in ∂c_j that know no value above j−1.
 * Finally, the size of c_0 must be odd.
 */
export class SimplicesChecker {
  readonly model: SetAgreementModel;
  readonly #execution: PackedExecution;
  readonly #views = new Views();
  /** ∂c_k of the simplices pushed so far. */
  readonly #boundary: Faces = new Map();
  #count = 0;
  #rejected: SimplicesRejected | undefined;

  /** @throws RangeError if `model` is invalid; call `setAgreementModelFault` first */
  constructor(model: SetAgreementModel) {
    this.model = { ...model };
    const fault = setAgreementModelFault(this.model);
    if (fault) throw new RangeError(`not a model: ${fault.code} = ${fault.found}`);
    this.#execution = new PackedExecution(executionModel(this.model));
  }

  /** The number of views and faces held in memory. */
  get size(): number {
    return this.#views.count + this.#boundary.size;
  }

  /**
   * Checks the next simplex. Once the proof is rejected, every call returns that rejection. Do not
   * mutate a simplex after pushing it.
   */
  push({ execution, processes }: Simplex): SimplicesRejected | undefined {
    if (this.#rejected) return this.#rejected;
    const fault = this.#execution.load(execution) ?? this.#faultOf(processes);
    if (fault) {
      this.#rejected = { kind: 'rejected', fault, index: this.#count };
      return this.#rejected;
    }
    const all = this.#views.of(this.#execution, this.#execution.inputs);
    const views = processes.map((p) => all[p]!).sort((a, b) => a - b);
    toggleFaces(this.#boundary, { views, index: this.#count });
    this.#count++;
    return undefined;
  }

  /** Returns what the simplices pushed so far prove. You can push more afterwards. */
  verdict(): SimplicesVerdict {
    if (this.#rejected) return this.#rejected;
    if (this.#count === 0) return rejected({ code: 'simplices.empty' }, 0);
    let boundary = this.#boundary;
    for (let level = this.model.agreement; ; level--) {
      const faces = [...boundary.values()];
      const open = faces.find((face) => (this.#knows(face) & upTo(level)) === upTo(level));
      if (open) return this.#openFace(open, level);
      const lower = faces.filter((face) => (this.#knows(face) & ~upTo(level - 1)) === 0);
      if (level === 1) return this.#parity(lower.length);
      boundary = boundaryOf(lower);
    }
  }

  #parity(found: number): SimplicesVerdict {
    const { model } = this;
    if (found % 2 === 0) return rejected({ code: 'simplices.even', found }, this.#count - 1);
    const [simplices, views] = [this.#count, this.#views.count];
    return { kind: 'accepted', claim: 'set-agreement', model, simplices, views };
  }

  /** Checks that there are k + 1 distinct processes, all correct in the loaded execution. */
  #faultOf(processes: readonly number[]): SimplexFault | undefined {
    const { n, agreement } = this.model;
    if (processes.length !== agreement + 1)
      return { code: 'simplices.process-count', path: ['processes'], found: processes.length };
    for (const [i, process] of processes.entries()) {
      const path = ['processes', i];
      if (!isWithin(process, 0, n - 1))
        return { code: 'simplices.process-range', path, found: process };
      if (processes.indexOf(process) < i) return { code: 'simplices.process-twice', path, process };
      if (this.#execution.isFaulty(process))
        return { code: 'simplices.process-faulty', path, process };
    }
    return undefined;
  }

  /** The values known to any view of a face, as a bit set. */
  #knows({ views }: Face): number {
    return views.reduce((set, view) => set | this.#views.knows[view]!, 0);
  }

  #openFace({ views, index }: Face, level: number): SimplicesRejected {
    const vertices = views.map((view) => ({
      process: this.#views.process[view]!,
      knows: valuesOf(this.#views.knows[view]!),
    }));
    return rejected({ code: 'simplices.open-face', level, vertices }, index);
  }
}

function rejected(fault: SimplicesFault, index: number): SimplicesRejected {
  return { kind: 'rejected', fault, index };
}

/** The values 0 … `value`, as a bit set. */
function upTo(value: number): number {
  return (1 << (value + 1)) - 1;
}

function valuesOf(set: number): readonly number[] {
  return Array.from({ length: 32 }, (_, value) => value).filter((value) => (set >>> value) & 1);
}

function boundaryOf(simplices: readonly Face[]): Faces {
  const boundary: Faces = new Map();
  for (const simplex of simplices) toggleFaces(boundary, simplex);
  return boundary;
}

/**
 * Toggles each face of a simplex in the boundary, which adds it mod 2. A face is the simplex with
 * one view removed.
 */
function toggleFaces(boundary: Faces, { views, index }: Face): void {
  for (const left of views) {
    const face = views.filter((view) => view !== left);
    const key = face.join();
    if (!boundary.delete(key)) boundary.set(key, { views: face, index });
  }
}
