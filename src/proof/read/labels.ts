import { withoutTextbookName } from '../../similarity/chain/generated-comment.js';
import { type ChainHeading, fullName } from '../../similarity/chain/heading.js';
import type { StepConsumer } from './step.js';
import type { StepText } from './step-text.js';

/** The number of spaces by which a comment is indented for each enclosing lemma. */
export const OUTLINE_INDENT = 2;

/**
 * Finds the labels of executions in a chain's comments and names. The comments form an outline: an
 * indented comment belongs to the last one that is indented one level less.
 */
export class LabelReader {
  #last: ChainHeading | undefined;

  constructor(readonly consumer: Pick<StepConsumer, 'labels'>) {}

  /** Takes the text after `#`, on its own line or after an execution, and returns its label. */
  read(written: string | undefined): string | undefined {
    const { labels } = this.consumer;
    if (written === undefined || labels === 'none') return undefined;
    const comment = withoutTextbookName(written);
    const level = (comment.search(/[^ ]|$/) - 1) / OUTLINE_INDENT;
    let parent = this.#last;
    while (parent && parent.depth !== level - 1) parent = parent.parent;
    this.#last = { title: comment.trim(), parent, depth: parent ? level : 0 };
    return labels === 'outline' && parent ? fullName(this.#last) : comment;
  }

  /** A defined name takes precedence over a comment that is the same for all instances. */
  labelOf(text: StepText): string | undefined {
    if (this.consumer.labels === 'none') return undefined;
    const comment = this.read(text.term.comment);
    if (this.consumer.labels === 'written') return text.variables ? undefined : comment;
    return text.variables ? (text.ownName ?? comment) : (comment ?? text.ownName);
  }
}
