import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import {
  type Action,
  type Algorithm,
  at,
  bundled,
  type Chain,
  type ChainFormat,
  Checker,
  type Claim,
  CODES,
  type Consistency,
  type Contest,
  type Cut,
  canonicalExecutions,
  chainSchema,
  chainWriter,
  checkTrace,
  children,
  compare,
  consistencyOf,
  contest,
  countCanonical,
  crashedAt,
  crossing,
  DEFAULT_PARSER,
  type Derivation,
  diagnose,
  duel,
  type Execution,
  type Exploration,
  type Extent,
  effect,
  expand,
  explainExecutionFault,
  explainModelFault,
  explainRefutation,
  explainRejection,
  explainStanding,
  explainViolation,
  explore,
  FAILURES,
  failureModelOf,
  finish,
  follow,
  formatExecution,
  formatResult,
  formatRun,
  formatValue,
  garbage,
  graphOutline,
  type Happening,
  headerFault,
  heard,
  type Instance,
  isUnanimous,
  type Lasso,
  type Limits,
  type Liveness,
  type Loaded,
  length,
  lineByCheckpointGraph,
  lineByRollbackGraph,
  link,
  loadAlgorithm,
  MAX_PROCESSES,
  MAX_ROUNDS,
  MAX_VALUES,
  type Measured,
  type Method,
  type Model,
  merge,
  modelFault,
  type Notation,
  newServer,
  nextBallot,
  notBuilt,
  notProvable,
  OMISSIONS,
  type Outline,
  outlineToMermaid,
  outlineToText,
  overview,
  ownerOf,
  PATIENCE,
  type Patience,
  type Pattern,
  type Picture,
  POLICIES,
  type Proof,
  ProofChecker,
  type ProofVerdict,
  parseExecution,
  parseValue,
  patternOf,
  presentCut,
  proofSchema,
  propagate,
  quorum,
  REPLICATION_RULES,
  type Recovery,
  type Refutation,
  type Relation,
  type Replay,
  type Request,
  RULES,
  type Rule,
  type Run,
  randomSchedule,
  readProof,
  readResult,
  readRun,
  readStory,
  recover,
  refute,
  refuteIsolated,
  replay,
  replayActions,
  replayIsolated,
  replicationSchema,
  replicationTraceSchema,
  reverse,
  rollbackGraph,
  ruleOf,
  runFault,
  runSchema,
  runToJson,
  type Scheduled,
  type Server,
  type ServerStep,
  type ShardResult,
  type Shown,
  STORMY,
  STRATEGIES,
  type Standing,
  type Stretch,
  StretchCheck,
  sameView,
  shardSchema,
  sheet,
  shifted,
  short,
  shortest,
  similarity,
  similarityGraph,
  simulate,
  single,
  sizesOf,
  stableLeader,
  startOf,
  step,
  stretchOf,
  strip,
  survey,
  type Told,
  TooMany,
  TraceChecker,
  type TraceHeader,
  type TraceVerdict,
  tell,
  textbook,
  textbookProof,
  title,
  toMermaid,
  toSvg,
  toText,
  toTikz,
  unfold,
  uselessCheckpoints,
  usualInstance,
  type Verdict,
  view,
  violationIn,
  Walk,
  type Workload,
  withCrashes,
  workload,
  writeProof,
  writeProofJson,
  zigzagPaths,
} from '../../src/index.js';

const files = fileURLToPath(new URL('files', import.meta.url));
const bytes = (name: string): Buffer => readFileSync(`${files}/${name}`);

/** What a program of the first release found out with each value that the root exported then. */
export async function program(): Promise<Readonly<Record<string, unknown>>> {
  const model: Model = { n: 4, f: 2, rounds: 2 };
  const small: Model = { n: 3, f: 1, rounds: 1 };
  return {
    chains: chains(model, small),
    shards: shards(model),
    proofs: await proofs(model),
    graphs: graphs(small),
    pictures: pictures(),
    runs: await runs(),
    algorithms: await algorithms(),
    replication: await replication(),
  };
}

