/** What commander reads of its process. */
export const [env, stdout, stderr] = [{}, {}, {}];
