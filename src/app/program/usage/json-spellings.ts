/**
 * `generate` writes JSON with `--format json`, and `check` with `--json`. The two are often used in
 * one pipeline, so each also takes the other's spelling.
 */
export function withOwnJsonOption(argv: readonly string[]): readonly string[] {
  const options = argv.includes('--') ? argv.slice(0, argv.indexOf('--')) : argv;
  const replaced = (words: readonly string[], own: string): readonly string[] | undefined => {
    const at = options.findIndex((_, i) => words.every((word, k) => options[i + k] === word));
    return at < 0 ? undefined : argv.toSpliced(at, words.length, own);
  };
  if (argv[0] === 'generate') return replaced(['--json'], '--format=json') ?? argv;
  if (argv[0] !== 'check' && argv[0] !== 'verify') return argv;
  return replaced(['--format', 'json'], '--json') ?? replaced(['--format=json'], '--json') ?? argv;
}

/** Completes a hint on the values of an option, if the user may have typed one as `--json`. */
export function jsonSpellingRemark(
  command: string,
  flag: string | undefined,
  values: readonly string[],
): string {
  const mayBeJson = command === 'generate' && flag === '--format' && values.includes('json');
  return mayBeJson ? ' (--json is short for --format json)' : '';
}
