import type { Crash, Execution, Omission } from '../../kernel/model/execution.js';
import { isWithin, MAX_PROCESSES, type Model } from '../../kernel/model/model.js';
import { OMISSION_SIGNS } from '../../model/failures/omissions.js';
import { compareOmissions, formatCrash, formatOmission } from '../../model/notation/notation.js';
import { modelText } from '../../model/variant.js';
import { withTextbookName } from '../../similarity/chain/generated-comment.js';
import { type ChainHeading, heading } from '../../similarity/chain/heading.js';
import { versionOf } from '../read/json/schema.js';
import { OUTLINE_INDENT } from '../read/labels.js';
import { literal } from '../read/literals.js';
import { ByteWriter, type Written } from './byte-writer.js';

/** The column where comments begin, unless the execution is longer. */
const COMMENT_COLUMN = 24;

/**
 * Writes a chain in the text format. It spells executions exactly like `formatExecution`, but
 * writes bytes directly and copies the parts that it has written before. Call `begin` first, then
 * `execution` or `outlined` for each execution in order.
 */
export class TextWriter extends ByteWriter {
  #isFirst = true;
  /** The last comment at each depth. Those up to `#depth` are open. */
  readonly #headings: ChainHeading[] = [];
  #depth = -1;
  /** The list `,p0,p1,…` of all processes that a model can have. */
  readonly #everyone = literal(
    Array.from({ length: MAX_PROCESSES + 1 }, (_, p) => `,p${p}`).join(''),
  );
  /**
   * Where earlier parts are in the buffer: each title, each process's latest crash, and the latest
   * inputs. `take` empties the buffer, so it clears these too.
   */
  readonly #titles = new Map<string, Written<string>>();
  #crashes: (Written<Crash> | undefined)[] = [];
  #inputs: Written<Execution['inputs']> | undefined;

  /** @param first the number to write for the first process */
  constructor(readonly first = 0) {
    super();
  }

  begin(model: Model): void {
    const numbering = this.first === 0 ? '' : ` first=${this.first}`;
    this.text(`sameview/chain ${versionOf(model)}\n${modelText(model)}${numbering}\n\n`);
  }

  /** The name becomes a comment. Control characters are replaced, so they cannot end the line. */
  execution(execution: Execution, witness: number | undefined, name: string | undefined): void {
    const title = name?.replace(/\p{Cc}/gu, ' ');
    this.outlined(execution, witness, title === undefined ? undefined : heading(title));
  }

  /**
   * Each lemma that begins here gets a comment line, and the step's own title is written next to
   * the execution, with its textbook name if it has one. `LabelReader` reads the outline back.
   */
  outlined(
    execution: Execution,
    witness: number | undefined,
    step: ChainHeading | undefined,
  ): void {
    if (step?.parent) this.#open(step.parent);
    const start = this.length;
    this.#link(witness);
    this.#execution(execution);
    if (step === undefined) this.char('\n');
    else {
      this.spaces(Math.max(0, COMMENT_COLUMN - (this.length - start)) + 1);
      this.#comment(step, withTextbookName(step.title, execution));
    }
  }

  end(): void {}

  override take(): Uint8Array {
    this.#crashes = [];
    this.#inputs = undefined;
    this.#titles.clear();
    return super.take();
  }

  /** Writes a heading and those above it, unless they are still open. */
  #open(lemma: ChainHeading): void {
    const { title, parent, depth } = lemma;
    if (depth <= this.#depth && this.#headings[depth] === lemma) return;
    if (parent) this.#open(parent);
    if (depth <= this.#depth && this.#headings[depth]!.title === title)
      this.#headings[depth] = lemma;
    else this.#comment(lemma);
  }

  #comment(it: ChainHeading, text = it.title): void {
    this.char('#');
    this.spaces(1 + OUTLINE_INDENT * it.depth);
    this.#title(text);
    this.#headings[it.depth] = it;
    this.#depth = it.depth;
  }

  #title(title: string): void {
    const written = this.#titles.get(title);
    if (written !== undefined) this.repeat(written.from, written.to);
    else {
      const from = this.length;
      this.text(title);
      this.char('\n');
      this.#titles.set(title, { part: title, from, to: this.length });
    }
  }

  #link(witness: number | undefined): void {
    if (this.#isFirst) {
      this.#isFirst = false;
      return;
    }
    this.char('~');
    if (witness !== undefined) this.#process(witness);
    this.char(' ');
  }

  #execution({ inputs, crashes, omissions }: Execution): void {
    const written = this.#inputs;
    if (written?.part === inputs) this.repeat(written.from, written.to);
    else {
      // How a crash is spelled depends on the number of processes.
      if (written?.part.length !== inputs.length) this.#crashes = [];
      const from = this.length;
      this.text(inputs.join(''));
      this.#inputs = { part: inputs, from, to: this.length };
    }
    const sorted = inOrder(crashes);
    for (let i = 0; i < sorted.length; i++) this.#crash(sorted[i]!, inputs.length);
    if (omissions === undefined) return;
    for (const omission of omissions.toSorted(compareOmissions))
      this.#omission(omission, inputs.length);
  }

  #crash(crash: Crash, n: number): void {
    const { process, round, reaches } = crash;
    const written = this.#crashes[process];
    if (written?.part === crash) {
      this.repeat(written.from, written.to);
      return;
    }
    const from = this.length;
    this.char(' ');
    if (!this.#failure(process, '@', round, reaches, n))
      this.text(formatCrash(crash, n, { first: this.first }));
    this.#crashes[process] = { part: crash, from, to: this.length };
  }

  #omission(omission: Omission, n: number): void {
    const { process, round, kind, peers } = omission;
    this.char(' ');
    if (!this.#failure(process, OMISSION_SIGNS[kind], round, peers, n))
      this.text(formatOmission(omission, n, { first: this.first }));
  }

  /**
   * Lists the reached processes or the others, whichever is shorter. `peers` are the reached ones
   * for a crash, and the others for an omission. Returns false, and writes nothing, if they are
   * unsorted or invalid. With n=4, `p0@1:p1` reaches only p1, `p0@1-p1` reaches all but p1, and
   * `p0@1` reaches no process.
   */
  #failure(
    process: number,
    marker: string,
    round: number,
    peers: readonly number[],
    n: number,
  ): boolean {
    const peersWidth = widthOfList(peers, process, n);
    if (peersWidth < 0) return false;
    this.#process(process);
    this.char(marker);
    this.number(round);
    const isCrash = marker === '@';
    const othersWidth = widthOfAll(n) - widthOf(process) - peersWidth;
    const reachedWidth = isCrash ? peersWidth : othersWidth;
    if (reachedWidth === 0) return true;
    const listsLost = (isCrash ? othersWidth : peersWidth) <= reachedWidth;
    this.char(listsLost ? '-' : ':');
    if (listsLost === isCrash) this.#complement(peers, process, n);
    else this.#list(peers);
    return true;
  }

  /** Like `#complement`, it copies each range of consecutive processes at once. */
  #list(peers: readonly number[]): void {
    const start = this.length;
    for (let i = 0; i < peers.length; ) {
      const from = peers[i]!;
      let to = from + 1;
      for (i++; i < peers.length && peers[i] === to; i++) to++;
      this.#range(from, to, start);
    }
  }

  /** Lists every process except `peers` and `process`. */
  #complement(peers: readonly number[], process: number, n: number): void {
    const start = this.length;
    let from = 0;
    for (let i = 0; i <= peers.length; i++) {
      const to = i < peers.length ? peers[i]! : n;
      if (from <= process && process < to) {
        this.#range(from, process, start);
        from = process + 1;
      }
      if (from < to) this.#range(from, to, start);
      from = to + 1;
    }
  }

  /** Adds the processes from `from` up to, but not including, `to` to the list at `start`. */
  #range(from: number, to: number, start: number): void {
    const skippedComma = this.length === start ? 1 : 0;
    const { first } = this;
    if (from < to)
      this.slice(this.#everyone, widthOfAll(from + first) + skippedComma, widthOfAll(to + first));
  }

  #process(process: number): void {
    this.char('p');
    this.number(process + this.first);
  }
}

function inOrder(crashes: readonly Crash[]): readonly Crash[] {
  for (let i = 1; i < crashes.length; i++)
    if (crashes[i - 1]!.process > crashes[i]!.process)
      return crashes.toSorted((a, b) => a.process - b.process);
  return crashes;
}

/** The width of a list, or −1 if it is unsorted or contains `process` or an invalid process. */
function widthOfList(peers: readonly number[], process: number, n: number): number {
  let last = -1;
  let width = 0;
  for (let i = 0; i < peers.length; i++) {
    const q = peers[i]!;
    if (q <= last || q === process || (q | 0) !== q) return -1;
    width += widthOf(q);
    last = q;
  }
  return last < n && n <= MAX_PROCESSES && isWithin(process, 0, n - 1) ? width : -1;
}

/** The number of characters that a process takes in a list, as in `,p12`. */
function widthOf(process: number): number {
  return process < 10 ? 3 : process < 100 ? 4 : 5;
}

/**
 * The width of the first `n` processes, which is also the offset of process `n` in `#everyone`. The
 * constants correct for the shorter names below p10 and p100.
 */
function widthOfAll(n: number): number {
  return n <= 10 ? 3 * n : n <= 100 ? 4 * n - 10 : 5 * n - 110;
}
