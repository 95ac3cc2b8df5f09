import type { Model } from '../../kernel/model/model.js';

/**
 * For each field of a model: the option that sets it, and what the user typed to require it. `noun`
 * names the text that is compared with them.
 */
export type ModelOrigins = Readonly<
  Record<Exclude<keyof Model, 'problem'>, { readonly option: string; readonly requiredBy: string }>
> & { readonly noun: string };

/**
 * Says who requires a field such as `f=2`, and how to make the file and the question agree.
 * @param noProof why no file can answer the question, if that is so
 */
export function modelHint(
  key: keyof Model,
  { found, wanted }: Readonly<Record<'found' | 'wanted', string>>,
  origins: ModelOrigins | undefined,
  noProof: string | undefined,
): string {
  // A chain whose executions fit any n would have been resized.
  const inFile =
    key === 'n' ? `write the chain for ${wanted}` : `write ${wanted} in the model line`;
  if (origins === undefined) return noProof ?? inFile;
  const asItIs = `for the ${origins.noun} as it is`;
  if (key === 'problem') {
    // Each field of the problem has an option of the same name.
    const options = found.replace(/(\w+)=/g, '--$1 ').replace('--uniform 1', '--uniform');
    return `the options decide the problem; use ${options} ${asItIs}, or ${inFile}`;
  }
  const { option, requiredBy } = origins[key];
  const own = `${option} ${found.slice(key.length + 1)}`;
  const [source, remedy] = requiredBy.startsWith(`${option} `)
    ? [`${requiredBy} requires this`, `use ${own} ${asItIs}`]
    : [`${requiredBy} implies ${wanted}`, `add ${own} ${asItIs}`];
  const alternative = noProof ? `, since ${noProof}` : `, or ${inFile}`;
  return `${source}; ${remedy}${alternative}`;
}
