// End-to-end tests of the command line, beginning with invalid input.

import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { type Workplace, workplace } from './compiled-tool.fixture.ts';
import { type CommandDirectory, commandDirectory } from './tool-in-process.fixture.ts';

let place: CommandDirectory;

beforeAll(async () => {
  place = await commandDirectory();
});
afterAll(() => place[Symbol.asyncDispose]());

const line = (type: string, process: number, f: string, time: number, value?: unknown) =>
  JSON.stringify({ type, process, f, key: 'k', time, ...(value === undefined ? {} : { value }) });

const valid = [
  line('invoke', 0, 'write', 0, 1),
  line('ok', 0, 'write', 1, 1),
  line('invoke', 1, 'read', 2),
  line('ok', 1, 'read', 3, 1),
];
const stale = [
  ...valid,
  line('invoke', 0, 'write', 4, 2),
  line('ok', 0, 'write', 5, 2),
  line('invoke', 1, 'read', 6),
  line('ok', 1, 'read', 7, 1),
];

async function file(name: string, content: string | Uint8Array): Promise<string> {
  await writeFile(join(place.path, name), content);
  return name;
}

/** One line on stderr that begins with the tool's name, nothing on stdout, exit code 254. */
async function complaint(...argv: string[]): Promise<string> {
  const { stdout, stderr, exitCode } = await place.start(...argv);
  expect({ argv, exitCode, stdout, lines: stderr.split('\n').length }).toEqual({
    argv,
    exitCode: exitCodes.usage,
    stdout: '',
    lines: 1,
  });
  expect(stderr).toMatch(/^faultline: /);
  expect(stderr).not.toMatch(/\bat .*:\d+:\d+/);
  return stderr;
}

describe('invalid arguments print one line, exit with 254 and change no files', () => {
  it.each([
    [['tset', 'register'], "did you mean 'test'?"],
    [['test'], 'the workload is missing'],
    [
      ['test', 'queue', '--system', 'redis-sentinel', '--env', 'docker'],
      'the workload queue calls enqueue, dequeue on a queue, but the system redis-sentinel supports only: register',
    ],
    [['test', 'register', '--rate'], '--rate: its value is missing'],
    [['test', 'register', '--rate', 'fast'], '--rate: not a number'],
    [
      ['test', 'register', '--nodes', '1', '--nemesis', 'partition,pause,kill'],
      'partition needs at least two nodes, but there is only one; try --nemesis pause,kill',
    ],
    [['test', 'registre'], "did you mean 'register'?"],
    [['test', 'register', '--nemsis', 'kill'], "did you mean '--nemesis'?"],
    [
      ['test', 'register', '--dir', 'x'],
      "unknown flag '--dir' (see faultline test --help); did you mean '--out'?",
    ],
    [['cluster', 'up', '--snapshot-evry', '5'], "did you mean '--snapshot-every'?"],
    [['cluster', 'down', 'n6'], "cluster down: unexpected argument 'n6' (see faultline cluster --help)"],
    [['test', 'register', '--nemesis', 'partion'], "did you mean 'partition'?"],
    [['test', 'register', '--op-timeout', '30'], 'a number with a unit'],
    [['test', 'register', '--concurrency', '2x'], 'such as 2n'],
    [['test', 'register', '--nodes', '0'], 'allowed: 1 to 15'],
    [['test', 'register', '--nodes', 'n1,n1'], 'twice'],
    [['test', 'register', '--seed', 'abc'], 'an integer from 0'],
    [['test', 'register', '--env', 'dockr'], "did you mean 'docker'? Allowed: local"],
    [['test', 'register', '--mutant', 'stale-reed'], "did you mean 'stale-read'?"],
    [['test', 'register', '--values', 'big'], 'unique'],
    [['check'], 'the path of a run directory or history file is missing'],
    [['check', 'missing.jsonl', '--model', 'register'], 'missing.jsonl'],
    [['check', 'missing.jsonl', '--model', 'registr'], "did you mean 'register'?"],
  ])('faultline %j', async (argv, expected) => {
    expect(await complaint(...argv)).toContain(expected);
    expect((await readdir(place.path)).filter((name) => name === 'faultline-runs')).toEqual([]);
  });
});

