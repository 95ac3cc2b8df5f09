import { parse } from 'acorn';

/** Like `module.ts`, for a worker that loads nothing but the JavaScript parser by name. */
export function createRequire(_from: string) {
  return <Loaded>(_id: string) => ({ parse }) as Loaded;
}
