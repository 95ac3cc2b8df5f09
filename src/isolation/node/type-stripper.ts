/* This file is built as a script of its own, which is only loaded for TypeScript. */

export { transform } from 'sucrase';
