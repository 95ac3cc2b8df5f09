/** This package's `main` is a UMD file, whose `require` calls a bundler cannot follow. */
export const BUNDLED_ALIASES = { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' };
