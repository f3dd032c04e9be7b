// Tests that every argument either has an effect or is named in a note or an error. Errors are found before any command runs.

import { describe, expect, it, vi } from 'vitest';
import { UsageError } from '../core/errors.ts';
import { parseArgs } from '../plan/flags/parse-args.ts';
import { testSyntax } from '../plan/flags/test-options.ts';
import { withCommonSpellings } from './arguments/prepare-arguments.ts';
import { parse } from './parse.ts';

const commands = ['test', 'check', 'list'];

async function complaint(argv: readonly string[]): Promise<string> {
  const error: unknown = await parse(argv).then(
    (code) => new Error(`ran and ended with ${code}`),
    (thrown: unknown) => thrown,
  );
  if (!(error instanceof UsageError)) throw error;
  expect(error.message).not.toContain('\n');
  return error.message;
}

describe('a flag without effect is rejected', () => {
  it.each([
    // A missing value, or a value for a flag that takes none.
    ['test register --out=', '--out: its value is missing'],
    ['explain --out=', '--out: its value is missing'],
    ['cluster status --dir=', '--dir: its value is missing'],
    ['serve --port=', '--port: its value is missing'],
    ['fuzz --corpus=', '--corpus: its value is missing'],
    ['test register --json=yes', "--json: takes no value, found 'yes'; use --json alone, or omit it"],
    ['clean --kept=all', "--kept: takes no value, found 'all'"],
    ['test register --no-nemesis', '--no-nemesis: no such flag; use --nemesis none'],
    ['runs --no-out', '--no-out: no such flag; omit --out to get its default'],
    [
      'test register --nodes.x 5',
      "unknown flag '--nodes.x' (see faultline test --help); did you mean '--nodes'?",
    ],
    // Positional arguments written as flags.
    ['test register --workload nosuch', '--workload: no such flag; usage: faultline test WORKLOAD'],
    ['check a.jsonl --modl set', "did you mean '--model'?"],
    ['check a.jsonl --model set --checker b.mjs', 'cannot be used together'],
    ['demo --name flp', '--name: no such flag; usage: faultline demo NAME'],
    // Without effect in combination with the other arguments.
    ['test register --warm-up 10s --time-limit 5s', '--warm-up: 10s leaves no time for faults'],
    ['test register --cut-clients', '--cut-clients is not possible with --env local'],
    ['test register --env sim --nemesis slow-disk', 'slow-disk is not possible for the built-in register'],
    ['test register --env sim --keep', '--keep is not possible with --env sim'],
    ['test register --env local --keep', '--keep is not possible with --env local'],
    ['test register --env local --system etcd', '--env docker'],
    ['test register --env docker --nodes 3 --system redis', '--nodes: 3 nodes; allowed for redis: 1'],
    ['test register --env local --nemesis monotonic', '--env docker'],
    ['test register --env ssh --nodes a --system etcd --nemesis kill', 'name it with --service NAME'],
    [
      'test register --env ssh --nodes a --system etcd --nemesis crash-loop',
      'is not possible with --env ssh',
    ],
    [
      'explain some/run --out elsewhere',
      '--out: some/run is not in elsewhere; omit --out to name a run by its path',
    ],
    ['convert a.jsonl - --to edn --force', '--force needs an output file'],
    // A value of the wrong type.
    [
      'test register --nodes five',
      '--nodes: "five" is not a number; allowed: 1 to 15, or names such as n1,n2,n3',
    ],
    ['test register --nodes 2.5', '--nodes: "2.5" is not a number'],
  ])('faultline %s', async (line, expected) => {
    expect(await complaint(line.split(' '))).toContain(expected);
  });
});

