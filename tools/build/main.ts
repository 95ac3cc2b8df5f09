import { mkdirSync, rmSync } from 'node:fs';

/*
 * The build: `node tools/build/run.js STEP…` runs the named steps, `clean` first and the
 * others concurrently.
 */

const STEPS = {
  clean: async () => rmSync('dist', { recursive: true, force: true }),
  code: async () => (await import('./code.js')).buildCode(),
  pages: async () => (await import('./pages.js')).buildPages({ withPlayground: false }),
  playground: async () => (await import('./pages.js')).buildPages({ withPlayground: true }),
  man: async () => (await import('./man.js')).buildManual(),
  reference: async () => (await import('./reference.js')).buildReference(),
  types: async () => (await import('./types.js')).buildTypes(),
} satisfies Record<string, () => Promise<void>>;

type Step = keyof typeof STEPS;

/**
 * `npm ci` builds only what the commands need. An install from a git URL runs `npm install`, and
 * must build everything that the package ships.
 */
function stepsOfInstall(): readonly Step[] {
  const isCi = process.env['npm_command'] === 'ci';
  return isCi
    ? ['clean', 'code', 'pages']
    : ['clean', 'code', 'playground', 'man', 'reference', 'types'];
}

const given = process.argv.slice(2);
const steps = given[0] === 'install' ? stepsOfInstall() : (given as Step[]);
if (steps.includes('clean')) await STEPS.clean();
mkdirSync('dist', { recursive: true });
await Promise.all(steps.filter((step) => step !== 'clean').map((step) => STEPS[step]()));
