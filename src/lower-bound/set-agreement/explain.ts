import {
  executionModel,
  MAX_AGREEMENT,
  MAX_MESSAGES,
  type SetAgreementModel,
  type SetAgreementModelFault,
} from '../../kernel/set-agreement/model.js';
import type { SimplexFault, SimplicesFault, Vertex } from '../../kernel/set-agreement/verdict.js';
import { count, grouped, plural, range } from '../../text/count.js';
import { list } from '../../text/list.js';
import {
  type Explanation,
  explainExecutionFault,
  explainModelFault,
} from '../chain/explain-execution.js';

export function explainSetAgreementModelFault(
  fault: SetAgreementModelFault,
  model: SetAgreementModel,
): Explanation {
  if (fault.code === 'simplices.agreement')
    return {
      message:
        `agreement=${fault.found}: the most different values that may be decided are ` +
        `1 to ${MAX_AGREEMENT}`,
    };
  if (fault.code !== 'simplices.model-size') return explainModelFault(fault, executionModel(model));
  return {
    message:
      `an execution of this model has ${grouped(fault.found)} messages, but the checker takes ` +
      `at most ${grouped(MAX_MESSAGES)}`,
  };
}

/** Why simplices prove nothing. The fault is in simplex number `index`, from 0. */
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
          `${simplex} has ${count(fault.found, 'process', 'processes')}, but with ` +
          `agreement=${agreement} it needs ${agreement + 1}`,
      };
    case 'simplices.process-range':
      return {
        message: `${simplex}: there is no p${fault.found}: ${range('process', 0, model.n - 1)}`,
      };
    case 'simplices.process-twice':
      return { message: `${simplex} names p${fault.process} twice` };
    case 'simplices.process-faulty':
      return {
        message: `${simplex}: p${fault.process} is faulty in its execution`,
        hint: 'all processes of a simplex are correct in its execution',
      };
    case 'simplices.empty':
      return {
        message: 'there is no simplex, so nothing is proven',
        hint: 'write at least one simplex after the model',
      };
    case 'simplices.open-face':
      return openFace(fault.vertices, fault.level, simplex);
    case 'simplices.even':
      return {
        message:
          `in the end ${fault.found} views are left that know only 0; to prove anything, this ` +
          'number must be odd',
        hint: 'the simplices must lead from where all propose 0 to where none does',
      };
    default: {
      const { message, ...rest } = explainExecutionFault(fault, executionModel(model));
      return {
        message: `the execution of ${simplex} is not an execution of this model: ${message}`,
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
      `in ${simplex} the ${plural(vertices.length, 'view')} of ${list(views)} ` +
      `${isOne ? 'knows' : 'together know'} the values ${values}, ` +
      `but ${isOne ? 'it is' : 'they are'} in an odd number of simplices`,
    hint:
      'another simplex must have the same views, or one of these values must be unknown ' +
      'to them',
  };
}
