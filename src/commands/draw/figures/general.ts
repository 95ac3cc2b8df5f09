import {
  type GeneralFigure,
  generalTable,
} from '../../../report/figure-content/table/general-proof.js';
import { figureNames } from '../../options/figure-names.js';
import type { DrawRequest } from '../request.js';
import type { Composition } from '../stages.js';

/** Composes the proof for any n, or one of its families. */
export function composeGeneral(figure: GeneralFigure, request: DrawRequest): Composition {
  const { input, style, format } = request;
  const names = figureNames({ ...style, first: input.first });
  const drawable = generalTable(figure, format === 'beamer' ? 'slides' : 'page', {
    ...style,
    names,
  });
  return { drawable, facts: () => ({ n: 'any', figure }) };
}
