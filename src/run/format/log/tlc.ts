import type { Layout, Span, WrittenEvent } from './layout.js';
import { matchesIn } from './layout.js';

/**
 * A counterexample of TLC, the model checker of TLA+: a state per event, with the action that leads
 * to it and variables for host and clock. The module ShiViz of the community modules writes it.
 */
export const statesOfTlc: Layout = { title: 'states of TLC, with Host and Clock', events };

/**
 * The head of a state, as TLC and its toolbox write it, and the lines up to the next state. State 1
 * is the initial one: no event leads there.
 */
const STATE =
  /^(?:State )?(?!1:)\d+: <(?<event>\w+).*>(?<lines>(?:\n(?!(?:State )?\d+: <|[ \t]*$).*)*)/gm;

const HOST = /\/\\ host = "?(.*?)"?[ \t]*$/im;
const CLOCK = /\/\\ (?:vector)?clock = (.*?)[ \t]*$/im;
const EVENT = /\/\\ event = "(.*)"/i;

function* events(whole: string, span: Span): Generator<WrittenEvent> {
  for (const { 0: state, index, groups } of matchesIn(STATE, whole, span)) {
    const { event, lines } = groups as { readonly event: string; readonly lines: string };
    const [host, clock] = [HOST.exec(lines)?.[1], CLOCK.exec(lines)?.[1]];
    if (host === undefined || clock === undefined) continue;
    const text = EVENT.exec(lines)?.[1] ?? event;
    const clockStart = index + state.lastIndexOf(clock);
    yield { host, clock, text, start: index, end: index + state.length, clockStart };
  }
}
