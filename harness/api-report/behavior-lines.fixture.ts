// The lines of the API that no type shows: defaults, exit codes and environment variables.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { variablesOf } from '../../cluster/adapter/actions/test-program.ts';
import { fuzzOptions } from '../campaigns/fuzz/fuzz-options.ts';
import { commands } from '../cli/commands.ts';
import { conclusions, exitCodeOf, exitCodes } from '../core/exit-codes.ts';
import type { OptionTable } from '../plan/settings/setting.ts';
import { runningSettings, settings } from '../plan/settings/settings.ts';

const sourceDirectories = ['checkers', 'cluster', 'docker', 'harness', 'reports', 'workloads'];
const isProductSource = (path: string): boolean =>
  /(?:\.[tc]s?|\.sh)$/.test(path) && !/\.(?:test|fixture|contract)\.ts$|testdata|^bench/.test(path);

export function behaviorLines(root: string): readonly string[] {
  return [...defaultLines(), ...exitCodeLines(), ...variableLines(root)];
}

/** A default that depends on other settings is only described in words, which may change. */
function defaultLines(): readonly string[] {
  const tables: Readonly<Record<string, OptionTable>> = {
    setting: settings,
    'setting running': runningSettings,
    'fuzz option': fuzzOptions,
  };
  const defaults = [
    ...Object.entries(tables).flatMap(([kind, table]) =>
      Object.entries(table).map(([name, option]) => [`${kind} ${name}`, option.default] as const),
    ),
    ...commands.flatMap(({ name, positionals, flags }) => [
      ...Object.values(positionals).map((flag, i) => [`${name} ARGUMENT${i + 1}`, flag.default] as const),
      ...Object.entries(flags).map(([flagName, flag]) => [`${name} --${flagName}`, flag.default] as const),
    ]),
  ];
  return defaults.flatMap(([name, value]) =>
    value === undefined ? [] : `default ${name}: ${JSON.stringify(value)}`,
  );
}

function exitCodeLines(): readonly string[] {
  return [
    ...conclusions.map((conclusion) => `exit code ${conclusion}: ${exitCodeOf(conclusion)}`),
    `exit code SIGTERM: ${exitCodeOf('interrupted', 'SIGTERM')}`,
    `exit code usage: ${exitCodes.usage}`,
    `exit code bug: ${exitCodes.bug}`,
  ];
}

/** A variable is public if the code uses it and the manual names it. */
function variableLines(root: string): readonly string[] {
  const textIn = (directory: string, isWanted: (path: string) => boolean): string =>
    readdirSync(join(root, directory), { recursive: true, encoding: 'utf8' })
      .filter(isWanted)
      .map((path) => readFileSync(join(root, directory, path), 'utf8'))
      .join('\n');
  const documented = new Set(textIn('docs', (path) => path.endsWith('.md')).match(/\b[A-Z][A-Z_\d]+\b/g));
  const code = sourceDirectories.map((directory) => textIn(directory, isProductSource)).join('\n');
  const used = [...code.matchAll(/(?:env\[|getenv\(|Variable = )['"]([A-Z_\d]+)['"]|['"{](FAULTLINE_\w+)/g)];
  const names = used.map(([, read, own]) => read ?? own ?? '').filter((name) => documented.has(name));
  const node = { name: 'db-1', host: 'host', port: 1, client: 'host:1', url: 'http://host:1' };
  const context = { id: 1, state: {}, random: () => 0, node, nodes: [node], roles: { db: [node] } } as const;
  const given = Object.keys(variablesOf({ command: [], violation: 1 }, context));
  return [
    ...names.map((name) => `variable ${name}`),
    ...given.map((name) => `variable for programs ${name}`),
  ];
}