function execution(text: string): Execution {
  const parsed: Notation = parseExecution(text);
  if (parsed.kind !== 'parsed') throw new Error(text);
  return parsed.execution;
}

function chains(model: Model, small: Model) {
  const chain: Chain = textbook(model);
  const derivation: Derivation = chain.derivation;
  const parts: readonly Derivation[] = children(derivation);
  const walk = new Walk(chain);
  const claim: Claim = 'bound';
  const checker = new Checker(model, claim);
  checker.push(walk.current.execution);
  for (let next = walk.next(); next; next = walk.next()) checker.push(next.execution, next.witness);
  const verdict: Verdict = checker.verdict();
  const format: ChainFormat = 'chain';
  const writer = chainWriter(format);
  writer.begin(small);
  writer.execution(execution('000'), undefined, undefined);
  writer.end();
  const [a, b] = [execution('0000'), execution('0000 p0@1-p3')];
  const found = similarity(model, a, b);
  const standings: readonly Standing[] = found.kind === 'compared' ? found.standings : [];
  const wrong = new Checker(small);
  wrong.push(execution('000'));
  wrong.push(execution('000 p0@1-p2'), 2);
  const rejected = wrong.verdict();
  const fault = modelFault({ ...small, f: 9 });
  const noExecution = similarity(small, execution('0000'), execution('000'));
  return {
    verdict: verdict.kind,
    lengths: [length(derivation), length(short(model).derivation), length(reverse(derivation))].map(
      String,
    ),
    parts: parts.length,
    effect: effect(derivation).length,
    title: typeof title(parts[0]!),
    at: formatExecution(at(chain, 74n).execution),
    written: Buffer.from(writer.take()).toString(),
    standing: typeof explainStanding(3, standings),
    rejection: rejected.kind === 'rejected' && typeof explainRejection(rejected, small).message,
    model: fault && typeof explainModelFault(fault, small).message,
    execution:
      noExecution.kind === 'compared'
        ? ''
        : typeof explainExecutionFault(noExecution.fault, small).message,
    schema: [chainSchema, proofSchema, shardSchema, runSchema, replicationSchema].map(
      (it) => it.title,
    ),
    notProvable: notProvable({ n: 3, f: 2, rounds: 2 })?.code,
    notBuilt: notBuilt('short', { ...model, failures: 'one-per-round' }) !== undefined,
    strategies: Object.keys(STRATEGIES),
    failures: Object.keys(FAILURES),
    omissions: Object.keys(OMISSIONS).length,
    limits: [MAX_PROCESSES, MAX_ROUNDS, MAX_VALUES],
    unanimous: isUnanimous(a, 0),
    heard: typeof heard,
    codes: typeof CODES['link.first'],
    parting: standings[2]?.parting?.round,
    similar: found.kind === 'compared' && found.witnesses,
  };
}

function shards(model: Model) {
  const chain = textbook(model);
  const stretch: Stretch = stretchOf({ index: 1n, of: 2n }, length(chain.derivation));
  const check = new StretchCheck(chain, stretch);
  const read = ['1', '2'].map((name) => {
    const result = readResult(bytes(`shards/${name}.json`), '0.1.0');
    if (result.kind !== 'read') throw new Error(result.diagnostic.message);
    return { file: name, result: result.result, at: result.at };
  });
  const merged = merge(read);
  const [first] = read.map((it): ShardResult => it.result);
  return {
    stretch: [stretch.from, stretch.to].map(String),
    left: typeof check,
    merged: merged.kind,
    same: formatResult(first!) === bytes('shards/1.json').toString(),
  };
}

async function proofs(model: Model) {
  const read = await readProof(Buffer.from(textbookProof(model)));
  if (read.kind === 'invalid') throw new Error(read.diagnostic.message);
  const proof: Proof<number> = read.proof;
  const checker = new ProofChecker(proof, model);
  let verdict: ProofVerdict | undefined;
  while (verdict === undefined) verdict = checker.advance();
  return {
    proof: verdict.kind,
    expanded: String(length(expand(proof, model).derivation)),
    text: typeof writeProof,
    json: typeof writeProofJson,
  };
}

