/** A file after the edit that a ```diff block shows. */
export function applyDiff(text: string, diff: string): string {
  return text.replace(sideOf(diff, '-'), () => sideOf(diff, '+'));
}

/** The text before (-) or after (+) a diff. */
export function sideOf(diff: string, side: '-' | '+'): string {
  return diff.replace(side === '-' ? /^\+.*\n/gm : /^-.*\n/gm, '').replace(/^./gm, '');
}