it('shows how to begin if no command is given', async () => {
  const { stdout, stderr, exitCode } = await place.start();
  expect([stdout, exitCode]).toEqual(['', exitCodes.usage]);
  expect(stderr).toContain('faultline test register');
  expect(stderr.split('\n').length).toBeLessThan(24);
});

it('doctor says that --env docker needs no flag', async () => {
  const { stderr, exitCode } = await place.start('doctor', '--env', 'docker');
  expect(exitCode).toBe(exitCodes.usage);
  expect(stderr).toContain('--env docker: remove this flag');
});

describe('check', () => {
  it('exits 0 for a valid history and names what was checked', async () => {
    const { stdout, exitCode } = await place.start(
      'check',
      await file('valid.jsonl', `${valid.join('\n')}\n`),
      '--model',
      'cas-register',
    );
    expect(stdout).toContain('VALID');
    expect(exitCode).toBe(exitCodes.valid);
  });

  it('exits 1 for a violation and names its kind', async () => {
    const { stdout, exitCode } = await place.start(
      'check',
      await file('stale.jsonl', `${stale.join('\n')}\n`),
      '--model',
      'cas-register',
    );
    expect(stdout).toContain('INVALID');
    expect(stdout).toContain('stale read');
    expect(exitCode).toBe(exitCodes.violation);
  });

  it('exits 2 if no operation succeeded', async () => {
    const failed = [line('invoke', 0, 'write', 0, 1), line('fail', 0, 'write', 1, 1)];
    const { stdout, exitCode } = await place.start(
      'check',
      await file('failed.jsonl', `${failed.join('\n')}\n`),
      '--model',
      'cas-register',
    );
    expect(stdout).toContain('UNKNOWN');
    expect(exitCode).toBe(exitCodes.unknown);
  });

  it('checks a history with a truncated last line and reports it as partial', async () => {
    const name = await file('cut.jsonl', `${valid.join('\n')}\n{"type":"inv`);
    const { stdout, stderr, exitCode } = await place.start('check', name, '--model', 'cas-register');
    expect(stderr).toContain(`${name}:5: the last line is truncated`);
    expect(stdout).toContain('partial');
    expect(exitCode).toBe(exitCodes.unknown);
  });

  it('prints only the results as JSON on stdout with --json', async () => {
    const { stdout, exitCode } = await place.start(
      'check',
      'stale.jsonl',
      '--model',
      'cas-register',
      '--json',
    );
    expect(JSON.parse(stdout)).toMatchObject({ verdict: 'violation' });
    expect(exitCode).toBe(exitCodes.violation);
  });

  it.each<[name: string, content: string | Uint8Array, expected: RegExp]>([
    ['empty.jsonl', '', /empty\.jsonl: /],
    ['words.jsonl', 'hello\nworld\n', /words\.jsonl:1: .*JSON/],
    ['array.jsonl', '[1,2]\n', /array\.jsonl:1:2: /],
    [
      'type.jsonl',
      `${valid[0]}\n${line('okay', 0, 'write', 1, 1)}\n`,
      /type\.jsonl:2: .*invoke, ok, fail or info/,
    ],
    ['process.jsonl', '{"type":"invoke","process":-4,"f":"read","time":0}\n', /process\.jsonl:1: /],
    ['orphan.jsonl', `${line('ok', 0, 'read', 3)}\n`, /orphan\.jsonl:1: .*without invoking it/],
    ['binary.jsonl', new Uint8Array([0, 159, 146, 150, 10, 0]), /binary\.jsonl:1: /],
    [
      'huge.jsonl',
      '{"type":"invoke","process":0,"f":"write","time":0,"value":1e999}\n',
      /huge\.jsonl:1:59: .*1e999/,
    ],
    [
      'deep.jsonl',
      `{"type":"invoke","process":0,"f":"write","time":0,"value":${'['.repeat(100_000)}}\n`,
      /deep\.jsonl:1:\d+: .*nested/,
    ],
    ['middle.jsonl', `${valid[0]}\n{"type":\n${valid[1]}\n`, /middle\.jsonl:2: /],
  ])('rejects %s with file and line', async (name, content, expected) => {
    expect(await complaint('check', await file(name, content), '--model', 'cas-register')).toMatch(expected);
  });

  const edn = (type: string, process: number, f: string, value: string) =>
    `{:type :${type}, :process ${process}, :f :${f}, :value ${value}}`;

  it('checks several files of any format with one line each; the worst verdict sets the exit code', async () => {
    await file('valid.jsonl', `${valid.join('\n')}\n`);
    await file('stale.jsonl', `${stale.join('\n')}\n`);
    await file('keyed.edn', [edn('invoke', 0, 'read', '[1 nil]'), edn('ok', 0, 'read', '[1 5]')].join('\n'));
    const two = await place.start(
      'check',
      'valid.jsonl',
      'keyed.edn',
      '--model',
      'register',
      '--initial',
      '5',
    );
    expect(two.stdout.split('\n').map((text) => text.slice(0, 20))).toEqual([
      'valid.jsonl: VALID: ',
      'keyed.edn: VALID: li',
    ]);
    await file('bad.edn', '[{:type :nope}]');
    const three = await place.start('check', 'bad.edn', 'valid.jsonl', 'stale.jsonl', '--model', 'register');
    expect(three.exitCode).toBe(exitCodes.violation);
    const bad = await place.start('check', 'bad.edn', 'valid.jsonl', '--model', 'register');
    expect(bad.exitCode).toBe(exitCodes.usage);
    expect(bad.stdout).toMatch(/^valid\.jsonl: VALID.*$/);
    expect(bad.stderr).toMatch(/^faultline: bad\.edn:1:2: type is "nope"[^\n]*$/);
    const json = await place.start('check', 'bad.edn', 'stale.jsonl', '--model', 'register', '--json');
    expect(JSON.parse(json.stdout)).toMatchObject([
      { file: 'bad.edn' },
      { file: 'stale.jsonl', verdict: 'violation' },
    ]);
  });

  it('names the models that fit a history, and accepts file names with a dash after --', async () => {
    await file('-dash.jsonl', `${valid.join('\n')}\n`);
    const dash = await place.start('check', '--model', 'register', '--', '-dash.jsonl');
    expect([dash.stdout.slice(0, 6), dash.exitCode]).toEqual(['VALID:', exitCodes.valid]);
    expect(await complaint('check', './-dash.jsonl', '--model', 'queue')).toContain(
      'but a queue supports only enqueue and dequeue; allowed: register, cas-register',
    );
  });

  it('reads standard input and rejects flags without effect', async () => {
    const { execa } = await import('execa');
    const { scriptPath } = await import('../../core/process/script-path.ts');
    const input = ['write', 'read']
      .flatMap((f) => [edn('invoke', 0, f, '1'), edn('ok', 0, f, '1')])
      .join('\n');
    const argv = [scriptPath('harness/cli/main.ts'), 'check', '-', '--model', 'register'];
    const { stdout, stderr, exitCode } = await execa(process.execPath, argv, { reject: false, input });
    expect([stdout.slice(0, 6), exitCode]).toEqual(['VALID:', exitCodes.valid]);
    expect(stderr).toMatch(/^stdin: no op has a time/);
    const convert = [scriptPath('harness/cli/main.ts'), 'convert', '-', '-', '--to', 'edn'];
    expect(await execa(process.execPath, convert, { input })).toMatchObject({
      stdout: expect.stringMatching(/^\{:index 0, .*\}(?:\n\{:index [1-3], .*\}){3}$/u),
    });
    expect(await complaint('check', '-', '-', '--model', 'register')).toContain('given twice');
    expect(await complaint('check', 'valid.jsonl', '--model', 'register', '--initial=')).toContain(
      '--initial: its value is missing',
    );
    expect(await complaint('check', 'valid.jsonl', '--model', 'register', '--orders=')).toContain(
      '--orders: its value is missing',
    );
    expect(await complaint('check', '', '--model', 'register')).toContain('a path is empty');
    expect(await complaint('check', 'valid.jsonl', '--model', 'register', '--initial', 'x')).toContain(
      '--initial',
    );
    expect(await complaint('check', 'valid.jsonl', '--model', 'queue', '--initial', 'unknown')).toContain(
      'a queue cannot start from an unknown value; allowed: a JSON value, or unknown with --model register or cas-register',
    );
    expect(await complaint('check', 'valid.jsonl', '--model', 'register', '--versioned')).toContain(
      '--versioned needs --model versioned-register',
    );
    expect(await complaint('check', 'valid.jsonl', '--model', 'register', '--format', 'xml')).toContain(
      'jsonl',
    );
  });

  it('writes a report page for an external history and replaces only report pages', async () => {
    const checked = ['check', 'valid.jsonl', '--model', 'cas-register', '--report'];
    const { stdout, exitCode } = await place.start(...checked, 'page.html');
    expect([stdout.split('\n').at(-1), exitCode]).toEqual(['Report:  page.html', exitCodes.valid]);
    const page = await readFile(join(place.path, 'page.html'), 'utf8');
    const has = ['model cas-register', 'note broken', 'Faults applied'].map((text) => page.includes(text));
    expect(has).toEqual([true, false, false]);
    expect(await complaint(...checked, 'valid.jsonl')).toContain('valid.jsonl is not an HTML file name');
  });

  it('checks with a single algorithm, saves the linearization, and rejects unknown algorithms', async () => {
    const model = ['--model', 'cas-register'];
    const made = await place.start('check', 'valid.jsonl', ...model, '--orders', 'orders.jsonl', '--json');
    expect(made.exitCode).toBe(exitCodes.valid);
    const [first = ''] = (await readFile(join(place.path, 'orders.jsonl'), 'utf8')).split('\n');
    expect((JSON.parse(first) as { order: number[] }).order.length).toBeGreaterThan(0);
    expect(await complaint('check', 'valid.jsonl', ...model, '--orders', 'orders.jsonl')).toContain(
      'orders.jsonl already exists',
    );
    await complaint('check', 'missing.jsonl', ...model, '--orders', 'none.jsonl');
    expect(await readdir(place.path)).not.toContain('none.jsonl');
    expect(await complaint('check', 'valid.jsonl', ...model, '--algorithm', 'best')).toContain(
      'unique-writes',
    );
    const alone = await place.start('check', 'valid.jsonl', ...model, '--algorithm', 'search', '--json');
    expect(alone.stdout).toContain('"algorithm": "search"');
    for (const size of ['-1', '0', '1e999', 'abc']) {
      expect(await complaint('check', 'valid.jsonl', ...model, '--memory-budget', size)).toContain('MiB');
    }
    expect(await complaint('check', 'valid.jsonl', ...model, '--time-budget', '-5s')).toContain(
      '--time-budget: "-5s" is not a duration',
    );
    expect((await place.start('check', 'valid.jsonl', ...model, '--threads', '0')).exitCode).toBe(0);
    for (const threads of ['many', '-1', '17', '1.5']) {
      const line = await complaint('check', 'valid.jsonl', ...model, `--threads=${threads}`);
      expect(line).toContain(`"${threads}" is not a valid thread count; allowed: 0 (none) to 16`);
    }
  });

  it('checks many large files in parallel, with the same verdicts and order as one by one', async () => {
    const many = Array.from({ length: 8_000 }, (_, i) => [
      `{"index":${2 * i},"time":${2 * i},"type":"invoke","process":0,"f":"${i % 2 ? 'read' : 'write'}","value":${i >> 1}}`,
      `{"index":${2 * i + 1},"time":${2 * i + 1},"type":"ok","process":0,"f":"${i % 2 ? 'read' : 'write'}","value":${i >> 1}}`,
    ]).flat();
    for (const name of ['large-1.jsonl', 'large-2.jsonl']) await file(name, `${many.join('\n')}\n`);
    await file('large-3.jsonl', `${[...many, ...many].join('\n')}\n`);
    const paths = ['large-1.jsonl', 'large-3.jsonl', 'large-2.jsonl'];
    const { stdout, stderr, exitCode } = await place.start('check', ...paths, '--model', 'register');
    expect(stdout.split('\n').map((line) => line.slice(0, 20))).toEqual([
      'large-1.jsonl: VALID',
      'large-2.jsonl: VALID',
    ]);
    expect(stderr).toMatch(/^faultline: large-3\.jsonl:16001: /u);
    expect(exitCode).toBe(exitCodes.usage);
  });

  it('infers the model if the calls belong to a register or to only one object', async () => {
    const call = (f: string) =>
      ['invoke', 'ok'].map((type) => JSON.stringify({ type, process: 0, f, value: 1 }));
    await file('queue.jsonl', `${[...call('enqueue'), ...call('dequeue')].join('\n')}\n`);
    await file('added.jsonl', `${call('add').join('\n')}\n`);
    for (const [path, model] of [
      ['valid.jsonl', 'register'],
      ['queue.jsonl', 'queue'],
    ] as const) {
      const { stdout, stderr, exitCode } = await place.start('check', path);
      expect(stderr).toContain(`${path}: checked as a ${model}; use --model to override`);
      expect(stdout).toContain(`faultline check ${path} --model ${model}`);
      expect(exitCode).toBe(0);
    }
    expect(await complaint('check', 'added.jsonl')).toMatch(
      /--model is required, because it cannot be inferred from added\.jsonl; allowed: .+, .+$/,
    );
  });

  it('rejects a directory that is not a run directory', async () => {
    await mkdir(join(place.path, 'folder'), { recursive: true });
    expect(await complaint('check', 'folder')).toContain('run.json');
    expect(await complaint('open', 'valid.jsonl')).toContain(
      'faultline check valid.jsonl --report page.html',
    );
    expect(
      await complaint('check', 'valid.jsonl', '--model', 'cas-register', '--time-budget', '5'),
    ).toContain('unit');
  });
});