describe('names from Jepsen and other tools', () => {
  it.each([
    ['run', 'test'],
    ['analyze', 'check'],
    ['test-all', 'gate'],
    ['shrink', 'why'],
    ['test register --test-count 3', '--repeat'],
    ['test register --duration 5s', '--time-limit'],
    ['test register --nemesis clock-skew', 'clock'],
    ['test register --env k8s', 'kubernetes'],
    ['test --bail', '--fail-fast'],
    ['fuzz --bail', '--until-failure'],
    ['gate --maxWorkers=2', '--jobs'],
    ['test --vus 10', '--concurrency'],
    ['test -count=3', '--repeat'],
    ['test --recovery-time 10', '--recovery-timeout'],
  ])('faultline %s suggests %s', async (line, meant) => {
    expect(await complaint(line.split(' '))).toContain(`did you mean '${meant}'?`);
  });

  it.each(['--minimize', '--shrink'])('faultline test %s suggests the command why', async (flag) => {
    expect(await complaint(['test', 'register', flag])).toContain(
      "did you mean the command 'faultline why'?",
    );
  });

  it.each([
    'test --quiet',
    'test --open',
    'test --watch',
    'test -race',
    'test --progress',
    'test --name',
    'test --stop',
    'init --ui',
    'check --workers',
    'inspect',
  ])('faultline %s suggests nothing', async (line) => {
    expect(await complaint(line.split(' '))).toMatch(/^unknown (?!.*did you mean)/);
  });
});

describe('an unexpected positional argument', () => {
  it.each([
    [
      'test register --nodes 5 nodes',
      "test: unexpected argument 'nodes' (see faultline test --help); did you mean '--nodes 5'?",
    ],
    ['test register --time-limit 90 s', "did you mean '--time-limit 90s'?"],
    ['test register --nemesis partition, kill', "did you mean '--nemesis partition,kill'?"],
    ['test register --nemesis partition kill', "did you mean '--nemesis partition,kill'?"],
    ['test register -nodes 5', "unknown flag '-nodes' (see faultline test --help); did you mean '--nodes'?"],
    ['test register extra', "test: unexpected argument 'extra' (see faultline test --help)"],
  ])('faultline %s', async (line, expected) => {
    expect(await complaint(line.split(' '))).toContain(expected);
  });
});

describe('common spellings of other tools are accepted', () => {
  it.each([
    ['-v', '--version'],
    ['-V', '--version'],
    ['version', '--version'],
    ['help', '--help'],
    ['help test', 'test --help'],
    ['help Test', 'test --help'],
    ['help tset', 'tset'],
    ['Test register', 'test register'],
    ['tset register', 'tset register'],
  ])('%s means %s', (typed, meant) => {
    expect(withCommonSpellings(typed.split(' '), commands).join(' ')).toBe(meant);
  });

  it('and an empty command line stays empty', () => {
    expect(withCommonSpellings([], commands)).toEqual([]);
  });
});

describe('a repeated --nemesis adds faults', () => {
  it.each([
    [
      'test register --nemesis partition --rate 5 --nemesis=kill,pause',
      'test register --nemesis partition,kill,pause --rate 5',
    ],
    ['test register --nemesis kill', 'test register --nemesis kill'],
    // A script may append a flag to remove or replace the faults.
    ['test register --nemesis partition,kill --nemesis none', 'test register --nemesis none'],
    ['test register --nemesis none --nemesis kill', 'test register --nemesis kill'],
    ['test register --nemesis kill --nemesis', 'test register --nemesis kill --nemesis'],
  ])('%s', (typed, meant) => {
    expect(withCommonSpellings(typed.split(' '), commands).join(' ')).toBe(meant);
  });
});

describe('the last value of a repeated flag counts, with a note', () => {
  it.each([
    ['--rate 5 --rate=10', ['--rate: given more than once; using the last value: 10']],
    [
      '--time-budget 5s --check-timeout 6s',
      ['--time-budget: given more than once; using the last value: 6s'],
    ],
    ['--timeLimit 5s --time-limit=6s', ['--time-limit: given more than once; using the last value: 6s']],
    ['--rate 5 --rate 5', []],
  ])('%s', (line, notes) => {
    const found: string[] = [];
    parseArgs(testSyntax, ['register', ...line.split(' ')], (note) => found.push(note));
    expect(found).toEqual(notes);
  });

  it('and the parser uses the same value', async () => {
    using notes = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    expect(await complaint('test register --rate 10 --rate 0'.split(' '))).toBe(
      '--rate: 0; allowed: more than 0',
    );
    expect(await complaint('check none.jsonl --model register --model nosuch'.split(' '))).toContain(
      'nosuch',
    );
    expect(notes).toHaveBeenCalledWith('--model: given more than once; using the last value: nosuch\n');
  });
});

it('refuses a required version that is newer, or is not a version', async () => {
  expect(await complaint(['test', 'register', '--faultline', '99.0'])).toContain('upgrade Faultline');
  expect(await complaint(['test', 'register', '--faultline', 'latest'])).toContain('write a string such as');
});
