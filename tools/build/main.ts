import { mkdirSync, rmSync } from 'node:fs';

/*
 * The build: `npm run build -- STEP…` runs the named steps, `clean` first and the others
 * concurrently. Without a step, it builds everything that the package ships.
 */

const STEPS = {
  clean: async () => rmSync('dist', { recursive: true, force: true }),
  code: async () => (await import('./code.js')).buildCode(),
  pages: async () => (await import('./pages.js')).buildPages({ withPlayground: false }),
  playground: async () => (await import('./pages.js')).buildPages({ withPlayground: true }),
  inputs: async () => (await import('./former-paths.js')).copyToFormerPaths(),
  man: async () => (await import('./man.js')).buildManual(),
  types: async () => (await import('./types.js')).buildTypes(),
} satisfies Record<string, () => Promise<void>>;

type Step = keyof typeof STEPS;

const EVERYTHING: readonly Step[] = ['clean', 'code', 'playground', 'inputs', 'man', 'types'];

function stepsNamed(names: readonly string[]): readonly Step[] {
  // `npm ci` builds only what the commands need. An install from a git URL runs `npm install`, and
  // must build everything.
  if (names[0] === 'install')
    return process.env['npm_command'] === 'ci' ? ['clean', 'code', 'pages', 'inputs'] : EVERYTHING;
  const unknown = names.find((name) => !Object.hasOwn(STEPS, name));
  if (unknown === undefined) return names.length > 0 ? (names as Step[]) : EVERYTHING;
  console.error(`build: unknown step ${unknown}; use ${Object.keys(STEPS).join(', ')}`);
  process.exit(2);
}

const steps = stepsNamed(process.argv.slice(2));
if (steps.includes('clean')) await STEPS.clean();
mkdirSync('dist', { recursive: true });
await Promise.all(steps.filter((step) => step !== 'clean').map((step) => STEPS[step]()));
