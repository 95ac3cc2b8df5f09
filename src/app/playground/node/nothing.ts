/** A stub for Node modules that are never used in the browser. */
export const nothing = undefined;
