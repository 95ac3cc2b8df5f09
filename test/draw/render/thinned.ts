import { IS_THOROUGH } from '../../law.js';

const STATEMENT = /^(\\(?:draw|filldraw|path|node)\[[^,\]]*).*?;\n/gms;

/**
 * Keeps only the first statement in each style of a TikZ figure, because TeX spends most of its
 * time on them. The figure keeps its size, which comes from an explicit bounding box. The thorough
 * suite keeps every statement.
 */
export function thinned(source: string): string {
  const styles = new Set<string>();
  return source.replace(STATEMENT, (statement, style: string) => {
    const isFirst = !styles.has(style);
    styles.add(style);
    return isFirst || IS_THOROUGH ? statement : '';
  });
}
