/** Such a long line turns off the search for a fix. `--hints few` would also forbid sketches. */
export const NO_FIXES = `#${' '.repeat(10_000)}`;
