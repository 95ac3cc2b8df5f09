import { cpSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { emptyFolder } from '../folder.js';
import { draws, law } from '../law.js';
import { type Repository, RIGHT, repositoryIn, WRONG } from './repository.js';
import { shareScenarioWorker } from './shared-worker.js';

shareScenarioWorker();

const parent = emptyFolder();

const HEADER = { format: 'sameview/assignment', version: 2 };
const PROOF_TASK = { name: 'proof', points: 4, model: { n: 3, f: 1, rounds: 1 } };
const HOMEWORK = { ...HEADER, title: 'One crash', parts: [PROOF_TASK] };
const EXAM = {
  ...HEADER,
  worksheet: { seed: 1, salt: 'x', edition: 4, processes: 3, faulty: 1, answers: 'paper' },
  parts: [{ exercise: 'next', points: 2 }],
};

const courseFiles = () => ({
  '2026/proofs/a.chain': RIGHT,
  '2026/proofs/b.chain': RIGHT,
  '2026/figure.chain': RIGHT,
  '2026/hw.json': HOMEWORK,
  '2026/class/model/proof.chain': RIGHT,
  '2026/exam.json': EXAM,
  '2026/quiz.json': EXAM,
  '2026/students.csv': 'name\nAda\nBob\n',
});

const COMMANDS = {
  proofs: 'verify 2026/proofs',
  marks: 'grade 2026/hw.json 2026/class',
  figure: 'draw 2026/figure.chain --link 1 -o 2026/link.svg',
  exam: 'worksheet 2026/exam.json --format exam -o 2026/exam.tex',
  quiz: 'worksheet 2026/quiz.json --roster 2026/students.csv -o 2026/quiz.html',
};

/** Makes a course folder in which these commands have been run and recorded. */
async function course(...names: (keyof typeof COMMANDS)[]): Promise<Repository> {
  const repository = repositoryIn(parent, courseFiles());
  for (const name of names) {
    await repository.run(COMMANDS[name]);
    expect((await repository.record(`2026/checks/${name}`, COMMANDS[name])).exit).toBe(0);
  }
  return repository;
}

const move = ({ cwd }: Repository, from: string, to: string) =>
  renameSync(join(cwd, from), join(cwd, to));
const LOSS = { exit: 1, text: expect.stringMatching(/lost-proof.*--no-strict/s) };

describe('replacing a recording', () => {
  test('verdicts have names, with a size only if a file has several', async () => {
    const repository = repositoryIn(parent, { 'p/a.chain': RIGHT, 'p/b.chain': RIGHT });
    await repository.record('files', 'verify ./p');
    await repository.record('sizes', 'verify p/a.chain -n 3..4 -f 1');

    const namesIn = (folder: string) =>
      Object.keys(repository.scenario(folder).expect.result.verdicts);
    expect(namesIn('files')).toEqual(['p/a.chain', 'p/b.chain']);
    expect(namesIn('sizes')).toEqual(['p/a.chain, n=3 f=1', 'p/a.chain, n=4 f=1']);
  });

  test('a renamed proof is no loss, but one that is also broken or deleted is', async () => {
    const repository = await course('proofs');
    move(repository, '2026/proofs/a.chain', '2026/proofs/z.chain');
    expect((await repository.run('scenarios --update')).exit).toBe(0);

    rmSync(join(repository.cwd, '2026/proofs/z.chain'));
    expect(await repository.run('scenarios --update')).toMatchObject(LOSS);
    repository.write('2026/proofs/y.chain', WRONG);
    expect(await repository.run('scenarios --update')).toMatchObject(LOSS);
  });

  test('repairing one proof does not make up for breaking another', async () => {
    const repository = repositoryIn(parent, { 'p/a.chain': RIGHT, 'p/b.chain': WRONG });
    await repository.record('checks', 'verify p');
    repository.write('p/a.chain', WRONG);
    repository.write('p/b.chain', RIGHT);

    const { text } = await repository.record('checks', 'verify p');
    expect(text).toMatch(/lost-proof.* for p\/a\.chain/);
  });

  test('--force saves a loss only with --no-strict', async () => {
    const repository = await course('proofs');
    const saved = repository.read('2026/checks/proofs/scenario.json');
    repository.write('2026/proofs/a.chain', WRONG);

    expect(await repository.record('2026/checks/proofs', COMMANDS.proofs)).toMatchObject(LOSS);
    expect(repository.read('2026/checks/proofs/scenario.json')).toBe(saved);
    const forced = `new scenario 2026/checks/proofs --force --no-strict -- ${COMMANDS.proofs}`;
    expect((await repository.run(forced)).exit).toBe(0);
  });

  test("only a class's first wrong student is a loss, and so is a lower mark", async () => {
    const repository = await course('marks');
    expect(repository.scenario('2026/checks/marks').fixtures).toEqual(['class']);
    repository.write('2026/class/alan/proof.chain', WRONG);
    expect(await repository.run('scenarios --update')).toMatchObject(LOSS);
    expect((await repository.run('scenarios --update --no-strict')).exit).toBe(0);
    repository.write('2026/class/bea/proof.chain', WRONG);
    expect((await repository.run('scenarios --update')).exit).toBe(0);

    repository.write('2026/class/model/proof.chain', WRONG);
    expect(await repository.run('scenarios --update')).toMatchObject(LOSS);
  });

  test('a recording without maxima passes, and an update adds and then guards them', async () => {
    const repository = await course('marks');
    const recorded = repository.scenario('2026/checks/marks');
    const earlier = structuredClone(recorded);
    delete earlier.expect.result.maxima;
    repository.write('2026/checks/marks/scenario.json', earlier);
    expect((await repository.run('scenarios')).exit).toBe(0);

    expect((await repository.run('scenarios --update')).exit).toBe(0);
    expect(repository.scenario('2026/checks/marks').expect.result.maxima).toEqual({ proof: 4 });

    repository.write('2026/hw.json', { ...HOMEWORK, parts: [{ ...PROOF_TASK, points: 8 }] });
    expect(await repository.run('scenarios --update')).toMatchObject(LOSS);
    expect(await repository.record('2026/checks/marks', COMMANDS.marks)).toMatchObject(LOSS);
    expect(repository.scenario('2026/checks/marks')).toEqual(recorded);
  });
});

describe('a new recording', () => {
  test('shortens only the words that are paths', async () => {
    const repository = await course();
    const line = 'draw 2026/figure.chain --title 2026/figure.chain --output=2026/a.svg';
    await repository.record('2026/checks/a', line);
    expect(repository.scenario('2026/checks/a')).toMatchObject({
      run: 'draw figure.chain --title 2026/figure.chain --output=a.svg',
      directory: '../..',
    });
  });

  test.each([
    ['checks/a', 'check 2026/figure.chain', '../..'],
    ['2026/checks/a', 'draw alpha^1 -n 3 -o 2026/a.svg', '../..'],
    ['2026/checks/a', 'refute floodset -n 3 -f 1 -r 1 -o 2026/a.svg', '../../..'],
  ])('in %s of "%s" runs in %s', async (folder, line, directory) => {
    const repository = await course();
    await repository.record(folder, line);
    expect(repository.scenario(folder).directory).toBe(directory);
  });

  test('of one student, or inside the submissions, lists only files', async () => {
    const repository = await course();
    repository.write('2026/class/alan/proof.chain', WRONG);
    await repository.record('single', 'grade 2026/hw.json 2026/class/alan --single');
    expect(repository.scenario('single').fixtures).toEqual(['2026/class/alan/proof.chain']);

    await repository.record('2026/class/.checks', COMMANDS.marks);
    expect(repository.scenario('2026/class/.checks').fixtures).toEqual(['class/alan/proof.chain']);
  });

  test('never lists a proof that has its own options', async () => {
    const proof = `# options: --require-witnesses\n${RIGHT.replace('~p1', '~')}`;
    const repository = repositoryIn(parent, { 'p/a.chain': proof });
    await repository.record('checks', 'verify p');
    expect(repository.scenario('checks').fixtures).toBeUndefined();
    expect((await repository.run('scenarios')).exit).toBe(1);
  });
});

/** What an instructor may do to the course folder `year`. It returns the folder to go on with. */
type Step = (repository: Repository, year: string) => Promise<string | undefined> | undefined;

/** Repeats the command that the first hint suggests, if it suggests one without --no-strict. */
async function followHint(repository: Repository, year: string): Promise<undefined> {
  const { text } = await repository.run(`scenarios ./${year}`);
  const [, options] = /^hint: .*?(--update(?: --trust)?)/m.exec(text) ?? [];
  if (options) {
    await repository.run(`scenarios ./${year} ${options}`);
  }
}

/** Makes a change that an update must refuse to record, and then records it on purpose. */
async function changeMarks(
  repository: Repository,
  year: string,
  change: () => void,
): Promise<undefined> {
  const folder = `${year}/checks/marks`;
  const recorded = repository.scenario(folder);
  change();
  expect(await repository.run(`scenarios ./${folder} --update --trust`)).toMatchObject(LOSS);
  expect(repository.scenario(folder)).toEqual(recorded);
  expect((await repository.run(`scenarios ./${folder} --update --no-strict`)).exit).toBe(0);
}

/** Returns the step that edits an output by hand, which the next update must keep in a copy. */
function editByHand(file: string): Step {
  return async (repository, year) => {
    const edited = `${repository.read(`${year}/${file}`)}<!-- edited -->\n`;
    repository.write(`${year}/${file}`, edited);
    await followHint(repository, year);

    expect(repository.read(`${year}/${file}`)).not.toBe(edited);
    const backups = `${year}/.sameview-backups`;
    const copies = readdirSync(join(repository.cwd, backups), { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith(file))
      .map((path) => repository.read(`${backups}/${path}`));
    expect(copies).toContain(edited);
  };
}

const STEPS: Record<string, Step> = {
  'follow the first hint': followHint,
  'rename a proof': (repository, year) => {
    const [from, to] = repository.has(`${year}/proofs/a.chain`) ? 'az' : 'za';
    move(repository, `${year}/proofs/${from}.chain`, `${year}/proofs/${to}.chain`);
  },
  'copy the course folder': async ({ cwd }, year) => {
    const next = `${Number(year) + 1}`;
    cpSync(join(cwd, year), join(cwd, next), { recursive: true });
    return next;
  },
  'add a student': (repository, year) => {
    const add = (name: string) => repository.write(`${year}/class/${name}/proof.chain`, WRONG);
    if (!repository.has(`${year}/class/alan`)) {
      return changeMarks(repository, year, () => add('alan'));
    }
    add('bea');
    return undefined;
  },
  'change the points': (repository, year) =>
    changeMarks(repository, year, () => {
      repository.edit(`${year}/hw.json`, (text) => text.replace(/"points":\s*/, '$&1'));
    }),
  'edit the worksheet': editByHand('quiz.html'),
  'edit the figure': editByHand('link.svg'),
  'add a student to the roster': async (repository, year) => {
    const name = `Zoe ${repository.read(`${year}/students.csv`).length}`;
    repository.edit(`${year}/students.csv`, (text) => `${text}${name}\n`);
    const { text } = await repository.run(`scenarios ./${year}/checks/quiz --update --trust`);
    expect(repository.read(`${year}/quiz.html`)).not.toContain(name);

    expect(text).toContain(`run: (cd ${year} && sameview worksheet quiz.json`);
    await repository.run(COMMANDS.quiz.replaceAll('2026', year));
    expect(repository.read(`${year}/quiz.html`)).toContain(name);
    expect(repository.read(`${year}/quiz-roster.csv`)).toContain(name);
  },
  'change the assignment': (repository, year) => {
    repository.edit(`${year}/exam.json`, (text) => text.replace(/"seed":\s*/, '$&1'));
  },
};

const TARGETS = {
  'proofs/b.chain': () => WRONG,
  'class/model/proof.chain': () => WRONG,
  'link.svg': (text: string) => text.replace('<svg', '<svg id="edited"'),
  'exam.tex': (text: string) => `${text}% edited\n`,
};

// The first run takes every step, because a few random runs would miss most of them.
law([fc.array(fc.constantFrom(...Object.keys(STEPS)), { minLength: 1, maxLength: 4 })], {
  numRuns: 1 + draws(16),
  examples: [[Object.keys(STEPS)]],
})(
  'after any upkeep, breaking a proof, the model answer, a figure or the exam fails the run',
  async (steps) => {
    const repository = await course('proofs', 'marks', 'figure', 'exam', 'quiz');
    let year = '2026';
    for (const step of [...steps, 'follow the first hint']) {
      year = (await STEPS[step]!(repository, year)) ?? year;
    }
    expect(await repository.run(`scenarios ./${year}`)).toMatchObject({ exit: 0 });

    for (const [name, broken] of Object.entries(TARGETS)) {
      const path = `${year}/${name}`;
      const original = repository.read(path);
      repository.edit(path, broken);
      if (name.endsWith('.chain')) {
        await repository.run(`scenarios ./${year} --update --trust`);
      }
      expect((await repository.run(`scenarios ./${year}`)).exit, name).toBe(1);
      repository.write(path, original);
    }
  },
);
