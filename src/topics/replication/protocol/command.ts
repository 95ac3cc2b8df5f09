/** An operation on the key-value store. */
export type Operation =
  | { readonly kind: 'put'; readonly key: string; readonly value: number }
  | { readonly kind: 'add'; readonly key: string; readonly value: number }
  | { readonly kind: 'get'; readonly key: string };

/** A client request. The client and request number (from 1) identify it across retries. */
export interface Command {
  readonly client: string;
  readonly request: number;
  readonly operation: Operation;
}

/** A value that can be chosen for a slot: a command or a no-op. */
export type SlotValue = Command | 'no-op';

export function sameValue(a: SlotValue, b: SlotValue): boolean {
  if (a === 'no-op' || b === 'no-op') return a === b;
  return a.client === b.client && a.request === b.request;
}

/** The name of a command: `a1` is request 1 of client a. */
export function shortValue(value: SlotValue): string {
  return value === 'no-op' ? value : `${value.client}${value.request}`;
}

/** A value in the notation that `parseValue` reads: `a1 x=5` puts, `a2 x+=5` adds, `a3 x?` gets. */
export function formatValue(value: SlotValue): string {
  if (value === 'no-op') return value;
  const { kind, key } = value.operation;
  const operation =
    kind === 'get' ? `${key}?` : `${key}${kind === 'put' ? '=' : '+='}${value.operation.value}`;
  return `${shortValue(value)} ${operation}`;
}

/** The commands for a server to propose: a1, a2 … for the first server, b1, b2 … for the next. */
export function commandsOf(server: number, count: number): readonly Command[] {
  const client = String.fromCharCode(97 + (server % 26));
  return Array.from({ length: count }, (_, i) => ({
    client,
    request: i + 1,
    operation: { kind: 'put', key: client, value: i + 1 },
  }));
}

const REQUEST = /(?<client>[A-Za-z_]{1,20})(?<request>[1-9]\d{0,8})/;
const OPERATION = /(?<key>[A-Za-z_]\w{0,19})(?:(?<sign>\+?=)(?<value>-?\d{1,9})|\?)/;
const COMMAND = new RegExp(`^${REQUEST.source} ${OPERATION.source}$`);

/** Parses the notation of `formatValue`; undefined if the text is not a value. */
export function parseValue(text: string): SlotValue | undefined {
  if (text === 'no-op') return text;
  const { client, request, key, sign, value } = COMMAND.exec(text)?.groups ?? {};
  if (client === undefined || key === undefined) return undefined;
  const operation: Operation =
    sign === undefined
      ? { kind: 'get', key }
      : { kind: sign === '=' ? 'put' : 'add', key, value: Number(value) };
  return { client, request: Number(request), operation };
}

/**
 * The replicated state machine: a key-value store, its responses to requests, and the last executed
 * slot. It is kept in stable storage.
 */
export interface Machine {
  /** The last executed slot; 0 if none is executed. */
  readonly executed: number;
  /** The executed slots in order, if a broken rule has made the server execute past a gap. */
  readonly executedSlots?: readonly number[];
  readonly store: Readonly<Record<string, number>>;
  /** The response to each request, keyed by the request's short name. */
  readonly answers: Readonly<Record<string, number>>;
}

export const EMPTY_MACHINE: Machine = { executed: 0, store: {}, answers: {} };

/**
 * Applies a slot's command. A request can be chosen for several slots, so one that was already
 * executed has no effect.
 */
export function execute(machine: Machine, slot: number, value: SlotValue): Machine {
  const after = withExecuted(machine, slot);
  if (value === 'no-op' || isAnswered(machine, value)) return after;
  const result = resultOf(machine, value);
  const { kind, key } = value.operation;
  return {
    ...after,
    store: kind === 'get' ? machine.store : { ...machine.store, [key]: result },
    answers: { ...machine.answers, [shortValue(value)]: result },
  };
}

function withExecuted(machine: Machine, slot: number): Machine {
  const isInOrder = machine.executedSlots === undefined && slot === machine.executed + 1;
  if (isInOrder) return { ...machine, executed: slot };
  const executedSlots = [...executedSlotsOf(machine), slot].sort((a, b) => a - b);
  return { ...machine, executed: slot, executedSlots };
}

/** The executed slots in order. A correct server has executed all slots up to the last one. */
export function executedSlotsOf({ executed, executedSlots }: Machine): readonly number[] {
  return executedSlots ?? Array.from({ length: executed }, (_, i) => i + 1);
}

export function hasExecuted({ executed, executedSlots }: Machine, slot: number): boolean {
  return executedSlots?.includes(slot) ?? slot <= executed;
}

export function isAnswered(machine: Machine, command: Command): boolean {
  return shortValue(command) in machine.answers;
}

/**
 * A command's result is the key's value after the command. A key that was never written holds 0.
 */
function resultOf({ store }: Machine, { operation }: Command): number {
  const now = Object.hasOwn(store, operation.key) ? store[operation.key]! : 0;
  if (operation.kind === 'get') return now;
  return operation.kind === 'put' ? operation.value : now + operation.value;
}
