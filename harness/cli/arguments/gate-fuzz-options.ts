// The options of a gate's fuzz campaign: the `fuzz` entry of the configuration file, overridden by the gate's flags.

import { resolve } from 'node:path';
import { type UncheckedItem, unchecked } from '../../../checkers/unchecked-item.ts';
import { allWorkloads } from '../../../workloads/registry.ts';
import { withOverrides } from '../../campaigns/fuzz/cluster-sizes.ts';
import {
  type FuzzOptions,
  flagNeedingSystem,
  fuzzOptions,
  fuzzOptionsFromFlags,
} from '../../campaigns/fuzz/fuzz-options.ts';
import { fuzzEnvironments, fuzzPlan, withDrawnSeed } from '../../campaigns/fuzz/fuzz-plan.ts';
import { fuzzOptionsOf } from '../../campaigns/gate/fuzz-config.ts';
import type { GateConfig } from '../../campaigns/gate/gate-config.ts';
import { parseSeeds } from '../../campaigns/gate/matrix.ts';
import { nodesOfTests } from '../../campaigns/gate/nodes-of-tests.ts';
import { namesSystem } from '../../campaigns/gate/project-store.ts';
import { UsageError } from '../../core/errors.ts';
import { durationMs } from '../../plan/flags/duration.ts';
import { separated } from '../../plan/flags/flag-values.ts';
import { type GateArguments, givenFlags, givenTestFlags } from './gate-arguments.ts';
import type { LoadedConfig } from './plan-gate.ts';
import { faultSetSeparator } from './prepare-arguments.ts';
import { withProjectStore } from './project-adapter.ts';

const defaultMinTrials = 10;

/** Undefined if the gate does not fuzz. Throws UsageError. */
export async function gateFuzzOptions(
  args: GateArguments,
  loaded: LoadedConfig | undefined,
  say: (text: string) => void,
): Promise<FuzzOptions | undefined> {
  // Naming tests selects only those.
  const isConfigured = loaded?.config.fuzz !== undefined && args.names.length === 0;
  if (args.fuzz === 'none' || (args.fuzz === undefined && !isConfigured)) {
    if (args['min-trials'] !== undefined)
      throw new UsageError('--min-trials needs a fuzz campaign; add --fuzz 5m');
    return undefined;
  }
  if (args.fuzz !== undefined) durationMs('fuzz', args.fuzz);
  if (args.system?.includes(',') === true)
    throw new UsageError('--system: a gate fuzzes one system; name one, or add --fuzz none');
  if (givenFlags(args)['bin'] !== undefined)
    throw new UsageError('--bin: Maelstrom nodes cannot be fuzzed; add --fuzz none');
  const flags = optionsOfFlags(args);
  const configured =
    loaded === undefined ? {} : fuzzOptionsOf(loaded.config, loaded.path, args.system, flags);
  const merged = withOverrides(configured, flags);
  const asked = namesSystem(args) ? merged : await withProjectStore(merged, loaded?.path);
  const given = withOverrides(asked, followedTests(args, asked, loaded?.config ?? { tests: {} }));
  // The gate stores its own shard.
  const { shard: _, ...options } = withDrawnSeed(given, say);
  const { firstSeed, lastSeed } = fuzzPlan(options);
  return {
    minTrials: Math.min(defaultMinTrials, lastSeed - firstSeed + 1),
    // The built-in register's own trials cannot be restricted, but ordinary tests of it can.
    ...(flagNeedingSystem(options) !== undefined && { system: 'register' }),
    ...options,
  };
}

