/* This file is built separately, so that it is only loaded for TypeScript. */

export { transform } from 'sucrase';
