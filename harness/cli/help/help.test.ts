// Every example in the help is accepted, and the examples that describe tests can be planned.

import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { isQuick } from '../../../checkers/sample-size.fixture.ts';
import { fuzzOptionsFromFlags } from '../../campaigns/fuzz/fuzz-options.ts';
import { fuzzPlan } from '../../campaigns/fuzz/fuzz-plan.ts';
import { parseArgs } from '../../plan/flags/parse-args.ts';
import { testSyntax } from '../../plan/flags/test-options.ts';
import { planConfig } from '../../plan/plan-config.ts';
import { configFromFlags } from '../../plan/settings/config-flags.ts';
import { root } from '../../repository/documents.fixture.ts';
import { checkOptionsOf } from '../arguments/check-argument.ts';
import { checkSyntax } from '../arguments/check-arguments.ts';
import { clusterSyntax, refuseMisplacedArguments } from '../arguments/cluster-arguments.ts';
import { fuzzSyntax } from '../arguments/fuzz-arguments.ts';
import { resolveNamedTest } from '../arguments/named-test.ts';
import { type Command, commands } from '../commands.ts';
import { type CommandDirectory, commandDirectory } from '../end-to-end/tool-in-process.fixture.ts';
import { firstExamples, helpPages } from './help-pages.ts';

let project: CommandDirectory;
beforeAll(async () => {
  project = await commandDirectory();
  await project.start('init', '--language', 'javascript');
});
afterAll(() => project[Symbol.asyncDispose]());

const flagsIn = (page: string) =>
  [...page.matchAll(/^ {2}(?:-\w, )?--([\w-]+)/gm)].map(([, name = '']) => name);

describe.each(commands)('faultline $name', ({ name, flags }) => {
  it('--help starts with examples of this command', async () => {
    const { stdout } = await project.start(name, '--help');
    expect(stdout.split('\n\n')[2]).toMatch(new RegExp(`^Examples\n  # .*\n  faultline ${name}\\b`));
    expect(stdout.split('\n').length).toBeLessThan(50);
  });

  it('--help-all shows every flag once', async () => {
    const { stdout } = await project.start(name, '--help-all');
    expect(flagsIn(stdout).sort()).toEqual(
      Object.keys(flags)
        .filter((flag) => flags[flag]?.isHidden !== true)
        .sort(),
    );
  });
});

it.each(['test', 'gate'])('%s --help leads with --nemesis and --time-limit', async (name) => {
  const { stdout } = await project.start(name, '--help');
  expect(flagsIn(stdout).slice(0, 2)).toEqual(['nemesis', 'time-limit']);
  expect(stdout).toMatch(new RegExp(`\\d+ more flags: faultline ${name} --help-all$`));
});

it('the first screen fits 80 by 24 with the prompt, and ends with the index of the manual', async () => {
  const { stdout } = await project.start('--help');
  expect((await project.start()).stderr).toBe(stdout);
  const lines = stdout.split('\n');
  expect(lines.pop()).toBe(`Manual: ${join(root, 'docs/README.md')}`);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
  expect(lines.length).toBeLessThanOrEqual(22);
});

it('faultline --help-all names every command', async () => {
  const { stdout } = await project.start('--help-all');
  expect(stdout.split(/[\s,]+/)).toEqual(expect.arrayContaining(commands.map(({ name }) => name)));
});

const succeeds = async (...argv: readonly string[]) =>
  expect((await project.start(...argv)).exitCode).toBe(0);

/** How far the examples of a command can be taken without starting nodes or reading results. */
const planners: Readonly<Record<string, (argv: readonly string[]) => unknown>> = {
  async test(argv) {
    const before = process.cwd();
    onTestFinished(() => process.chdir(before));
    process.chdir(project.path);
    // Planning prints notes about the project.
    const notes = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    onTestFinished(() => notes.mockRestore());
    await planConfig(configFromFlags(await resolveNamedTest(parseArgs(testSyntax, argv), argv)));
  },
  gate: (argv) => succeeds('gate', ...argv, '--dry-run'),
  check: (argv) => checkOptionsOf(parseArgs(checkSyntax, argv)),
  fuzz: (argv) => fuzzPlan(fuzzOptionsFromFlags(parseArgs(fuzzSyntax, argv))),
  cluster: (argv) => refuseMisplacedArguments(parseArgs(clusterSyntax, argv)),
  demo: (argv) => succeeds('demo', ...argv),
  list: (argv) => succeeds('list', ...argv),
  runs: (argv) => succeeds('runs', ...argv),
  async init(argv) {
    await using empty = await commandDirectory();
    expect((await empty.start('init', ...argv)).exitCode).toBe(0);
  },
};

const examples = [...firstExamples, ...Object.values(helpPages).flatMap((page) => page.examples)];

it.for([...new Set(examples.map(([, command]) => command))])('example: %s', async (line, { skip }) => {
  const [, name = '', ...argv] = line.replace('./', `${project.path}/`).split(' ');
  const command = commands.find((each) => each.name === name) as Command;
  expect(() => parseArgs(command, argv)).not.toThrow();
  skip(isQuick && name === 'gate', 'planning a gate may compile the simulator');
  await planners[name]?.(argv);
});
