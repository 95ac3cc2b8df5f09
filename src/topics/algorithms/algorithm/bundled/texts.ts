/* The notation that the displays of several bundled algorithms share. */

export function setText(members: readonly (string | number)[]): string {
  return `{${members.join(', ')}}`;
}

/** A bit mask as the set of its values, such as {0, 1} for 3. */
export function maskText(mask: unknown): string | undefined {
  if (typeof mask !== 'number' || (mask | 0) !== mask) return undefined;
  return setText([...new Array(32).keys()].filter((value) => (mask >>> value) & 1));
}

/** A list of votes, such as [1, ?, 0], in which ? is a vote that is not known yet. */
export function votesText(votes: unknown): string | undefined {
  const isVote = (it: unknown) => it === null || typeof it === 'number';
  if (!Array.isArray(votes) || !votes.every(isVote)) return undefined;
  return `[${votes.map((it) => it ?? '?').join(', ')}]`;
}

/** A named part of a state, or undefined if the part has no text. */
export function named(name: string, text: string | undefined): string | undefined {
  return text && `${name} ${text}`;
}
