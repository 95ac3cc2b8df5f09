// A small Multi-Paxos: three servers communicate over local UDP and drop one message in ten.
// It logs one JSON object per line in its own format, which header.json maps.
import { createSocket } from 'node:dgram';

const NODES = ['n1', 'n2', 'n3'];
const COMMANDS = 20;
const isBelow = (a, b) => a.n < b.n || (a.n === b.n && a.by < b.by);
const isSame = (a, b) => a.n === b.n && a.by === b.by;

class Node {
  promised = { n: 0, by: '' };
  accepted = new Map();
  chosen = new Map();
  applied = 0;
  leading = undefined;

  constructor(name, send) {
    this.name = name;
    this.send = (to, message) => send(to, { from: name, ...message });
  }

  log(msg, fields) {
    console.log(JSON.stringify({ time: Date.now(), node: this.name, msg, ...fields }));
  }

  tell(message) {
    for (const to of NODES) this.send(to, message);
  }

  /** Phase 1: asks every node for a promise. */
  campaign() {
    const round = { n: this.promised.n + 1, by: this.name };
    this.leading = { round, promises: new Map(), proposed: new Map() };
    this.log('campaign', { round });
    this.tell({ kind: 'prepare', round });
  }

  prepare({ from, round }) {
    if (isBelow(round, this.promised)) return;
    this.promised = round;
    const had = [...this.accepted].map(([index, it]) => ({ index, ...it }));
    this.log('promised', { round, had });
    this.send(from, { kind: 'promise', round, had });
  }

  promise({ from, round, had }) {
    const { leading } = this;
    if (leading === undefined || !isSame(leading.round, round) || leading.promises.size > 1) return;
    leading.promises.set(from, had);
    if (leading.promises.size > 1) this.lead([...leading.promises.values()].flat());
  }

  /** Phase 2: the reported value with the highest round, or a command of its own. */
  lead(reports) {
    for (let index = 1; index <= COMMANDS; index++) {
      const own = { round: { n: 0, by: '' }, command: `${this.name} sets x to ${index}` };
      const found = reports.filter((it) => it.index === index);
      const { command } = found.reduce((a, b) => (isBelow(a.round, b.round) ? b : a), own);
      this.leading.proposed.set(index, { command, by: new Set() });
      this.log('proposed', { round: this.leading.round, index, command });
    }
    this.repeat();
  }

  /** Messages get lost, so a leader repeats them. */
  repeat() {
    const { round, proposed } = this.leading;
    for (const [index, { command, by }] of proposed)
      this.tell(
        by.size > 1 ? { kind: 'learn', index, command } : { kind: 'accept', round, index, command },
      );
  }

  accept({ from, round, index, command }) {
    if (isBelow(round, this.promised)) return;
    this.promised = round;
    this.accepted.set(index, { round, command });
    this.log('accepted', { round, index, command });
    this.send(from, { kind: 'acknowledge', round, index });
  }

  acknowledge({ from, round, index }) {
    const { leading } = this;
    if (leading === undefined || !isSame(leading.round, round)) return;
    const { command, by } = leading.proposed.get(index);
    if (by.add(from).size === 2) this.tell({ kind: 'learn', index, command });
  }

  learn({ index, command }) {
    if (this.chosen.has(index)) return;
    this.chosen.set(index, command);
    this.log('learnt', { index, command });
    for (let next = this.applied + 1; this.chosen.has(next); next++) {
      this.applied = next;
      this.log('applied', { index: next, command: this.chosen.get(next) });
    }
  }

  /** A leader continues until it is pre-empted. The other nodes campaign occasionally. */
  tick() {
    const isLeading = this.leading && isSame(this.leading.round, this.promised);
    if (isLeading && this.leading.promises.size > 1) this.repeat();
    else if (Math.random() < 0.3) this.campaign();
  }
}

const sockets = new Map(NODES.map((name) => [name, createSocket('udp4')]));
const send = (to, message) => {
  if (Math.random() < 0.1) return;
  sockets.get(to).send(JSON.stringify(message), sockets.get(to).address().port, '127.0.0.1');
};
const nodes = NODES.map((name) => new Node(name, send));
for (const node of nodes) {
  const socket = sockets.get(node.name);
  socket.on('message', (text) => {
    const message = JSON.parse(text);
    node[message.kind](message);
  });
  await new Promise((done) => socket.bind(0, '127.0.0.1', done));
}
const timer = setInterval(() => {
  for (const node of nodes) node.tick();
  if (!nodes.every(({ applied }) => applied === COMMANDS)) return;
  clearInterval(timer);
  for (const socket of sockets.values()) socket.close();
}, 10);
