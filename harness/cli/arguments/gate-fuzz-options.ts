// The options of a gate's fuzz campaign: the `fuzz` entry of the configuration file, overridden by the gate's flags.

import {
  type FuzzOptions,
  fuzzEnvironments,
  fuzzPlan,
  mergedOptions,
  withDrawnSeed,
} from '../../campaigns/fuzz/fuzz-plan.ts';
import { fuzzOptionsOf } from '../../campaigns/gate/fuzz-config.ts';
import { parseSeeds } from '../../campaigns/gate/matrix.ts';
import { UsageError } from '../../core/errors.ts';
import { durationMs } from '../../plan/flags/duration.ts';
import { separated } from '../../plan/flags/flag-values.ts';
import { type GateArguments, givenFlags } from './gate-arguments.ts';
import type { LoadedConfig } from './plan-gate.ts';
import { faultSetSeparator } from './prepare-arguments.ts';

const forwarded = ['settings', 'consistency', 'allow', 'mutant', 'image', 'base-image'];
/** The test flags that also apply to the campaign. */
export const campaignFlags: readonly string[] = ['system', 'env', 'seeds', 'nemesis', 'nodes', ...forwarded];

const defaultMinTrials = 10;

/** Undefined if the gate does not fuzz. Throws UsageError. */
export function gateFuzzOptions(
  args: GateArguments,
  loaded: LoadedConfig | undefined,
): FuzzOptions | undefined {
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
  const configured = loaded === undefined ? {} : fuzzOptionsOf(loaded.config, loaded.path, args.system);
  const options = mergedOptions(configured, optionsOfFlags(args));
  // The built-in register's own trials cannot be restricted, but ordinary tests of it can.
  const isRestricted = [
    options.nemesis,
    options.except,
    options.nodes,
    options.consistency,
    options.allow,
  ].some((each) => each !== undefined);
  const drawn = withDrawnSeed({ ...options, shard: args.shard }, (text) => process.stderr.write(`${text}\n`));
  const { firstSeed, lastSeed } = fuzzPlan(drawn);
  const defaults = {
    'min-trials': Math.min(defaultMinTrials, lastSeed - firstSeed + 1),
    system: isRestricted ? 'register' : undefined,
  };
  return mergedOptions(defaults, { ...drawn, shard: undefined });
}

function optionsOfFlags(args: GateArguments): FuzzOptions {
  const flags = givenFlags(args);
  const { seeds, env, nemesis } = args;
  const environments = separated(env ?? '');
  const nodes = flags['nodes'] === undefined ? undefined : separated(String(flags['nodes']));
  const faults = nemesis
    ?.split(faultSetSeparator)
    .flatMap(separated)
    .map((fault) => fault.split(':')[0]);
  const given = seeds === undefined ? undefined : parseSeeds(seeds);
  return {
    ...(Object.fromEntries(forwarded.map((name) => [name, flags[name]])) as FuzzOptions),
    for: args.fuzz,
    'min-trials': args['min-trials'],
    system: args.system,
    env: fuzzEnvironments.find((name) => environments.includes(name)),
    // The campaign starts at the first seed of the tests, and goes on for as long as its time lasts.
    seeds: given && (given.hasRandomSeeds ? 'random' : `${given.seeds[0]}..`),
    nemesis: faults && ([...new Set(faults)].filter((fault) => fault !== 'none').join(',') || 'none'),
    nodes: nodes && (nodes.length === 1 && Number(nodes[0]) > 0 ? Number(nodes[0]) : nodes.length),
    jobs: args.jobs,
    'until-failure': args['until-failure'] || undefined,
  };
}