/** What the campaign takes from the tests that the command line has chosen. */
function followedTests(
  args: GateArguments,
  options: FuzzOptions,
  { tests, fuzz, requiredWorkloads = [] }: GateConfig,
): FuzzOptions {
  const { names, system } = args;
  const workloads = names.filter((name) => !Object.hasOwn(tests, name));
  const hasOwnTrials = (options.system ?? flagNeedingSystem(options)) === undefined;
  const chosen = workloads.length === names.length ? Object.keys(tests) : names;
  const isFuzzed = (name: string): boolean => resolve(name) === resolve(fuzz?.system ?? name);
  const ofSystem = chosen
    .flatMap((name) => tests[name] ?? [])
    .filter((test) => system !== undefined || [test.system ?? []].flat().some(isFuzzed));
  // The built-in register's own trials cannot be restricted, and the tests may be for another system.
  if (hasOwnTrials || (chosen.length > 0 && ofSystem.length === 0)) return {};
  const areKnown = workloads.every((name) => allWorkloads.some((each) => each.name === name));
  const isLimited = workloads.length > 0 && areKnown && options.workload === undefined;
  // The faults of the `fuzz` entry were chosen for all tests, and may need more nodes than these have.
  const keepsNodes = fuzz?.nemesis !== undefined && system === undefined;
  const staysAlone = options.nodes === 1 && ofSystem[0]?.nodes === 1;
  return {
    ...(!keepsNodes && !staysAlone && nodesOfTests(ofSystem, { ...fuzz, ...optionsOfFlags(args) })),
    ...(isLimited && { workload: [...new Set([...workloads, ...requiredWorkloads])].join(',') }),
  };
}

/** As flags of a gate, these describe its tests. Its campaign takes them from the `fuzz` entry of the configuration. */
const timingFlags = [
  'time-limit',
  'rate',
  'nemesis-interval',
  'max-outage',
  'warm-up',
  'overtime',
  'failover-timeout',
  'start-timeout',
  'op-timeout',
  'recovery-timeout',
  'final-timeout',
  'quiet-time',
];

/** The given flags that describe the gate's tests, and that its campaign does not follow. */
export function testOnlyFlags(args: GateArguments): readonly string[] {
  const shared: readonly string[] = Object.values(fuzzOptions)
    .map(({ flag }) => flag)
    .filter((flag) => !timingFlags.includes(flag));
  return givenTestFlags(args).filter((flag) =>
    flag === 'env' ? fuzzEnvironmentOf(args) === undefined : !shared.includes(flag),
  );
}

/** The flags that the gate's campaign does not follow, and the environments in which it does not run. */
export function unfollowedFlags(args: GateArguments): readonly UncheckedItem[] {
  const flags = testOnlyFlags(args).map((flag) => `--${flag}`);
  const chosen = fuzzEnvironmentOf(args);
  const others = chosen === undefined ? [] : separated(args.env ?? '').filter((name) => name !== chosen);
  const omitted = (names: readonly string[], what: string, why: string): readonly UncheckedItem[] =>
    names.length === 0 ? [] : [unchecked({ level: 'detail', name: `fuzzing with ${what}`, why })];
  return [
    ...omitted(flags, flags.join(', '), 'fuzzing draws its own trials, so only the tests follow these flags'),
    ...omitted(
      others,
      `--env ${others.join(',')}`,
      `a gate has one campaign, which runs with --env ${chosen}`,
    ),
  ];
}

/** A flag of the gate sets the fuzz option of the same name. Flags with several values are reduced to one. */
function optionsOfFlags(args: GateArguments): FuzzOptions {
  const { seeds, nemesis } = args;
  const faults = nemesis?.split(faultSetSeparator).flatMap(separated);
  const given = seeds === undefined ? undefined : parseSeeds(seeds);
  return fuzzOptionsFromFlags({
    ...args,
    ...Object.fromEntries(timingFlags.map((flag) => [flag, undefined])),
    // Not an image ID, which is a requirement of the gate.
    image: givenFlags(args)['image'],
    for: args.fuzz,
    env: fuzzEnvironmentOf(args),
    // The campaign starts at the first seed of the tests, and runs until its time is up.
    seeds: given && (given.hasRandomSeeds ? 'random' : `${given.seeds[0]}..`),
    nemesis: faults && ([...new Set(faults)].filter((fault) => fault !== 'none').join(',') || 'none'),
  });
}

function fuzzEnvironmentOf({ env = '' }: GateArguments): string | undefined {
  return fuzzEnvironments.find((name) => separated(env).includes(name));
}
