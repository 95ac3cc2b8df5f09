import { Checker } from '../../../kernel/chain/checker.js';
import type { Accepted } from '../../../kernel/chain/verdict.js';
import type { Execution } from '../../../kernel/model/execution.js';
import { LINE_FEED } from '../../../support/input/lines.js';
import type { LinkSyntax } from '../../read/chain-reader.js';
import { ExecutionScanner } from '../../read/json/json-scanner.js';
import { TextScanner } from '../../read/text-scanner.js';

/** A task that checks the links in a block of a file. The block may begin and end mid-line. */
export interface BlockTask {
  readonly kind: 'block';
  readonly bytes: Uint8Array;
  readonly syntax: LinkSyntax;
  /** Whether every link must name its witness. */
  readonly needsWitnesses: boolean;
}

/**
 * The whole lines from offset `from` to offset `to` hold only comments and valid links. The line
 * before `from` has the verdict's first execution, and the line at `to` has another link.
 */
export interface CheckedBlock {
  readonly from: number;
  readonly to: number;
  readonly lines: number;
  readonly verdict: Accepted;
}

/**
 * Checks a block up to the first line that its scanner cannot read. Returns undefined if the kernel
 * rejects a link or there is none. It never explains an error: the caller reads those lines itself.
 */
export function checkBlock({ bytes, syntax, needsWitnesses }: BlockTask): CheckedBlock | undefined {
  const links = new LinkCursor(bytes, syntax, needsWitnesses);
  let execution = links.next();
  if (execution === undefined) return undefined;
  const checker = new Checker(syntax.model, 'similar');
  const [from, firstLine] = [links.end + 1, links.line + 1];
  let [to, lines] = [from, 0];
  let witness: number | undefined;
  // An execution is pushed once the next one appears, which leaves the last link to the caller.
  for (let next = links.next(); next !== undefined; next = links.next()) {
    if (checker.push(execution, witness)) return undefined;
    execution = next;
    witness = links.scanner.witness;
    to = links.start;
    lines = links.line - firstLine;
  }
  const verdict = checker.verdict();
  return verdict.kind === 'accepted' ? { from, to, lines, verdict } : undefined;
}

/** Visits the executions in a block. It skips the first line, which may be cut. */
class LinkCursor {
  readonly scanner: TextScanner | ExecutionScanner;
  /** The current line's number within the block, its offset, and that of its line feed. */
  line = 0;
  start = 0;
  end: number;

  constructor(
    readonly bytes: Uint8Array,
    { isJson, model, first }: LinkSyntax,
    readonly needsWitnesses: boolean,
  ) {
    this.scanner = isJson ? new ExecutionScanner() : new TextScanner(model.n, first);
    this.end = bytes.indexOf(LINE_FEED);
  }

  /** Returns undefined at a line that the caller has to read. */
  next(): Execution | undefined {
    const { bytes, scanner } = this;
    do {
      this.line++;
      this.start = this.end + 1;
      this.end = scanner.scan(bytes, this.start);
      if (this.end < 0 || bytes[this.end] !== LINE_FEED) return undefined;
    } while (scanner.execution === undefined);
    return this.needsWitnesses && scanner.witness === undefined ? undefined : scanner.execution;
  }
}
