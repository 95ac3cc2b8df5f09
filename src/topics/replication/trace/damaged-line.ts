/**
 * Distinguishes damaged events from ordinary program output. Skipping an event could hide a
 * violation, so a line that looks like an event must be reported even if it cannot be parsed.
 */

/**
 * Returns a test for text that is not a JSON event but was meant as one. `key` is the field that
 * names the event.
 */
export function damagedJsonTest(key: string): (text: string) => boolean {
  const name = key.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  const quotedKey = new RegExp(`["'\`]${name}\\\\{0,7}["'\`]{1,2}\\s*:`);
  const bareKey = new RegExp(`^\\{(?:.*[\\s,])?${name}\\s*[:=]`);
  return (original) => {
    const text = withoutTypography(original).replaceAll('&quot;', '"');
    return /^\{\s*"/.test(text) || quotedKey.test(text) || bareKey.test(text) || isTail(text);
  };
}

/** Whether the text is the end of a one-line object whose beginning is missing. */
function isTail(text: string): boolean {
  return /"\s*:/.test(text) && /\}[\s,]*$/.test(text.slice(-80)) && !text.includes('{');
}

/** Undoes what word processors and chat programs do to ASCII text. */
export function withoutTypography(text: string): string {
  if (!/[^\t -~]/.test(text)) return text;
  return text
    .replace(/[“”„‟«»″]/g, '"')
    .replace(/[‘’‚‛′´]/g, "'")
    .replace(/[‐‑–—−]/g, '-')
    .replace(/[\p{Cf}\ufffd]/gu, '')
    .normalize('NFKC');
}
