import { type Child, h, label } from '../dom.js';

/** Sets process names and `*key terms*` in bold, typesets α^i, and keeps formulas on one line. */
export function emphasised(words: string): readonly Child[] {
  return words
    .replace(/ ([+=≈]) /g, '\u00a0$1\u00a0')
    .split(/(\bp\d\b|\*[^*]+\*)/)
    .map((part, i) =>
      i % 2 === 1 ? h('b', {}, symbols(part.replaceAll('*', ''))) : symbols(part),
    );
}

function symbols(words: string): readonly Child[] {
  return words.split(/([αβ](?:_\w)?\^\w)/).map((part, i) => (i % 2 === 1 ? label(part) : part));
}
