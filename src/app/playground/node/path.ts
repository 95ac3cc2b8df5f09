/* The browser's stand-in for `node:path`. */

export * from 'pathe';
