import { channel } from 'node:diagnostics_channel';
import { existsSync } from 'node:fs';
import Module, { createRequire } from 'node:module';
import { dirname, isAbsolute, resolve } from 'node:path';
import type { BuildContext, PluginBuild } from 'esbuild';
import { type Config, commonOptions, described, esbuild, using } from './esbuild.js';
import { isTypeScript, settingsOf } from './file-settings.js';

/** The extensions that tsc and Node never add to an import. */
const EXTRA_EXTENSIONS = ['.mts', '.cts', '.mjs', '.cjs'];

/** What an import may leave out, in the order in which it is tried. */
export const EXTENSIONS = ['.ts', '.tsx', '.js', '.jsx', '.json', ...EXTRA_EXTENSIONS];

/** Announces each import, because esbuild looks for files where `--watch` cannot see it. */
export const IMPORT_LOOKUPS = channel('sameview:import');

export interface ImportLookup {
  readonly name: string;
  readonly from: string;
}

interface Request extends ImportLookup {
  readonly kind: 'import-statement' | 'require-call';
}

/** Finds the file that an import means: the one that Node takes, or else an alias or TypeScript. */
export class ModuleResolver {
  readonly #resolvers = new Map<string, PluginBuild>();
  readonly #contexts: BuildContext[] = [];

  /**
   * Returns a path, or the name of a built-in module.
   * @throws if there is no such module, with the `code` that Node gives the error
   */
  async find(request: Request): Promise<string> {
    const { name, from } = request;
    IMPORT_LOOKUPS.publish({ name, from } satisfies ImportLookup);
    if (Module.isBuiltin(name)) return name;
    if (request.kind === 'require-call' && !isTypeScript(from)) return this.#required(request);

    const found = (await this.#lookUp(request)) ?? declarationsFor(request);
    if (found === undefined) throw notFound(name, 'MODULE_NOT_FOUND');
    return found;
  }

  async close(): Promise<void> {
    await Promise.all(this.#contexts.map((context) => context.dispose()));
  }

  /** A JavaScript file's `require` gets what Node finds, or else an alias or a TypeScript file. */
  async #required(request: Request): Promise<string> {
    const { name, from } = request;
    try {
      return createRequire(from).resolve(name);
    } catch (error) {
      const found = await this.#lookUp(request);
      if (found !== undefined && (isTypeScript(found) || !isPath(name))) return found;
      throw notFound(name, Object(error).code);
    }
  }

  async #lookUp(request: Request): Promise<string | undefined> {
    const { name, from } = request;
    if (isPath(name)) return this.#lookUpPath(request);

    // Node knows no aliases, so in JavaScript they never hide a package.
    const found = isTypeScript(from) ? undefined : await this.#resolve(request, using(undefined));
    if (found !== undefined) return found;

    // Without a tsconfig.json, esbuild may find aliases in a jsconfig.json.
    const { tsconfig } = await settingsOf(from);
    const hasOtherConfig = tsconfig === undefined && !isTypeScript(from);
    return this.#resolve(request, hasOtherConfig ? {} : using(tsconfig));
  }

  /** A folder comes before a file whose extension only sameview would add, such as `.mjs`. */
  async #lookUpPath(request: Request): Promise<string | undefined> {
    const found = await this.#resolve(request, using(undefined));
    const path = resolve(dirname(request.from), request.name);
    if (!EXTRA_EXTENSIONS.some((extension) => found === path + extension)) return found;
    return (await this.#resolve({ ...request, name: `${path}/` }, using(undefined))) ?? found;
  }

  async #resolve({ name, from, kind }: Request, config: Config): Promise<string | undefined> {
    const resolver = await this.#resolverFor(config);
    const { path, external, errors } = await resolver.resolve(name, {
      kind,
      resolveDir: dirname(from),
    });
    // Only an error in a tsconfig.json or package.json has a location.
    if (errors[0]?.location) throw new Error(described(errors[0]));
    if (errors.length > 0) return undefined;
    if (external) return Module.isBuiltin(path) ? path : undefined;
    return existsSync(from) ? inLanguageOf(from, name, path) : path;
  }

  /** esbuild offers its resolver only to a plugin, for as long as the plugin's context exists. */
  async #resolverFor(config: Config): Promise<PluginBuild> {
    const key = JSON.stringify(config);
    const known = this.#resolvers.get(key);
    if (known) return known;

    const setup = (build: PluginBuild): void => void this.#resolvers.set(key, build);
    const context = await esbuild().context({
      ...commonOptions(),
      ...config,
      bundle: true,
      resolveExtensions: EXTENSIONS,
      // Node knows neither the condition nor the field "module", which esbuild would add.
      conditions: [],
      mainFields: ['main'],
      plugins: [{ name: 'resolver', setup }],
    });
    this.#contexts.push(context);
    return this.#resolverFor(config);
  }
}

export function isPath(name: string): boolean {
  return name.startsWith('.') || isAbsolute(name);
}

function notFound(name: string, code: string): Error {
  return Object.assign(new Error(`Cannot find module '${name}'`), { code });
}

/** tsc drops `export { Type } from './types'`, so a declaration file is enough for it. */
function declarationsFor({ name, from }: ImportLookup): string | undefined {
  if (!isTypeScript(from) || !isPath(name)) return undefined;
  const stem = resolve(dirname(from), name).replace(/\.js$/, '');
  return [`${stem}.d.ts`, resolve(stem, 'index.d.ts')].find((file) => existsSync(file));
}

/** If a file exists in both languages, tsc takes the TypeScript one, and Node takes the other. */
function inLanguageOf(from: string, name: string, found: string): string {
  const twin = found.replace(/(?<=\.[cm]?)[jt](?=sx?$)/, isTypeScript(from) ? 't' : 'j');
  const isExplicit = isTypeScript(name) || found.includes('node_modules');
  return !isExplicit && existsSync(twin) ? twin : found;
}