describe('convert', () => {
  it('writes another format, and replaces a file only with --force', async () => {
    await file('from.jsonl', `${stale.join('\n')}\n`);
    const made = await place.start('convert', 'from.jsonl', 'to.edn', '--to', 'edn');
    expect([made.exitCode, made.stdout]).toEqual([0, '']);
    expect(await complaint('convert', 'from.jsonl', 'to.edn', '--to', 'json')).toContain(
      'to.edn: already exists',
    );
    expect(await complaint('convert', 'from.jsonl', 'no/to.edn', '--to', 'json')).toContain(
      'cannot be written',
    );
    expect(await complaint('convert', 'missing.jsonl', 'x.edn', '--to', 'edn')).toContain(
      'missing.jsonl: no such file',
    );
    expect(await complaint('convert', 'from.jsonl', 'x.xml', '--to', 'xml')).toContain(
      "--to: unknown 'xml'; allowed: jsonl, edn, json",
    );
    expect(await complaint('convert', 'from.jsonl', 'x.xml')).toContain(
      '--to: cannot infer the format of x.xml',
    );
    const named = await place.start('convert', 'from.jsonl', 'named.edn');
    expect([named.exitCode, await readFile(join(place.path, 'named.edn'), 'utf8')]).toEqual([
      0,
      await readFile(join(place.path, 'to.edn'), 'utf8'),
    ]);
    expect(await complaint('convert', 'from.jsonl', '', '--to', 'edn')).toContain('out: the name is empty');
    expect(await complaint('convert', 'from.jsonl', '.', '--to', 'edn', '--force')).toContain(
      'is a directory',
    );
    expect(await complaint('convert', 'from.jsonl')).toContain('expected an input file and an output file');
    await execa('mkfifo', [join(place.path, 'pipe')]);
    expect(await complaint('convert', 'from.jsonl', 'pipe', '--to', 'edn', '--force')).toContain(
      'pipe: is not a regular file',
    );
    expect((await place.start('convert', 'to.edn', 'to.edn', '--to', 'json', '--force')).exitCode).toBe(0);
    const back = await place.start('convert', 'to.edn', '-', '--to', 'jsonl');
    const again = await place.start('convert', 'from.jsonl', '-', '--to', 'jsonl');
    expect(back.stdout).toBe(again.stdout);
    expect([back.exitCode, back.stdout.split('\n')[0]]).toEqual([0, expect.stringMatching(/^\{.*\}$/u)]);
    expect((await readdir(place.path)).filter((name) => name.endsWith('.new'))).toEqual([]);
    expect((await place.start('check', 'to.edn', '--model', 'register')).exitCode).toBe(exitCodes.violation);
  });
});

