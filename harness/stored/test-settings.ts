// Migrates a test that is stored as a command, as its arguments or as a config. Pure.

import { lossyFaults } from '../facts/disk-faults.ts';
import type { Members } from './members.ts';
import { currentMutantName } from './mutant-names.ts';

/** By setting, today's names for a stored one. Each setting has a flag of the same name. */
const renamings: Readonly<Record<string, (name: string) => string | readonly string[]>> = {
  system: (name) => (name === 'redis-multi' ? 'redis' : name),
  without: (name) => (name === 'witness-key' ? 'write-once-keys' : name === 'error-sample' ? [] : name),
  mutant: currentMutantName,
};

/** `names` is separated by commas. Undefined if none of them is left. */
function renamed(setting: string, names: string): string | undefined {
  const rename = Object.hasOwn(renamings, setting) ? renamings[setting] : undefined;
  const current = rename === undefined ? [names] : names.split(',').flatMap((name) => rename(name));
  return current.length === 0 ? undefined : current.join(',');
}

/** Up to 0.10.0, `--background-errors` took an object of counts. It only saves laps, so a test can do without it. */
const errorCountsFlag = / --background-errors[ =]'\{(?:[^']|'\\'')*\}'/;

export function migrateCommand(command: string): string {
  return command
    .replace(errorCountsFlag, '')
    .replaceAll(/ --(\w+)([ =])([\w,-]+)(?= |$)/g, (_, flag: string, separator: string, names: string) => {
      const current = renamed(flag, names);
      return current === undefined ? '' : ` --${flag}${separator}${current}`;
    });
}

export function migrateArgv(argv: readonly string[]): readonly string[] {
  const words = argv.map((word, i) => {
    const flag = /^--([\w-]+)$/.exec(argv[i - 1] ?? '')?.[1] ?? '';
    return flag === 'background-errors' && word.startsWith('{') ? undefined : renamed(flag, word);
  });
  // A flag goes with its value.
  return words.flatMap((word, i) =>
    word === undefined || (i + 1 in words && words[i + 1] === undefined) ? [] : word,
  );
}

export function migrateConfig(config: Members): Members {
  const migrate = (setting: string, value: unknown): unknown => {
    if (Array.isArray(value))
      return value.map((each) => migrate(setting, each)).filter((each) => each !== undefined);
    if (typeof value !== 'string') return value;
    return setting === 'backgroundErrors' ? undefined : renamed(setting, value);
  };
  const entries = Object.entries(config).map(([setting, value]) => [setting, migrate(setting, value)]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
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
