/** A script with cached bytecode cannot use `import()`, so the build replaces this file. */
export const nativeImport = (url: string): Promise<unknown> => import(url);