function graphs(model: Model) {
  const graph = finish(similarityGraph(model, failureModelOf(model), 100_000));
  const rule = ruleOf(graph);
  const found = finish(survey(model));
  return {
    graph: typeof graph,
    outline: finish(graphOutline(graph, { isRenamed: true, isOwnOnly: false, limit: 1000 })).nodes
      .length,
    rule: typeof rule,
    survey: found.shortest,
    chain: finish(shortest(model))?.length,
    sizes: typeof sizesOf(model),
    many: new TooMany('x') instanceof Error,
  };
}

function pictures() {
  const runs: readonly Run[] = ['000', '000 p0@1-p2'].map((text) => unfold(execution(text), 1));
  const shown: readonly Shown[] = runs.map((run, i) => ({ run, name: String(i) }));
  const relation: Relation = { kind: 'similar', witness: 1 };
  const picture: Picture = link({ first: shown[0]!, second: shown[1]!, relation, differ: [2] });
  const outline: Outline = { title: 'a', length: 2n, parts: () => [] };
  return {
    text: toText(picture).length > 10,
    svg: toSvg(sheet(single(shown[0]!))).slice(0, 4),
    tikz: toTikz(sheet(strip(shown.map((it) => ({ ...it, relation: undefined }))))).slice(0, 6),
    mermaid: toMermaid(picture).slice(0, 8),
    outline: [
      outlineToMermaid(outline).length > 0,
      outlineToText(outline).length > 0,
      toSvg(overview(outline)).length > 0,
    ],
    view: typeof view,
    same: typeof sameView,
  };
}

async function runs() {
  const read = await readRun([bytes('domino.run')]);
  if (read.kind === 'invalid') throw new Error(read.diagnostic.message);
  const run: Run = read.run;
  const pattern: Pattern = patternOf(run);
  const recovery: Recovery = recover(run);
  const extent: Extent = recovery.extent;
  const cut: Cut = presentCut(pattern);
  const consistency: Consistency = consistencyOf(crossing(pattern, cut));
  const graph = rollbackGraph(pattern);
  const load: Workload = workload({ processes: 3, messages: 20, interval: 5, seed: 1 });
  const actions: readonly Action[] = load.actions;
  const measured: readonly Measured[] = await compare(
    { policies: ['coordinated'], processes: 3, messages: 20, interval: 5, crashes: 2, seed: 1 },
    async () => undefined,
  );
  return {
    extent,
    consistency,
    targets: graph.targets.length,
    actions: actions.length,
    measured: measured.length,
    lines: [lineByCheckpointGraph(pattern), lineByRollbackGraph(pattern, graph)].map((it) =>
      Array.from(it),
    ),
    garbage: typeof garbage(pattern),
    useless: uselessCheckpoints(pattern).length,
    crashed: typeof crashedAt,
    fault: runFault(run)?.code,
    propagated: propagate(pattern).steps.length,
    text: formatRun(run).length,
    json: runToJson(run).length > 0,
    again: withCrashes(run, [0]).events.length,
    policies: Object.keys(POLICIES),
    simulated: simulate(load, 'coordinated').run.events.length,
    parser: DEFAULT_PARSER.source.length,
    zigzag: typeof zigzagPaths,
  };
}

