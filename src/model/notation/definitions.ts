import type { Model } from '../../kernel/model/model.js';
import type { IndexValues } from './index-expression.js';
import type { PatternContext, PatternInstance } from './instantiate.js';
import { formatPattern, type NamePattern } from './pattern.js';
import { hasTextbookExecution, namesHint, textbookExecution } from './textbook-name.js';

/** The names that a chain can use, which are the textbook's α and β. */
export class Definitions implements PatternContext {
  /** @param first the number of the first process in the text */
  constructor(
    readonly model: Model,
    readonly first: number,
  ) {}

  /** Whether there is a family with this letter and as many indices. */
  has(name: NamePattern): boolean {
    return isTextbookName(name);
  }

  member(name: NamePattern, values: IndexValues, at: number): PatternInstance {
    const { model } = this;
    const letter = name.letter as 'α' | 'β';
    const indices = {
      letter,
      i: name.upper[0]!.valueIn(values),
      j: name.lower[0]?.valueIn(values),
    };
    if (hasTextbookExecution(indices, model)) {
      const crashed = indices.j && model.failures !== 'message-loss' ? [indices.i] : [];
      const build = () => textbookExecution(indices, model);
      return { kind: 'existing', crashed, size: 2 * model.n, build };
    }
    const why = () => {
      const text = formatPattern({ start: name, failures: [], variables: [], at });
      return { message: `there is no execution ${text} with n=${model.n}`, hint: namesHint(model) };
    };
    return { kind: 'missing', at, why };
  }
}

function isTextbookName({ letter, lower, upper }: NamePattern): boolean {
  return (letter === 'α' || letter === 'β') && upper.length === 1 && lower.length <= 1;
}
