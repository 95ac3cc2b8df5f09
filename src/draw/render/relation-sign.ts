import type { Point } from '../layout/figure.js';
import { decimal } from '../layout/plane.js';
import type { LabelPart } from '../model/label-parts.js';

/** The width of a relation sign, with the space around it, at font size 1. */
export const SIGN_WIDTH = 0.84;

/** Splits ∼, ≁ or ≈ from the start of a label. The sign's subscript remains in `rest`. */
export function leadingSign([first, ...others]: readonly LabelPart[]):
  | { readonly sign: string; readonly rest: readonly LabelPart[] }
  | undefined {
  if (first === undefined) return undefined;
  const text = first.kind === 'plain' ? first.text : first.base;
  if (!/^[~∼≁≈]/.test(text)) return undefined;
  const shortened = { ...first, [first.kind === 'plain' ? 'text' : 'base']: text.slice(1) };
  return { sign: text.charAt(0), rest: [shortened, ...others] };
}

/**
 * The outline of a relation sign as path data, because common fonts lack ∼ and ≁. `left` is the
 * middle of its left edge. All parts run clockwise, so that they are filled where they cross.
 */
export function signOutline(sign: string, left: Point, size: number): string {
  const at = (x: number, y: number) =>
    `${decimal(left.x + x * size)},${decimal(left.y + y * size)}`;
  const wave = (top: number) =>
    `M${at(0.1, top + 0.05)}C${at(0.34, top - 0.25)} ${at(0.5, top + 0.25)} ` +
    `${at(0.74, top - 0.05)}L${at(0.74, top + 0.04)}C${at(0.5, top + 0.34)} ` +
    `${at(0.34, top - 0.16)} ${at(0.1, top + 0.14)}z`;
  if (sign === '≈') return wave(-0.13) + wave(0.1);
  const slash = `M${at(0.52, -0.3)}L${at(0.59, -0.27)} ${at(0.32, 0.36)} ${at(0.25, 0.33)}z`;
  return wave(-0.015) + (sign === '≁' ? slash : '');
}