describe('the faultline process', () => {
  let place: Workplace;
  beforeAll(async () => {
    place = await workplace();
  });
  afterAll(() => place[Symbol.asyncDispose]());

  it('continues after its output is closed, and exits with the code of the verdict', async () => {
    const simulated = ['--env', 'sim', '--time-limit', '5s', '--nemesis', 'none', '--seed', '3'];
    const running = place.start(
      'test',
      'register',
      ...simulated,
      '--mutant',
      'local-read',
      '--out',
      'unread',
    );
    running.stdout.destroy();
    running.stderr.once('data', () => running.stderr.destroy());
    expect((await running).exitCode).toBe(exitCodes.violation);
    expect(await readdir(join(place.path, 'unread', 'latest'))).toContain('report.html');
  });

  it.runIf(process.platform === 'linux')('fails if the run directory cannot be created', async () => {
    const words = ['test', 'register', '--env', 'sim', '--time-limit', '2s', '--out', '/proc/runs'];
    const { stderr, exitCode } = await place.start(...words);
    expect(stderr).toMatch(
      /^faultline: cannot create the run directory \/proc\/runs\/register\/\S+ \(ENOENT\); choose another location/m,
    );
    expect(exitCode).toBe(exitCodes.harnessFailure);
  });

  it('shows help with the exit codes, and its version', async () => {
    const help = await place.start('--help-all');
    expect(help.stdout).toContain('254');
    expect(help.exitCode).toBe(0);
    expect((await place.start('--version')).stdout).toMatch(/^\d+\.\d+\.\d+$/);
  });

  it('exits 255 with a stack trace for an internal error, never 1', async () => {
    const thrower =
      'data:text/javascript,setInterval(() => { if (process.listenerCount("uncaughtException") > 0) throw new Error("a bug") }, 20)';
    const { execa } = await import('execa');
    const { scriptPath } = await import('../../core/process/script-path.ts');
    const { exitCode, stderr } = await execa(
      process.execPath,
      [
        '--import',
        thrower,
        scriptPath('harness/cli/main.ts'),
        'test',
        'register',
        '--out',
        join(place.path, 'bug-runs'),
      ],
      { reject: false, cwd: place.path },
    );
    expect(stderr).toContain('this is a bug in Faultline');
    expect(stderr).toContain('Error: a bug');
    expect(exitCode).toBe(exitCodes.bug);
  });
});
