import type { Debugger, Runtime, Session } from 'node:inspector';

/** One lexical scope of a function. `object` holds its variables by name. */
export interface ClosureScope {
  readonly object: Readonly<Record<string, unknown>>;
}

/** The parts of an object that ordinary reflection cannot reach. */
export interface HiddenParts {
  /** A function's scopes, innermost first. The last one is the global object. */
  readonly scopes: readonly ClosureScope[];
  /** Private fields by name, and internal slots such as a bound function's target. */
  readonly slots: ReadonlyMap<string, unknown>;
  /** The script that defines a function. See `urlOf` and `nodeModuleOf`. */
  readonly scriptId: string | undefined;
}

const SLOTS = /^\[\[(Scopes|Target|Handler|TargetFunction|BoundThis|BoundArgs)]]$/;
const GROUP = 'sameview';

/** Reads closures and private fields through V8's inspector, in this thread and without a port. */
export class Inspector {
  /** Carries values between our code and the protocol, which knows objects only by id. */
  readonly #bridge: { value?: unknown } = {};
  readonly #bridgeId: string | undefined;
  readonly #scripts = new Map<string, string>();
  /** Node appends to this list whenever it loads one of its own modules. It is undocumented. */
  readonly #nodeModules: readonly string[] | undefined;
  /** The length of that list when the scripts were last listed. */
  #listedNodeModules = -1;

  /**
   * @param root the global object of this thread's main realm (Jest runs tests in another realm)
   */
  constructor(
    readonly session: Session,
    root: Record<string, unknown>,
  ) {
    this.#nodeModules = Object(root['process']).moduleLoadList;
    session.connect();
    session.on('Debugger.scriptParsed', ({ params }) =>
      this.#scripts.set(params.scriptId, params.url),
    );
    root['sameviewBridge'] = this.#bridge;
    const found = this.#post('Runtime.evaluate', { expression: 'sameviewBridge' });
    delete root['sameviewBridge'];
    this.#bridgeId = (found as Runtime.EvaluateReturnType).result.objectId;
  }

  read(object: object): HiddenParts {
    this.#bridge.value = object;
    const { objectId } = this.#callOnBridge('function () { return this.value; }', []);
    const { internalProperties = [], privateProperties = [] } = this.#post(
      'Runtime.getProperties',
      { objectId, ownProperties: true },
    ) as Partial<Record<`${'internal' | 'private'}Properties`, Runtime.PropertyDescriptor[]>>;
    const hidden = [
      ...internalProperties.filter((it) => SLOTS.test(it.name)),
      ...privateProperties,
    ];
    this.#callOnBridge(
      'function (...all) { this.value = all; }',
      hidden.map(({ value }) => argumentFor(value)),
    );
    const values = this.#bridge.value as readonly unknown[];
    this.#bridge.value = undefined;
    this.#post('Runtime.releaseObjectGroup', { objectGroup: GROUP });
    const slots = new Map(hidden.map(({ name }, i) => [name, values[i]]));
    const scopes = Array.from((slots.get('[[Scopes]]') ?? []) as ArrayLike<ClosureScope>);
    slots.delete('[[Scopes]]');
    const location: Debugger.Location | undefined = internalProperties.find(
      ({ name }) => name === '[[FunctionLocation]]',
    )?.value?.value;
    return { scopes, slots, scriptId: location?.scriptId };
  }

  /** Lists an array's own string keys other than its indices, without visiting the elements. */
  namedKeys(array: object): readonly string[] {
    this.#bridge.value = array;
    const { objectId } = this.#callOnBridge('function () { return this.value; }', []);
    const { result } = this.#post('Runtime.getProperties', {
      objectId,
      ownProperties: true,
      nonIndexedPropertiesOnly: true,
    }) as Runtime.GetPropertiesReturnType;
    this.#bridge.value = undefined;
    this.#post('Runtime.releaseObjectGroup', { objectGroup: GROUP });
    return result.map(({ name }) => name).filter((name) => Object.hasOwn(array, name));
  }

  /** The URL of a script if it is one of Node's own, as in `node:fs`. This rarely lists scripts. */
  nodeModuleOf(scriptId: string | undefined): string | undefined {
    if (scriptId === undefined) return undefined;
    const areAllListed = this.#nodeModules?.length === this.#listedNodeModules;
    const url = areAllListed ? this.#scripts.get(scriptId) : this.urlOf(scriptId);
    return url?.startsWith('node:') ? url : undefined;
  }

  /**
   * The URL of any script. For a new one, this lists all scripts, which walks the whole heap and
   * can take seconds in a test runner.
   */
  urlOf(scriptId: string | undefined): string {
    if (scriptId === undefined) return '';
    if (!this.#scripts.has(scriptId)) {
      this.#scripts.set(scriptId, '');
      this.#listedNodeModules = this.#nodeModules?.length ?? -1;
      // Enabling the debugger lists the scripts but slows code down, so it is disabled right away.
      this.#post('Debugger.enable', { maxScriptsCacheSize: 0 });
      this.#post('Debugger.disable', {});
    }
    return this.#scripts.get(scriptId)!;
  }

  #callOnBridge(source: string, values: readonly Runtime.CallArgument[]): Runtime.RemoteObject {
    const answer = this.#post('Runtime.callFunctionOn', {
      objectId: this.#bridgeId,
      functionDeclaration: source,
      arguments: values,
      objectGroup: GROUP,
    });
    return (answer as Runtime.CallFunctionOnReturnType).result;
  }

  /** A session with the current thread answers synchronously. */
  #post(method: string, parameters: object): object {
    let answer: Error | object | undefined;
    this.session.post(method, parameters, (error, result) => {
      answer = error ?? result;
    });
    if (answer === undefined || 'stack' in answer) throw answer ?? new Error('no answer');
    return answer;
  }
}

function argumentFor(remote: Runtime.RemoteObject | undefined): Runtime.CallArgument {
  if (remote?.objectId !== undefined) return { objectId: remote.objectId };
  const { unserializableValue, value } = remote ?? {};
  return unserializableValue === undefined ? { value } : { unserializableValue };
}

let cached: { readonly inspector: Inspector | undefined } | undefined;

/** This thread's inspector, or undefined if the host has none that can read closures. */
export function threadInspector(): Inspector | undefined {
  cached ??= { inspector: open() };
  return cached.inspector;
}

function open(): Inspector | undefined {
  try {
    const { Session } = globalThis.process.getBuiltinModule('node:inspector');
    const root = globalThis.process.getBuiltinModule('node:vm').runInThisContext('globalThis');
    const inspector = new Inspector(new Session(), root);
    const [scope] = inspector.read(() => inspector).scopes;
    return Object.values(scope!.object).includes(inspector) ? inspector : undefined;
  } catch {
    // Browsers have no inspector, and Node's permission model forbids it.
    return undefined;
  }
}
