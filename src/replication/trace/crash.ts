import { fault, type TraceFault } from './rule.js';

interface Crashing {
  readonly name: string;
  isDown: boolean;
  crashedIn: number;
}

export function checkCrash(server: Crashing, line: number): TraceFault | undefined {
  if (server.isDown) {
    const message = `${server.name} crashes, but it is down since line ${server.crashedIn}`;
    return fault('trace.crashed-twice', ['server'], message);
  }
  server.isDown = true;
  server.crashedIn = line;
  return undefined;
}

export function actsWhileDown({ name, crashedIn }: Crashing, event: string): TraceFault {
  const message = `${name} has an event "${event}", but it is down since line ${crashedIn}`;
  return fault('trace.crashed-acts', ['server'], message);
}
