// Writes the manual's reference of commands from the tables behind `--help`.

import type { Flag, Flags } from '../../plan/flags/flag.ts';
import { flagNames } from '../../plan/flags/parse-args.ts';
import { flagsOf } from '../../plan/flags/test-options.ts';
import { runningSettings, settings } from '../../plan/settings/settings.ts';
import { type Command, commandGroups } from '../commands.ts';
import {
  argumentEntries,
  type Entry,
  flagEntries,
  formatSummary,
  formatUsage,
  visibleFlags,
} from './command-entries.ts';
import { helpPages } from './help-pages.ts';

const introduction = `# Commands

<!-- Generated from the tables behind --help. To rewrite it: npx vitest run harness/cli/help/commands-page --update -->

This page has the same examples and flags as \`faultline COMMAND --help-all\`. The flags that describe a test are in [Test settings](settings.md), and the exit codes are in [Command line](command-line.md#exit-codes).`;

/** The commands whose sections link to the test settings instead of repeating them. */
const testingCommands: readonly string[] = ['test', 'fuzz', 'gate', 'scorecard'];

const settingFlags: Flags = flagsOf({ ...settings, ...runningSettings });

export function renderCommandsPage(): string {
  const groups = Object.entries(commandGroups);
  const index = groups.map(
    ([title, group]) => `| ${title} | ${group.map(({ name }) => `[\`${name}\`](#${name})`).join(', ')} |`,
  );
  const blocks = [
    introduction,
    ['| group | commands |', '|---|---|', ...index].join('\n'),
    ...groups.flatMap(([, group]) => group.flatMap(renderCommand)),
  ];
  return `${blocks.join('\n\n')}\n`;
}

function renderCommand(command: Command): readonly string[] {
  const flags = visibleFlags(command);
  const isTesting = testingCommands.includes(command.name);
  const shared = isTesting ? findSettings(flags, '') : [];
  const sharedWithSystem = isTesting ? findSettings(flags, 'with --system: ') : [];
  const own = Object.keys(flags).filter((name) => ![...shared, ...sharedWithSystem].includes(name));
  const examples = helpPages[command.name]?.examples ?? [];
  return [
    `## ${command.name}`,
    formatSummary(command),
    `Usage: \`${formatUsage(command)}\``,
    ['```sh', ...examples.flatMap(([comment, line]) => [`# ${comment}`, line]), '```'].join('\n'),
    ...renderTable('argument', argumentEntries(command)),
    ...renderTable('flag', flagEntries(flags, own)),
    ...(shared.length === 0 ? [] : [describeSettings(shared, flags)]),
    ...(sharedWithSystem.length === 0
      ? []
      : [`With \`--system\`, it takes these too: ${listFlags(sharedWithSystem)}.`]),
  ];
}

/** The flags that are described exactly as the test setting of their name is, after `prefix`. */
function findSettings(flags: Flags, prefix: string): readonly string[] {
  return Object.keys(flags).filter((name) => flags[name]?.describe === prefix + settingFlags[name]?.describe);
}

/** Names the settings that the command takes, or else the fewer that it lacks. */
function describeSettings(shared: readonly string[], flags: Flags): string {
  const accepted = flagNames(flags);
  const lacking = Object.entries<Flag>(settingFlags)
    .filter(([name, { isHidden }]) => isHidden !== true && !accepted.includes(`--${name}`))
    .map(([name]) => name);
  if (shared.length < lacking.length)
    return `It also takes these [test settings](settings.md): ${listFlags(shared)}.`;
  const exceptions = lacking.length === 0 ? '' : ` except ${listFlags(lacking)}`;
  return `It also takes every [test setting](settings.md)${exceptions}.`;
}

function listFlags(names: readonly string[]): string {
  return names.map((name) => `\`--${name}\``).join(', ');
}

function renderTable(kind: string, entries: readonly Entry[]): readonly string[] {
  if (entries.length === 0) return [];
  const defaultNote = / \[default: (.*)\]/;
  const rows = entries.map(({ name, about }) => {
    const [, defaultText = ''] = defaultNote.exec(about) ?? [];
    return `| \`${name}\` | ${renderCell(about.replace(defaultNote, ''))} | ${renderCell(defaultText)} |`;
  });
  return [[`| ${kind} | meaning | default |`, '|---|---|---|', ...rows].join('\n')];
}

/** Commands and flags become code. */
function renderCell(text: string): string {
  return text
    .replaceAll(/"(faultline [^"]+)"|(--[a-z][a-z-]*)/g, '`$1$2`')
    .replaceAll(/[|<*]/g, String.raw`\$&`);
}
