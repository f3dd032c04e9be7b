// `npm run bench:consensus -- [--set open] [--only NAME,NAME] [--cpu 150s] [--calls 1000000] [--seed N] [--against CHECKOUT] [--prove]`:
// how many publicly reported bugs the default `faultline fuzz` campaign finds. README.md has the method.

import { randomInt } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdtemp, readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { errorText } from '../../core/error-text.ts';
import { UsageError } from '../../core/errors.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { Stream } from '../../core/random.ts';
import { unknownName } from '../../core/unknown-name.ts';
import { durationMs } from '../../plan/flags/duration.ts';
import { parseSeed } from '../../plan/settings/value-types.ts';
import { runCampaign } from '../known-bugs/run-campaign.ts';
import { type Bug, readSet, type SetName, setNames } from './bug-sets.ts';
import { type Cost, callsText, countWithin, cpuText, isLoss, scoreText } from './scores.ts';

/** This module runs from dist/. */
const checkout = fileURLToPath(new URL('../../../../', import.meta.url));
const bench = join(checkout, 'harness/bench');
const system = ['--system', './store.mjs'];
/** A rerun comes after the finding, and would only make the benchmark slower. */
const withoutRerun = ['--without', 'rerun'];
const maxSeed = 1_000_000;

const print = (text: string): void => void process.stdout.write(`${text}\n`);

interface Options {
  readonly set: SetName;
  readonly bugs: readonly Bug[];
  /** By label, the main module of each build. This one comes first. */
  readonly tools: ReadonlyMap<string, string>;
  readonly budget: Cost;
  readonly firstSeed: number;
  readonly proves: boolean;
}

function readOptions(): Options {
  const { values } = parseArgs({
    options: {
      set: { type: 'string', default: 'open' },
      only: { type: 'string' },
      cpu: { type: 'string', default: '150s' },
      calls: { type: 'string', default: '1000000' },
      seed: { type: 'string', default: String(randomInt(1, maxSeed)) },
      against: { type: 'string' },
      prove: { type: 'boolean', default: false },
    },
  });
  const set = setNames.find((name) => name === values.set);
  if (set === undefined) throw unknownName('--set', values.set, setNames);
  const all = readSet(bench, set);
  const names = all.map(({ name }) => name);
  const only = values.only?.split(',') ?? names;
  for (const name of only) if (!names.includes(name)) throw unknownName('--only', name, names);
  const tools = new Map([['this', toolOf(checkout)]]);
  if (values.against !== undefined) tools.set('reference', toolOf(values.against));
  return {
    set,
    bugs: all.filter(({ name }) => only.includes(name)),
    tools,
    budget: { cpuMs: durationMs('cpu', values.cpu), calls: parseSeed(values.calls, 'calls') },
    firstSeed: parseSeed(values.seed, 'seed'),
    proves: values.prove,
  };
}

function toolOf(directory: string): string {
  const tool = resolve(directory, 'dist/harness/cli/main.js');
  if (!existsSync(tool)) throw new UsageError(`${directory} is not a built checkout; run "npm ci" there`);
  return tool;
}

/** It prints no finding of a sealed bug, which would give the bug away. */
async function measure(bug: Bug, label: string, root: string, options: Options): Promise<Cost> {
  const { set, tools, budget, firstSeed } = options;
  const directory = join(root, label, bug.name);
  await bug.setUp(directory);
  let finding = '';
  const { found, cpuMs, calls, printedCpuMs, trials, others } = await runCampaign(
    {
      system: [...system, ...bug.flags, ...withoutRerun],
      bugs: [{ number: 1, about: 'any violation', matches: () => true }],
    },
    {
      tool: tools.get(label) as string,
      // With one seed, all bugs of a store would meet the same lucky or unlucky trials.
      firstSeed: Stream.of(firstSeed).fork(bug.name).integer(0, maxSeed) + 1,
      directory,
      env: bug.env,
      budgetMs: budget.cpuMs,
      minCalls: budget.calls,
      onTrial: ({ violations = [] }) => void (finding ||= violations[0]?.signature ?? ''),
    },
  );
  const isFound = found.size > 0;
  const used = { cpuMs: (isFound && printedCpuMs) || cpuMs, calls };
  const notes = [
    `trials: ${trials}`,
    others.length > 0 && `harness failures: ${others.length}`,
    set !== 'sealed' && finding,
  ];
  print(
    `${bug.name.padEnd(48)}${label.padEnd(11)}${(isFound ? 'found' : 'valid').padEnd(7)}${[cpuText(used.cpuMs), callsText(calls), ...notes.filter(Boolean)].join(', ')}`,
  );
  return isFound ? used : { cpuMs: Infinity, calls: Infinity };
}

async function prove({ bugs }: Options, root: string): Promise<number> {
  let proven = 0;
  for (const { name, proof = [], setUp } of bugs) {
    const cwd = join(root, name);
    await setUp(cwd);
    const argv = [toolOf(checkout), ...proof, ...system, '--env', 'sim'];
    const isProven =
      (await execa(process.execPath, argv, { cwd, reject: false })).exitCode === exitCodes.violation;
    print(`${name.padEnd(48)}${isProven ? 'convicted' : 'not convicted'}`);
    if (isProven) proven++;
  }
  return proven === bugs.length ? exitCodes.valid : exitCodes.violation;
}

/** Without a reference, the recorded share of the set. */
async function expectedCount(
  { set, bugs, budget }: Options,
  reference: readonly Cost[] | undefined,
): Promise<number> {
  if (reference !== undefined) return countWithin(reference, budget, 'calls');
  const shares = JSON.parse(
    await readFile(join(bench, 'consensus-bugs/found-shares.json'), 'utf8'),
  ) as Record<string, number>;
  return Math.floor((shares[set] ?? 0) * bugs.length);
}

async function main(options: Options): Promise<number> {
  const { set, bugs, tools, budget, firstSeed } = options;
  const root = await mkdtemp(join(tmpdir(), 'faultline-consensus-bugs-'));
  if (options.proves) return prove(options, root);
  print(`First seed: ${firstSeed}\nCampaigns: ${root}`);
  const costs = new Map(tools.keys().map((label): [string, Cost[]] => [label, []]));
  for (const bug of bugs)
    for (const [label, own] of costs) own.push(await measure(bug, label, root, options));
  for (const [label, own] of costs) print(`${label}: ${scoreText(own, budget)}`);
  const own = costs.get('this') ?? [];
  const hasFailed =
    set === 'correct'
      ? own.some(({ calls }) => calls < Infinity)
      : isLoss(own, budget, await expectedCount(options, costs.get('reference')));
  return hasFailed ? exitCodes.violation : exitCodes.valid;
}

try {
  process.exitCode = await main(readOptions());
} catch (error) {
  process.stderr.write(`${errorText(error)}\n`);
  process.exitCode = exitCodes.usage;
}
