/** The scenes that teach what the steps of the tour and the exercises of earlier releases did. */
const SUCCESSORS = new Map([
  ...['view', 'second-run', 'similar', 'agreement', 'first-message', 'witness'].map(
    (name) => [name, 'witness'] as const,
  ),
  ['chain', 'noticed'],
  ['message', 'first-value'],
  ['flip', 'first-value'],
  ['earlier-message', 'trick'],
  ['others', 'chain'],
  ['contradiction', 'contradiction'],
  ['one-round-more', 'third-round'],
  ['round', 'third-round'],
]);

/**
 * Where `#tour=…` and `#try=…` lead today; other addresses stay. `caught` is the address at which
 * the algorithm of the page fails.
 */
export function currentAddress(hash: string, caught: string | undefined): string {
  const [, mode, name = '', rest] = /^#(tour|try)(?:=([^&]*))?(&.*)?$/.exec(hash) ?? [];
  if (mode === undefined) return hash;
  if (caught !== undefined && ['algorithm', 'tipping-point'].includes(name)) return caught;
  const scene = SUCCESSORS.get(name) ?? (mode === 'try' ? 'witness' : 'validity');
  return `#lesson=${scene}${rest ?? ''}`;
}
