// The options of a fuzz campaign. The flags of `faultline fuzz`, the `fuzz` entry of the config file, what a gate passes on to
// its campaign, and the identity that shards must share are all derived from this table.

import { defined } from '../../core/defined.ts';
import { UsageError } from '../../core/errors.ts';
import { MAX_JOBS } from '../../core/workers/job-count.ts';
import type { TestConfig } from '../../plan/config/test-config.ts';
import { flagsToArgv } from '../../plan/flags/flag-values.ts';
import {
  type FlagValues,
  flagsFromConfig,
  parseInterval,
  parseTable,
} from '../../plan/settings/config-flags.ts';
import type { ConfigOf, Option } from '../../plan/settings/setting.ts';
import { settings } from '../../plan/settings/settings.ts';
import * as type from '../../plan/settings/value-types.ts';

export interface FuzzOption extends Option {
  /**
   * - `schedule`: decides only which trials run, when and where.
   * - `search`: changes the trial that a seed draws.
   * - `test`: is also a test setting, and every trial gets it unchanged.
   */
  readonly effect: 'schedule' | 'search' | 'test';
  /** The built-in register's own trials cannot follow it. */
  readonly needsSystem?: true;
}

export const defaultCorpus = 'faultline-corpus';
/** Only Maelstrom nodes form larger clusters, which need `nodes`. */
export const maxSize = 15;

function needingSystem<const Row extends FuzzOption>(option: Row) {
  return { ...option, help: `with --system: ${option.help}`, needsSystem: true as const };
}

/** A test setting that each trial draws, unless it is given. */
function fitted<const Row extends Option>(setting: Row) {
  const changes: { readonly defaultText: string; readonly effect: 'test' } = {
    defaultText: 'fitted to the store',
    effect: 'test',
  };
  return needingSystem({ ...setting, ...changes });
}

export const fuzzOptions = {
  seeds: {
    flag: 'seeds',
    type: type.keyword('RANGE'),
    defaultText: '1..',
    help: 'seeds to run, such as 7, 1..1000, 500.. for an open range, or random',
    effect: 'schedule',
  },
  for: {
    flag: 'for',
    type: type.keyword('DURATION'),
    defaultText: '60s, or with --system 5m and its whole opening; with a last seed, none',
    help: 'how long to run, such as 10m',
    effect: 'schedule',
  },
  system: {
    flag: 'system',
    type: type.keyword('NAME'),
    defaultText: "the project's store, or else the built-in register",
    help: 'system to fuzz, such as ./store.mjs or redis',
    effect: 'test',
  },
  environment: {
    flag: 'env',
    type: type.keyword('NAME'),
    defaultText: 'sim',
    help: 'where trials run: sim, or in real time with local or docker',
    effect: 'test',
  },
  image: needingSystem({ ...settings.image, effect: 'test' }),
  baseImage: { ...settings.baseImage, effect: 'test' },
  minTrials: {
    flag: 'min-trials',
    type: type.integer(1, 1e9),
    defaultText: '1',
    help: 'with fewer trials that reach a verdict, the campaign is unknown',
    effect: 'schedule',
  },
  workload: needingSystem({
    flag: 'workload',
    type: type.keyword('NAME'),
    defaultText: 'all that the system supports',
    help: 'the workload, or several, such as register,set',
    effect: 'search',
  }),
  nemesis: needingSystem({
    flag: 'nemesis',
    type: type.faultList,
    defaultText: 'all that the system supports',
    help: 'faults to draw from, such as partition,kill:leader',
    effect: 'search',
  }),
  except: needingSystem({
    flag: 'except',
    type: type.keywords,
    help: 'faults to leave out of the default ones, such as kill,power',
    effect: 'search',
  }),
  nodes: needingSystem({
    ...settings.nodes,
    defaultText: "as in the configuration's tests, or as --sizes says",
    effect: 'search',
  }),
  sizes: needingSystem({
    flag: 'sizes',
    type: type.integers(1, maxSize),
    defaultText: '3,5',
    help: 'numbers of nodes, of which most trials have the smallest',
    effect: 'search',
  }),
  settings: needingSystem({
    ...settings.settings,
    defaultText: 'all are randomized',
    help: 'adapter settings to pin, such as snapshotEntries=10',
    effect: 'search',
  }),
  skipCalls: needingSystem({
    ...settings.skipCalls,
    help: 'optional calls that no trial makes, such as cas or compact,delete',
    effect: 'search',
  }),
  trialCpu: needingSystem({
    flag: 'trial-cpu',
    type: type.keyword('DURATION'),
    defaultText: '2m, then five times the median, at least 30s',
    help: 'CPU time limit per trial, including its check',
    effect: 'search',
  }),
  consistency: needingSystem({ ...settings.consistency, effect: 'test' }),
  firstStartLoss: needingSystem({ ...settings.firstStartLoss, effect: 'test' }),
  strictExits: needingSystem({ ...settings.strictExits, effect: 'test' }),
  faultline: needingSystem({ ...settings.faultline, effect: 'test' }),
  without: needingSystem({ ...settings.without, effect: 'test' }),
  allow: needingSystem({ ...settings.allow, effect: 'test' }),
  timeLimitMs: fitted({ ...settings.timeLimitMs, help: 'how long each trial runs its workload (see --for)' }),
  rate: fitted(settings.rate),
  nemesisIntervalMs: fitted(settings.nemesisIntervalMs),
  maxOutageMs: needingSystem({
    flag: settings.maxOutageMs.flag,
    type: type.durationOrZero,
    defaultText: '150s; 0 in real time or with --nemesis-interval',
    help: 'limit for the trials with long outages, or 0 for no such trials',
    effect: 'search',
  }),
  warmUpMs: fitted(settings.warmUpMs),
  overtimeMs: fitted(settings.overtimeMs),
  startTimeoutMs: fitted(settings.startTimeoutMs),
  opTimeoutMs: fitted(settings.opTimeoutMs),
  recoveryTimeoutMs: needingSystem({ ...settings.recoveryTimeoutMs, effect: 'test' }),
  finalTimeoutMs: needingSystem({ ...settings.finalTimeoutMs, effect: 'test' }),
  quietTimeMs: needingSystem({ ...settings.quietTimeMs, effect: 'test' }),
  jobs: {
    flag: 'jobs',
    alias: 'j',
    type: type.integer(1, MAX_JOBS),
    defaultText: 'one per CPU, or 1 with --env docker',
    help: 'number of parallel trials',
    effect: 'schedule',
  },
  shard: {
    flag: 'shard',
    type: type.keyword('I/N'),
    help: 'run only this share of the seeds, such as 1/4',
    effect: 'schedule',
  },
  untilFailure: {
    flag: 'until-failure',
    type: type.boolean,
    help: 'stop at the first failure',
    effect: 'schedule',
  },
  mutant: { ...settings.mutant, effect: 'test' },
  corpus: {
    flag: 'corpus',
    type: type.external('DIR'),
    defaultText: defaultCorpus,
    help: 'directory of failing trials: they run first, and new ones are added',
    effect: 'schedule',
  },
} as const satisfies Readonly<Record<string, FuzzOption>>;

