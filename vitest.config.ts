import { defineConfig } from 'vitest/config';
import { SkippedTests } from './test/skipped-tests.js';
import { SlowFilesFirst } from './test/slow-files-first.js';

export default defineConfig({
  test: {
    include: ['test/**/*.test.ts'],
    setupFiles: 'test/seed.ts',
    testTimeout: 60_000,
    hookTimeout: 60_000,
    // No module holds state, so test files may share what they import: it is loaded once for each
    // worker, not once for each file.
    isolate: false,
    maxWorkers: '100%',
    // Laws make many small values that are soon forgotten: with room for them (in mebibytes) they
    // are collected less often.
    execArgv: ['--max-semi-space-size=64'],
    // Tests start Node hundreds of times and open no TLS connection. Where this is set, each start
    // parses all certificates, which triples its time.
    env: { NODE_EXTRA_CA_CERTS: '' },
    sequence: { sequencer: SlowFilesFirst },
    reporters: ['default', new SkippedTests()],
    coverage: {
      reporter: 'text',
      include: ['src/kernel/**/*.ts'],
      thresholds: { branches: 100, functions: 100, lines: 100 },
    },
  },
});
