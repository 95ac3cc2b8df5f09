import { configDefaults, defineConfig } from 'vitest/config';
import { parseCLI } from 'vitest/node';
import { SkippedTests } from './test/skipped-tests.js';
import { SlowFilesFirst } from './test/slow-files-first.js';

const HOOKS = JSON.stringify(new URL('test/typescript-hooks.mjs', import.meta.url));
const REGISTER = encodeURIComponent(`import { register } from 'node:module'; register(${HOOKS});`);

/*
 * In these modes Node itself imports the code. That is faster, because Vite turns each use of an
 * import into a call. Watching, coverage and mutants need Vite. `quick` is `npm test`, `native` is
 * `npm run test:all`, and `docs` rewrites the transcripts in the documentation.
 */
const NATIVE = ['quick', 'native', 'docs'];

/*
 * Unit tests run a lot of code briefly, so Node 20 would spend a third of their time optimising
 * functions that are not called again. Later versions have no `--interrupt-budget`.
 */
const OPTIMISE_LESS = process.version.startsWith('v20.')
  ? ['--no-turbo-inlining', '--interrupt-budget=1500000']
  : [];

/** Whoever names a test file is working on it, and expects a new row of its tables to run. */
const NAMES_FILES =
  parseCLI(['vitest', ...process.argv.slice(2)], { allowUnknownOptions: true }).filter.length > 0;

const FULL_SUITE_HINT = {
  onTestRunEnd: () => console.log('This was the quick suite. `npm run test:all` runs all tests.'),
};

export default defineConfig(({ mode }) => ({
  test: {
    experimental: { viteModuleRunner: !NATIVE.includes(mode), nodeLoader: false },
    include: ['test/**/*.test.ts'],
    exclude: [
      ...configDefaults.exclude,
      ...(mode === 'quick' && !NAMES_FILES ? ['**/*.{e2e,slow}.test.ts'] : []),
    ],
    setupFiles: 'test/seed.ts',
    // These limits only catch hangs. Tests that talk to Python can take a minute on a busy machine.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    // The default of one second would make every poll a test of the machine's speed.
    expect: { poll: { timeout: 10_000 } },
    // No module holds state, so test files may share what they import: it is loaded once for each
    // worker, not once for each file.
    isolate: false,
    maxWorkers: '100%',
    // Property tests allocate many short-lived values, so a larger young generation (in MiB) saves
    // garbage collections.
    execArgv: [
      '--max-semi-space-size=64',
      ...(mode === 'quick' ? OPTIMISE_LESS : []),
      ...(NATIVE.includes(mode)
        ? [`--import=data:text/javascript,${REGISTER}`, '--enable-source-maps']
        : []),
    ],
    // Tests start Node hundreds of times and open no TLS connection. Where this is set, each start
    // parses all certificates, which triples its time.
    env: {
      NODE_EXTRA_CA_CERTS: '',
      SUITE: mode,
      EVERY_ROW: process.env['EVERY_ROW'] ?? String(NAMES_FILES),
      ...(mode === 'quick' && { SEED: process.env['SEED'] ?? '1' }),
      ...(mode === 'docs' && { UPDATE_DOCS: '1' }),
    },
    sequence: { sequencer: SlowFilesFirst },
    reporters: ['minimal', new SkippedTests(), ...(mode === 'quick' ? [FULL_SUITE_HINT] : [])],
    coverage: {
      reporter: 'text',
      include: ['src/kernel/**/*.ts'],
      thresholds: { branches: 100, functions: 100, lines: 100 },
    },
  },
}));
