/**
 * The name of an execution as an entry in an outline: its step, below the lemmas that enclose it.
 * Consecutive executions share most of their headings, so a deep outline costs nothing per link.
 */
export interface ChainHeading {
  readonly title: string;
  readonly parent: ChainHeading | undefined;
  /** The number of headings above this one. */
  readonly depth: number;
}

/** A heading below `parent`, or `parent` itself if that has the same title. */
export function heading(title: string, parent?: ChainHeading): ChainHeading {
  if (parent === undefined) return { title, parent, depth: 0 };
  return parent.title === title ? parent : { title, parent, depth: parent.depth + 1 };
}

/**
 * Joins a heading and those above it into one name. Silencing a process from round k begins with
 * silencing it from round k+1, and so on. Such a sequence is named once, as "from round 1 … 3".
 */
export function fullName(last: ChainHeading): string {
  const titles: string[] = [];
  for (let it: ChainHeading | undefined = last; it; it = it.parent) titles.push(it.title);
  const merged: string[] = [];
  for (const title of titles.reverse()) {
    const [, what, round] = /^(.* from round) (\d+)$/.exec(title) ?? [];
    const previous = merged.at(-1);
    if (what !== undefined && previous?.startsWith(`${what} `))
      merged[merged.length - 1] = `${previous.replace(/ … \d+$/, '')} … ${round}`;
    else merged.push(title);
  }
  return merged.join(' · ');
}
