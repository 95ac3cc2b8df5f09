import {
  executionModel,
  MAX_AGREEMENT,
  MAX_MESSAGES,
  type SetAgreementModel,
  type SetAgreementModelFault,
} from '../../kernel/set-agreement/model.js';
import type { SimplexFault, SimplicesFault, Vertex } from '../../kernel/set-agreement/verdict.js';
import {
  type Explanation,
  explainExecutionFault,
  explainModelFault,
} from '../../model/notation/explain-execution.js';
import { count, grouped, plural, range } from '../../support/text/count.js';
import { list } from '../../support/text/list.js';

/*
 * The messages for `kernel/set-agreement/checker.ts`. A simplex consists of the views of k + 1
 * correct processes in one execution, and a face is a subset of those views.
 */

export function explainSetAgreementModelFault(
  fault: SetAgreementModelFault,
  model: SetAgreementModel,
): Explanation {
  if (fault.code === 'simplices.agreement')
    return {
      message: `agreement must be between 1 and ${MAX_AGREEMENT}, found ${fault.found}`,
    };
  if (fault.code !== 'simplices.model-size') return explainModelFault(fault, executionModel(model));
  return {
    message:
      `an execution of this model has ${grouped(fault.found)} messages, but the limit is ` +
      `${grouped(MAX_MESSAGES)}`,
  };
}

/** Explains why simplices were rejected. `index` is the invalid simplex, counted from 0. */
export function explainSimplicesFault(
  fault: SimplexFault | SimplicesFault,
  index: number,
  model: SetAgreementModel,
): Explanation {
  const simplex = `simplex ${index + 1}`;
  const { agreement } = model;
  switch (fault.code) {
    case 'simplices.process-count':
      return {
        message:
          `${simplex} has ${count(fault.found, 'process', 'processes')}, but ` +
          `agreement=${agreement} requires ${agreement + 1}`,
      };
    case 'simplices.process-range':
      return {
        message: `${simplex}: p${fault.found} does not exist (${range('process', 0, model.n - 1)})`,
      };
    case 'simplices.process-twice':
      return { message: `${simplex} lists p${fault.process} twice` };
    case 'simplices.process-faulty':
      return {
        message: `${simplex}: p${fault.process} is faulty in its execution`,
        hint: 'list only processes that are correct in the execution',
      };
    case 'simplices.empty':
      return {
        message: 'the proof has no simplices',
        hint: 'add at least one simplex after the model line',
      };
    case 'simplices.open-face':
      return openFace(fault.vertices, fault.level, simplex);
    case 'simplices.even':
      return {
        message: `the number of remaining views that know only 0 must be odd, found ${fault.found}`,
        hint: 'the simplices must connect an execution with all inputs 0 to one with no input 0',
      };
    default: {
      const { message, ...rest } = explainExecutionFault(fault, executionModel(model));
      return {
        message: `${simplex} has an invalid execution: ${message}`,
        ...rest,
      };
    }
  }
}

function openFace(vertices: readonly Vertex[], level: number, simplex: string): Explanation {
  const views = vertices.map(({ process, knows }) => `p${process} (${knows.join(', ')})`);
  const values = list(Array.from({ length: level + 1 }, (_, value) => String(value)));
  const isOne = vertices.length === 1;
  return {
    message:
      `in ${simplex}, the ${plural(vertices.length, 'view')} of ${list(views)} ` +
      `${isOne ? 'knows' : 'together know'} the values ${values}, ` +
      `but ${isOne ? 'occurs' : 'occur'} in an odd number of simplices`,
    hint: 'add a simplex that shares these views, or hide one of the values from these processes',
  };
}
