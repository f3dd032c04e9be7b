// `faultline gate`: many runs, one verdict.

import { randomInt } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type GateVerdict, shardOf } from '../campaigns/gate/conclude-gate.ts';
import { testsOfFinding } from '../campaigns/gate/findings/finding-tests.ts';
import { findingsDirectory, readFindings } from '../campaigns/gate/findings/findings-directory.ts';
import { type Gate, gateFormat, type Policy } from '../campaigns/gate/gate.ts';
import { matrixOf, policyOf, refuseWrongImage } from '../campaigns/gate/gate-config.ts';
import { gateFile, readGate } from '../campaigns/gate/gate-directory.ts';
import { gateProgress } from '../campaigns/gate/gate-progress.ts';
import { findConfig, loadConfig } from '../campaigns/gate/load-config.ts';
import type { Matrix } from '../campaigns/gate/matrix.ts';
import { planTests } from '../campaigns/gate/plan-tests.ts';
import { gateText } from '../campaigns/gate/reports/gate-text.ts';
import { commandOf } from '../campaigns/gate/reports/test-groups.ts';
import { runGate } from '../campaigns/gate/run-gate.ts';
import { systemFromHere } from '../campaigns/gate/system-from-here.ts';
import { githubLines } from '../campaigns/gate/write-gate-reports.ts';
import { UsageError } from '../core/errors.ts';
import { shellWords } from '../core/process/shell-words.ts';
import { rememberStart } from '../core/started-here.ts';
import { unknownName } from '../core/unknown-name.ts';
import { refuseForeignPlan } from '../plan/config/refuse-foreign-plan.ts';
import { defaults } from '../plan/flags/test-options.ts';
import { exitCodeOf, exitCodes } from '../run/exit-codes.ts';
import { createSeriesDirectory, latestSeries } from '../run/run-directory/series-directory.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { print } from '../terminal/runnable-commands.ts';
import {
  defaultMatrix,
  type GateArguments,
  type GateSettings,
  gateSettings,
  givenTestFlags,
  refuseReplanning,
  withFlags,
} from './arguments/gate-arguments.ts';

export async function gateCommand(args: GateArguments): Promise<number> {
  const settings = gateSettings(args);
  const { gate, directory } = args.resume ? await earlierGate(args) : await plannedGate(args, settings);
  if (directory === undefined) {
    const tests = shardOf(gate).filter(({ name }) => gate.results[name] === undefined);
    print(tests.map(commandOf).join('\n'));
    return exitCodes.valid;
  }
  const elsewhere = args.out === defaults.out ? [] : ['--out', args.out];
  const next = shellWords(['faultline', 'gate', '--resume', ...elsewhere]);
  const progress = gateProgress(shardOf(gate).length, directory);
  const interruption = onInterrupt(
    (text) => progress.say(text),
    () => {},
    `canceling the running tests; resume with: ${next}`,
  );
  let verdict: GateVerdict;
  try {
    verdict = await runGate(gate, directory, {
      ...settings,
      signal: interruption.signal,
      onTestEnd: (checked, done, all) => progress.testEnded(checked, done, all),
    });
  } finally {
    progress.end();
    interruption.release();
  }
  if (args.json) process.stdout.write(readFileSync(join(directory, gateFile)));
  else print(`${gateText(verdict, directory)}${interruption.by() === undefined ? '' : `\nNext:   ${next}`}`);
  for (const line of githubLines(verdict, process.env)) process.stderr.write(`${line}\n`);
  return exitCodeOf(verdict.conclusion, interruption.by());
}

interface PlannedGate {
  readonly gate: Gate;
  /** Undefined for --dry-run. */
  readonly directory: string | undefined;
}

async function plannedGate(args: GateArguments, { rounds, shard }: GateSettings): Promise<PlannedGate> {
  const findings = await readFindings(findingsDirectory(process.cwd()));
  const { matrices, policy: configured } = await matricesOf(args, findings.length > 0);
  const { image } = args;
  if (image !== undefined) refuseWrongImage('--image', image);
  const policy = image === undefined ? configured : { ...configured, image };
  const tests = [
    ...(await Promise.all(findings.map(testsOfFinding))).flat(),
    ...(await planTests(
      withDrawnSeeds(
        matrices.map((matrix) => withFlags(matrix, args)),
        shard !== undefined,
      ),
      rounds,
    )),
  ];
  if (shard !== undefined && shard.count > tests.length)
    throw new UsageError(
      `--shard: ${shard.count} shards for ${tests.length} tests; use at most one shard per test`,
    );
  const startedAt = new Date();
  const gate: Gate = {
    format: gateFormat,
    startedAt: startedAt.toISOString(),
    cells: tests,
    policy,
    ...(shard === undefined ? {} : { shard }),
    results: {},
  };
  if (args['dry-run']) return { gate, directory: undefined };
  rememberStart(['plan', tests]);
  return { gate, directory: await createSeriesDirectory(args.out, 'gate', startedAt) };
}

/** Draws one seed for all matrices with random seeds, and prints how to repeat the gate. Throws UsageError. */
function withDrawnSeeds(matrices: readonly Matrix[], isSharded: boolean): readonly Matrix[] {
  const count = Math.max(
    0,
    ...matrices.map(({ seeds, hasRandomSeeds }) => (hasRandomSeeds ? seeds.length : 0)),
  );
  if (count === 0) return matrices;
  if (isSharded)
    throw new UsageError(
      '--shard: each shard would draw different random seeds; give all shards the same fresh seed, such as --seeds "$GITHUB_RUN_ID"',
    );
  const first = randomInt(2 ** 32);
  const range = count === 1 ? `${first}` : `${first}..${first + count - 1}`;
  process.stderr.write(`Random seeds: ${range} (repeat them with --seeds ${range})\n`);
  return matrices.map((matrix) =>
    matrix.hasRandomSeeds ? { ...matrix, seeds: matrix.seeds.map((offset) => first + offset) } : matrix,
  );
}

async function matricesOf(
  args: GateArguments,
  hasFindings: boolean,
): Promise<{ matrices: readonly Matrix[]; policy: Policy }> {
  const path = args.config ?? findConfig(process.cwd());
  if (path === undefined) {
    // A project with findings has its own store, so testing the built-in register would prove nothing.
    const describesTests = args.names.length > 0 || givenTestFlags(args).length > 0;
    return { matrices: hasFindings && !describesTests ? [] : [defaultMatrix(args)], policy: {} };
  }
  process.stderr.write(`Configuration: ${path}\n`);
  const config = await loadConfig(path);
  const names = args.names.length === 0 ? Object.keys(config.tests) : args.names;
  const matrices = names.map((name) => {
    const test = Object.hasOwn(config.tests, name) ? config.tests[name] : undefined;
    if (test === undefined) throw unknownName('gate', name, Object.keys(config.tests));
    return matrixOf(name, test, (system) => systemFromHere(system, dirname(path)));
  });
  return { matrices, policy: policyOf(config) };
}

async function earlierGate(args: GateArguments): Promise<PlannedGate> {
  refuseReplanning(args);
  const directory = await latestSeries(args.out, 'gate');
  const gate = await readGate(directory);
  const commands = gate.cells.map(({ words }) => words);
  await refuseForeignPlan({ directory, plan: gate.cells, commands, system: args.system });
  return { gate, directory: args['dry-run'] ? undefined : directory };
}
