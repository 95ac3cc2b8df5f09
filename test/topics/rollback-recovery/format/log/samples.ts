interface Event {
  readonly action: string;
  readonly host: string;
  /** How many events of the bank and of the shop the host knows. */
  readonly bank: number;
  readonly shop: number;
  readonly text: string;
}

const event = (action: string, host: string, bank: number, shop: number, text: string): Event => ({
  action,
  host,
  bank,
  shop,
  text,
});

/** The story that every sample tells. */
const STORY: readonly Event[] = [
  event('Open', 'bank', 1, 0, 'opens'),
  event('Checkpoint', 'bank', 2, 0, 'checkpoint written to disk'),
  event('SendOrder', 'bank', 3, 0, 'sends an order'),
  event('GetOrder', 'shop', 3, 1, 'gets the order'),
  event('Checkpoint', 'shop', 3, 2, 'checkpoint written to disk'),
  event('SendGoods', 'shop', 3, 3, 'sends the goods'),
  event('GetGoods', 'bank', 4, 3, 'gets the goods'),
];

/** A vector clock: that of the host comes first, and what it has never heard of is left out. */
function clock({ host, bank, shop }: Event, entry: (name: string, count: number) => string) {
  const entries = [entry('bank', bank), ...(shop === 0 ? [] : [entry('shop', shop)])];
  return host === 'bank' ? entries : entries.reverse();
}

const json = (it: Event, colon = ':') =>
  `{${clock(it, (name, count) => `"${name}"${colon}${count}`).join(', ')}}`;

const told = (line: (it: Event, i: number) => string, story = STORY) =>
  story.map((it, i) => `${line(it, i)}\n`).join('');

/** What the action of a state of TLC is called, and where it stands. */
const action = (name: string, i: number) =>
  `<${name} line ${10 + i}, col 3 to line ${12 + i}, col 20 of module Shop>`;

export const [TEXT_FIRST, HOST_FIRST] = [
  'text on one line, host and clock on the next',
  'host and clock on one line, text on the next',
] as const;

interface Sample {
  readonly name: string;
  readonly layout: string;
  /** What the checkpoints are called. */
  readonly checkpoints?: string;
  readonly options?: { readonly checkpoint: RegExp };
  readonly log: string;
}

/** The same story in every layout. */
export const SAMPLES: readonly Sample[] = [
  {
    name: 'ShiViz',
    layout: TEXT_FIRST,
    log: told((it) => `${it.text}\n${it.host} ${json(it)}`),
  },
  {
    name: 'ShiViz, on one line',
    layout: 'host, clock and text on one line',
    log: told((it) => `${it.host} ${json(it)} ${it.text}`),
  },
  {
    name: 'GoVector',
    layout: HOST_FIRST,
    log: told((it) => `${it.host} ${json(it)}\n${it.text}`),
  },
  {
    name: 'GoVector, combined',
    layout: 'the expression in the first line',
    log:
      '(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n\n' +
      told(
        (it) => `${it.host} ${json(it)}\n${it.text}`,
        STORY.toSorted((a, b) => a.host.localeCompare(b.host)),
      ),
  },
  {
    name: 'TSViz',
    layout: HOST_FIRST,
    log: told((it, i) => `${1_700_000_000_000 + 137 * i} ${it.host} ${json(it)}\n${it.text}`),
  },
  {
    name: 'Akka',
    layout: 'host path, clock and text on one line',
    log: told(
      (it, i) =>
        `[INFO] [12/17/2026 10:00:0${i}.113] [Shop-akka.actor.default-dispatcher-${3 + (i % 2)}] ` +
        `[akka://Shop/user/${it.host}] ${json(it, ' : ')} ${it.text}`,
    ),
  },
  {
    name: 'text first',
    layout: 'text, host and clock on one line',
    checkpoints: '"10:00:01 checkpoint written to disk", "10:00:04 checkpoint written to disk"',
    log: told((it, i) => `10:00:0${i} ${it.text} ${it.host} ${json(it)}`),
  },
  {
    name: 'arrays as clocks',
    layout: 'text, host and clock on one line',
    checkpoints: '"checkpoint written to disk at"',
    options: { checkpoint: /checkpoint/ },
    log: told((it) => {
      const before = it.host === 'bank' ? [it.bank - 1, 0] : [it.shop === 1 ? 0 : 3, it.shop - 1];
      return `${it.text} at ${it.host} [${before.join(', ')}] -> [${it.bank}, ${it.shop}]`;
    }),
  },
  {
    name: 'Erlang',
    layout: 'clock, host and text on one line',
    checkpoints: '"{checkpoint written to disk}"',
    options: { checkpoint: /checkpoint/ },
    log: told(
      (it) => `log: [${clock(it, (name, count) => `{${name},${count}}`)}] ${it.host} {${it.text}}`,
    ),
  },
  {
    name: 'dotted pairs',
    layout: 'host, clock and text on one line',
    log: told(
      (it) =>
        `${it.host} (${clock(it, (name, count) => `(${name} . ${count})`).join(' ')}) ${it.text}`,
    ),
  },
  {
    name: 'JSON',
    layout: 'a JSON object per event',
    log: told(
      (it, i) =>
        `{"time": "2026-12-17T10:00:0${i}Z", "level": "info", "node": "${it.host}", ` +
        `"vector_clock": ${json(it, ': ')}, "msg": "${it.text}"}`,
    ),
  },
  {
    name: 'TLC',
    layout: 'TLC states with Host and Clock',
    checkpoints: '"Checkpoint"',
    log: `TLC2 Version 2.19
Error: Invariant Safe is violated.
Error: The behavior up to this point is:
State 1: <Initial predicate>
/\\ Host = "--"
/\\ Clock = "{\\"bank\\":0,\\"shop\\":0}"
/\\ stock = (bank :> 0 @@ shop :> 1)

${told(
  (it, i) => `State ${i + 2}: ${action(it.action, i)}
/\\ Host = ${it.host}
/\\ Clock = "{\\"bank\\":${it.bank},\\"shop\\":${it.shop}}"
/\\ stock = (bank :> 0 @@ shop :> 1)
`,
)}`,
  },
  {
    name: 'the toolbox of TLA+',
    layout: 'TLC states with Host and Clock',
    log: `1: <Initial predicate>
/\\ VectorClock = (bank :> 0 @@ shop :> 0)
/\\ Event = Null
/\\ Host = Null

${told(
  (it, i) => `${i + 2}: ${action(it.action, i)}
/\\ VectorClock = (bank :> ${it.bank} @@ shop :> ${it.shop})
/\\ Event = "${it.text}"
/\\ Host = ${it.host}
`,
)}`,
  },
];
