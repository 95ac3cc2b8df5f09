import { type Diagnostic, MAX_OTHERS } from '../../support/input/diagnostic.js';
import { SECOND_PROOF, TextReader } from '../../support/input/text-reader.js';
import { type ChainBody, ChainGrammar } from '../read/text.js';
import { suppliedModel } from '../requirements/requirements.js';
import type { CheckedSource } from './checked-chain.js';
import { linesIn } from './draft-lines.js';

/**
 * Adds the unreadable lines below a syntax error to it, if the text is a short one. Each line is
 * only parsed, and no name is looked up, so that no error follows from an earlier one.
 */
export function withLaterErrors(first: Diagnostic, source: CheckedSource | undefined): Diagnostic {
  const firstLine = first.at?.line;
  if (first.code !== 'format.syntax' || !firstLine || !source || !linesIn(source)) return first;

  const others: Diagnostic[] = [];
  const state = { count: 0, mayStandAlone: true };
  const add: ChainBody<true>['add'] = (parsed) => {
    if (!('kind' in parsed)) {
      for (const { value } of parsed) {
        state.count++;
        state.mayStandAlone = source.hasStatements || value.kind === 'ellipsis';
      }
      return undefined;
    }

    const { diagnostic, startsPiece = false } = parsed;
    if (diagnostic.code === 'format.syntax' && (diagnostic.at?.line ?? 0) > firstLine) {
      others.push(diagnostic);
    }
    // An unreadable line may be meant as an execution, or as the text that introduces one.
    state.count++;
    state.mayStandAlone = !startsPiece;
    return others.length === MAX_OTHERS || diagnostic.message === SECOND_PROOF || undefined;
  };

  const reading = source.reading.withoutNotes();
  const grammar = new ChainGrammar<true, ChainBody<true>>(
    suppliedModel(source.options),
    reading,
    ({ definitions }) => Object.assign(state, { definitions, add, end: () => true as const }),
  );
  const reader = new TextReader(grammar, undefined, reading);
  if (!reader.write(source.text)) reader.end();
  return others.length > 0 ? { ...first, others } : first;
}