async function algorithms() {
  const floodset: Algorithm = bundled.get('floodset')!;
  const method: Method = { kind: 'chain' };
  const request: Request = {
    n: 4,
    f: 2,
    rounds: 2,
    failures: 'crash',
    method,
    shrinkLimit: 10,
    smallest: false,
  };
  const refuted: Refutation = refute(floodset, request);
  const every: Method = { kind: 'exhaustive', limit: 1e6, properties: ['agreement'] };
  const proven = refute(floodset, {
    n: 3,
    f: 1,
    rounds: undefined,
    failures: 'crash',
    method: every,
    shrinkLimit: 10,
    smallest: false,
  });
  let begun: unknown = 0;
  const limits: Limits = {
    timeout: 10_000,
    memory: 1024,
    progress: (runs: number) => {
      begun = runs;
    },
  };
  const isolated = await refuteIsolated('floodset', '.', request, limits);
  const run = execution('0111 p0@1-p2');
  const replayed: Replay = replay(floodset, run, { f: 1, rounds: 1, failures: 'crash' });
  const loaded: Loaded = await loadAlgorithm('./votes.mjs', files);
  const again = await replayIsolated(
    'floodset',
    '.',
    { f: 1, rounds: 1, failures: 'crash', execution: run },
    limits,
  );
  return {
    refuted: [refuted.kind, isolated.kind, proven.kind, typeof begun],
    explained: refuted.kind === 'refuted' && [
      typeof explainRefutation(refuted),
      typeof explainViolation(refuted.counterexample),
    ],
    replayed: [replayed.kind, again.kind],
    loaded: loaded.kind,
    diagnosed: typeof diagnose,
    canonical: [
      [...canonicalExecutions({ n: 3, f: 1, rounds: 1 })].length,
      String(countCanonical({ n: 3, f: 1, rounds: 1 })),
    ],
  };
}

async function replication() {
  const read = readStory(bytes('slides.json'));
  if (read.kind === 'invalid') throw new Error(read.diagnostic.message);
  const told: Told = tell(read.story);
  const [scene] = told.scenes;
  const rule: Rule = 'own-value';
  const instance: Instance = usualInstance(rule);
  const options = { limit: 100_000, symmetry: true, pause: async () => undefined };
  const explored: Exploration = await explore(instance, options);
  const calm: Instance = { ...usualInstance(undefined), crashes: 0, ballots: 1 };
  const live: Liveness = await stableLeader(calm, options);
  const lasso: Lasso | undefined = duel(instance.cluster);
  const patience: Patience = PATIENCE[2];
  const contested: Contest = contest({ cluster: instance.cluster, patience, seed: 1, horizon: 50 });
  const scheduled: Scheduled = randomSchedule({ cluster: instance.cluster, seed: 1, ...STORMY });
  const happened: readonly Happening[] = scheduled.happened;
  const server: Server = newServer(0);
  const start = startOf(calm);
  const stepped: ServerStep = step(calm.cluster, [server, newServer(1), newServer(2)], {
    kind: 'campaign',
    server: 0,
  });
  const trace: TraceVerdict = await checkTrace(
    [bytes('codes/own-value.ndjson')],
    async () => undefined,
  );
  const header: TraceHeader = { servers: ['a', 'b'] };
  return {
    told: [
      told.scenes.length,
      scene?.event,
      scene?.kind === 'action' && scene.after.happened.length > 0,
    ],
    explored: [explored.outcome.kind, typeof explored.places],
    live: typeof live.outcome,
    lasso: lasso?.loop.length,
    contested: typeof contested.campaigns,
    happened: happened.length > 0,
    stepped: stepped.happened.length,
    started: typeof start,
    trace: trace.kind,
    header: headerFault(header),
    checker: typeof new TraceChecker(header).summary,
    rules: [Object.keys(RULES).length > 9, Object.keys(REPLICATION_RULES).length > 30],
    replayed: replayActions(
      calm.cluster,
      [server, newServer(1), newServer(2)],
      [{ kind: 'campaign', server: 0 }],
    ).steps[0]?.happened.length,
    safe: violationIn([server], () => true),
    value: formatValue(parseValue('a1 x=1')!),
    ballots: [ownerOf(4, 3), nextBallot(4, 0, 3)],
    quorum: quorum(calm.cluster),
    follow: [typeof follow, typeof shifted],
    schema: replicationTraceSchema.title,
  };
}
