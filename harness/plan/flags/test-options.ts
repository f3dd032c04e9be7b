// The flags of `faultline test`: one for each setting, and those that control the command instead of describing the test.

import type { Option, OptionTable, SettingGroup, ValueOf } from '../settings/setting.ts';
import { defaultNemesis, runningSettings, settingGroups, settings } from '../settings/settings.ts';
import { type Flag, type Flags, number, text, toggle, type ValuesOf } from './flag.ts';
import type { ArgumentsOf } from './parse-args.ts';

export const defaults = { nemesis: defaultNemesis.join(','), out: settings.out.default } as const;

interface FlagValueTypes {
  readonly switch: boolean;
  readonly number: number | undefined;
  readonly text: string | undefined;
}

type FlagsOf<Table extends OptionTable> = {
  readonly [Name in keyof Table as Table[Name]['flag']]: Flag<
    FlagValueTypes[Table[Name]['type']['flagKind']]
  >;
};

/** The default as the help and the manual show it. */
export function defaultText(setting: Option): string | undefined {
  return (
    setting.defaultText ?? (setting.default === undefined ? undefined : setting.type.format(setting.default))
  );
}

/** The flag has no default value, so that a config holds only what the user chose. */
function flagOf(setting: Option): Flag {
  const { help, alias, type, isHidden } = setting;
  const { flagKind: kind, choices } = type;
  const shownDefault = defaultText(setting);
  return {
    kind,
    placeholder: type.placeholder,
    describe: `${help}${choices ? `: ${choices.join(', ')}` : ''}${shownDefault ? ` [default: ${shownDefault}]` : ''}`,
    default: kind === 'switch' ? false : undefined,
    ...(choices && { choices }),
    ...(isHidden && { isHidden }),
    ...(alias !== undefined && { alias }),
  };
}

export function flagsOf<Table extends OptionTable>(table: Table): FlagsOf<Table> {
  return Object.fromEntries(Object.values(table).map((row) => [row.flag, flagOf(row)])) as FlagsOf<Table>;
}

const runningControls = {
  yes: toggle('inject faults into a running cluster without asking'),
  'dry-run': toggle(
    'show what Faultline adds to the test and would change in a running cluster, and run nothing',
  ),
};

const rerunControls = {
  repeat: number('run the test N times and count the violations'),
};

const outputControls = {
  json: toggle(
    'print the results as JSON on stdout; the verdict is valid, violation, unknown, harness-failure or interrupted',
  ),
};

const controlGroups: Readonly<Record<string, Flags>> = {
  'Running cluster': runningControls,
  Reruns: rerunControls,
  'Checking and output': outputControls,
} satisfies Partial<Record<SettingGroup, Flags>>;

/** Keyed by the section titles of the help. */
export const optionGroups: Readonly<Record<string, Flags>> = Object.fromEntries(
  Object.entries(settingGroups).map(([title, table]) => [
    title,
    { ...flagsOf(table), ...controlGroups[title] },
  ]),
);

const settingFlags = flagsOf(settings);
const runningFlags = flagsOf(runningSettings);

export const testOptions = {
  ...settingFlags,
  ...runningFlags,
  ...runningControls,
  ...rerunControls,
  ...outputControls,
  // Other commands share these two, and read their values directly.
  out: text(settings.out.help, defaults.out),
  consistency: settingFlags.consistency as Flag<ValueOf<typeof settings.consistency> | undefined>,
};

const { checkTimeoutMs, checkMemoryMiB } = settings;

/** For commands that check a recorded history. */
export const checkOptions = {
  allow: settingFlags.allow,
  'time-budget': {
    ...settingFlags['time-budget'],
    default: checkTimeoutMs.type.format(checkTimeoutMs.default),
  },
  'memory-budget': { ...settingFlags['memory-budget'], default: checkMemoryMiB.default as number },
};

export type RunningFlags = Partial<ValuesOf<typeof runningFlags>>;

const { 'client-port': _clientPort, ...locationFlags } = runningFlags;

/** For commands that act on a running cluster without clients. */
export const runningOptions = {
  nodes: text('comma-separated names of the nodes'),
  ...locationFlags,
  'base-image': settingFlags['base-image'],
};

/** For every command that reads the configuration file. It is no test option, because a planned test never depends on that file. */
export const configFlag = {
  ...text(
    'configuration file [default: faultline.config.ts, .js, .mjs or .json in this or a parent directory]',
  ),
  alias: 'c',
};

export const testSyntax = {
  name: 'test',
  about: 'run a workload under faults and check the history',
  positionals: {
    workload: {
      ...text(
        'a workload or a scenario (see "faultline list"), a file with one, or a test from the configuration file [default: the test of this project]',
      ),
      default: '',
    },
  },
  flags: { ...testOptions, config: configFlag },
  groups: optionGroups,
};

export type TestArguments = ArgumentsOf<typeof testSyntax>;
