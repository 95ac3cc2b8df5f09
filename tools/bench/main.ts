/*
 * `npm run bench -- [NAME] [ARGUMENT…]` runs one benchmark, by default `speed`. The comment at the
 * top of each file describes its arguments.
 */

const BENCHMARKS: Readonly<Record<string, () => Promise<unknown>>> = {
  speed: () => import('./speed.js'),
  baseline: () => import('./baseline.js'),
  compare: () => import('./compare.js'),
  explore: () => import('./explore.js'),
  fixes: () => import('./fixes.js'),
  goals: () => import('./goals.js'),
  folder: () => import('./folder.js'),
  formats: () => import('./formats.js'),
  grade: () => import('./grade.js'),
  'largest-runs': () => import('./largest-runs.js'),
  layouts: () => import('./layouts.js'),
  limits: () => import('./limits.js'),
  pairs: () => import('./pairs.js'),
  plan: () => import('./plan.js'),
  playground: () => import('./playground.js'),
  proof: () => import('./certificates.js'),
  recovery: () => import('./recovery.js'),
  refute: () => import('./refute.js'),
  replication: () => import('./replication.js'),
  sizes: () => import('./sizes.js'),
  sketch: () => import('./sketch.js'),
  slides: () => import('./slides.js'),
  terminal: () => import('./terminal.js'),
  trace: () => import('./replication-trace.js'),
};

// Loading extra certificates can triple the start-up time of each Node process.
delete process.env['NODE_EXTRA_CA_CERTS'];

// A benchmark reads its own arguments from `process.argv`, so its name is removed first.
const hasName = /^[^-]/.test(process.argv[2] ?? '');
const [name = 'speed'] = process.argv.splice(2, hasName ? 1 : 0);
if (Object.hasOwn(BENCHMARKS, name)) await BENCHMARKS[name]?.();
else {
  console.error(`bench: unknown benchmark ${name}; use ${Object.keys(BENCHMARKS).join(', ')}`);
  process.exitCode = 2;
}
