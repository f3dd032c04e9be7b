// The parts of a command's description that its help and its section in the manual share.

import type { Flag, Flags } from '../../plan/flags/flag.ts';
import type { Command } from '../commands.ts';

export interface Entry {
  readonly name: string;
  readonly about: string;
}

/** Such as `faultline merge <paths...> [flags]`. */
export function formatUsage(command: Command): string {
  const positionals = Object.entries(command.positionals).map(([positional, { missing, isList }]) => {
    const label = isList ? `${positional}...` : positional;
    return missing === undefined ? `[${label}]` : `<${label}>`;
  });
  const flags = Object.keys(visibleFlags(command)).length === 0 ? [] : ['[flags]'];
  return ['faultline', command.name, ...positionals, ...flags].join(' ');
}

export function formatSummary({ about }: Command): string {
  return `${about.charAt(0).toUpperCase()}${about.slice(1)}.`;
}

export function visibleFlags({ flags }: Command): Flags {
  return Object.fromEntries(Object.entries(flags).filter(([, { isHidden }]) => isHidden !== true));
}

export function argumentEntries({ positionals }: Command): readonly Entry[] {
  return Object.entries(positionals).map(([name, { describe }]) => ({ name, about: describe }));
}

export function flagEntries(flags: Flags, names: readonly string[]): readonly Entry[] {
  return names.map((name) => {
    const flag = flags[name] as Flag;
    const { alias = '', describe } = flag;
    return {
      name: `${alias.length === 1 ? `-${alias}, ` : ''}--${name} ${placeholderOf(name, flag)}`.trimEnd(),
      about: alias.length > 1 ? `${describe}; also --${alias}` : describe,
    };
  });
}

/** For flags that are not settings, which declare their own. */
const placeholders: Readonly<Record<string, readonly string[]>> = {
  DIR: ['out', 'dir'],
  FILE: ['config', 'checker', 'orders', 'report'],
  DURATION: ['fuzz', 'for', 'budget', 'time-budget'],
  'A,B': ['nemesis', 'allow', 'nodes'],
  N: ['seed', 'threads'],
  RANGE: ['seeds'],
  'I/N': ['shard'],
  ID: ['image'],
  JSON: ['initial'],
  'NAME=VALUE': ['settings'],
};

function placeholderOf(name: string, { kind, placeholder }: Flag): string {
  if (kind === 'switch') return '';
  if (placeholder !== undefined) return placeholder;
  if (kind === 'number') return 'N';
  return Object.keys(placeholders).find((label) => placeholders[label]?.includes(name)) ?? 'NAME';
}
