// Migrates a test that is stored as a command, as its arguments or as a config. Pure.

import { lossyFaults } from '../facts/disk-faults.ts';
import type { Members } from './members.ts';
import { currentMutantName } from './mutant-names.ts';

/** By setting, today's name for a stored one. Each setting has a flag of the same name. */
const renamings: Readonly<Record<string, (name: string) => string>> = {
  system: (name) => (name === 'redis-multi' ? 'redis' : name),
  without: (name) => (name === 'witness-key' ? 'write-once-keys' : name),
  mutant: currentMutantName,
};

/** `names` is separated by commas. */
function renamed(setting: string, names: string): string {
  const rename = Object.hasOwn(renamings, setting) ? renamings[setting] : undefined;
  return rename === undefined ? names : names.split(',').map(rename).join(',');
}

export function migrateCommand(command: string): string {
  return command.replaceAll(/(?<= --(\w+)[ =])[\w,-]+(?= |$)/g, (names, flag: string) =>
    renamed(flag, names),
  );
}

export function migrateArgv(argv: readonly string[]): readonly string[] {
  return argv.map((word, i) => renamed(/^--(\w+)$/.exec(argv[i - 1] ?? '')?.[1] ?? '', word));
}

export function migrateConfig(config: Members): Members {
  const migrate = (setting: string, value: unknown): unknown => {
    if (Array.isArray(value)) return value.map((each) => migrate(setting, each));
    return typeof value === 'string' ? renamed(setting, value) : value;
  };
  const entries = Object.entries(config).map(([setting, value]) => [setting, migrate(setting, value)]);
  return Object.fromEntries(entries);
}

interface RecordedTest {
  readonly command: string;
  readonly faults: readonly unknown[];
  readonly durableStart?: unknown;
}

/**
 * Whether the test needs `--first-start-loss` to be repeated, and lacks it. Before a test recorded `durableStart`, its faults could
 * always destroy the files of a store's first start.
 */
export function needsFirstStartLoss({ command, faults, durableStart }: RecordedTest): boolean {
  const isOfStore = / --system[ =](?!register(?: |$))/.test(command);
  const losesData = lossyFaults.some((name) => faults.includes(name));
  return isOfStore && losesData && durableStart === undefined && !command.includes(' --first-start-loss');
}