type Table = typeof fuzzOptions;

export type FuzzOptions = ConfigOf<Table> & Pick<TestConfig, 'shortestWaitMs'>;

const intervalFlag = fuzzOptions.nemesisIntervalMs.flag;

/** The options by flag, as a gate stores them. */
export type FuzzFlags = Readonly<Record<string, string | number | boolean>>;

type TestSettingName = {
  [Name in keyof Table]: Table[Name]['effect'] extends 'test' ? Name : never;
}[keyof Table];

/** Ignores other flags. Throws UsageError. */
export function fuzzOptionsFromFlags(flags: FlagValues): FuzzOptions {
  const { [intervalFlag]: interval, ...others } = flags;
  return {
    ...parseTable(fuzzOptions, others),
    ...(interval !== undefined && parseInterval(String(interval))),
  };
}

/** The inverse of `fuzzOptionsFromFlags`. */
export function flagsFromFuzzOptions(options: FuzzOptions): FuzzFlags {
  const entries = givenOptions(options).map(({ option, value }) => {
    const text = option.type.format(value);
    // Numbers and booleans keep their JSON type, unless the flag spells them differently.
    return [option.flag, text === JSON.stringify(value) ? value : text];
  });
  const { shortestWaitMs, nemesisIntervalMs } = options;
  return {
    ...Object.fromEntries(entries.filter(([, value]) => value !== '')),
    ...flagsFromConfig(defined({ shortestWaitMs, nemesisIntervalMs })),
  };
}

/** The command that runs the campaign, without `faultline`. */
export function fuzzArgv(options: FuzzOptions): readonly string[] {
  const named = selectOptions(options, (_, name) => name !== 'corpus' || options.corpus !== defaultCorpus);
  return ['fuzz', ...flagsToArgv(flagsFromFuzzOptions(named))];
}

/** Throws UsageError for a value that is out of range. */
export function validateFuzzOptions(options: FuzzOptions): void {
  for (const { option, value } of givenOptions(options)) option.type.validate?.(value, option.flag);
  const { shortestWaitMs, nemesisIntervalMs = 0, nodes, sizes } = options;
  if (nodes !== undefined && sizes !== undefined)
    throw new UsageError('fuzz: nodes and sizes both set the number of nodes; remove one of them');
  if (shortestWaitMs !== undefined && shortestWaitMs >= nemesisIntervalMs)
    throw new UsageError('fuzz: shortestWaitMs needs a longer nemesisIntervalMs');
}

export function selectOptions(
  options: FuzzOptions,
  isWanted: (option: FuzzOption, name: keyof FuzzOptions) => boolean,
): FuzzOptions {
  const wanted = givenOptions(options).filter(({ option, name }) => isWanted(option, name));
  const selected: FuzzOptions = Object.fromEntries(wanted.map(({ name, value }) => [name, value]));
  // Both bounds of the interval share one flag.
  return selected.nemesisIntervalMs === undefined
    ? selected
    : { ...selected, ...defined({ shortestWaitMs: options.shortestWaitMs }) };
}

/** The settings that every trial gets. */
export function testSettingsOf(options: FuzzOptions): Pick<FuzzOptions, TestSettingName | 'shortestWaitMs'> {
  return selectOptions(options, ({ effect }) => effect === 'test');
}

/** The first flag that the built-in register's own trials cannot follow. */
export function flagNeedingSystem(options: FuzzOptions): string | undefined {
  return givenOptions(options).find(({ option }) => option.needsSystem)?.option.flag;
}

function givenOptions(options: FuzzOptions) {
  return (Object.keys(fuzzOptions) as (keyof Table)[])
    .map((name) => ({ name, option: fuzzOptions[name] as FuzzOption, value: options[name] as unknown }))
    .filter(({ value }) => value !== undefined);
}
