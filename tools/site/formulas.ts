/** An index or an exponent: a number, a letter, or something in brackets. */
const SCRIPT = String.raw`(\d+|\p{L}(?!\p{L})|\{[^{}]*\}|\([^()]*\))`;
const FORMULA = new RegExp(
  String.raw`((?<![\p{L}_])\p{L}|[\d)])(?=[_^])(?:_${SCRIPT})?(?:\^${SCRIPT})?`,
  'gu',
);

/** Pages write α_j^i and T_{k+1} as the program prints them; the site sets them as formulas. */
export function withFormulas(html: string): string {
  const set = (tag: string, script?: string): string =>
    script ? `<${tag}>${script.replace(/^[({]|[)}]$/g, '')}</${tag}>` : '';
  return html.replace(FORMULA, (_, base: string, index?: string, exponent?: string) => {
    const scripts = set('sub', index) + set('sup', exponent);
    return base + (index && exponent ? `<span class="scripts">${scripts}</span>` : scripts);
  });
}
