import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../../repository/documents.fixture.ts';
import type { TestConfig } from '../config/test-config.ts';
import { defaultText } from '../flags/test-options.ts';
import { planTest } from '../plan-test.ts';
import { configFromFlags, flagsFromConfig } from './config-flags.ts';
import { allTests } from './scopes.ts';
import type { Setting } from './setting.ts';
import { runningSettings, settingGroups } from './settings.ts';

const rows = Object.values(settingGroups).flatMap((table) => Object.entries(table));

function referenceRow(name: string, setting: Setting): string {
  const { flag, alias, type, help, link, usedBy } = setting;
  const usage = `\`${`--${flag} ${type.placeholder}`.trim()}\``;
  const linked = link === undefined ? usage : `[${usage}](${link})`;
  const cells = [
    alias === undefined ? linked : `${linked}, or \`--${alias}\``,
    `\`${name in runningSettings ? 'running.' : ''}${name}\``,
    type.choices === undefined ? help : `${help}: ${type.choices.join(', ')}`,
    defaultText(setting) ?? '',
    usedBy.flatMap((scope) => (scope === allTests ? [] : scope.text)).join(', '),
  ];
  return `| ${cells.join(' | ')} |\n`;
}

function referenceSection(title: string, table: Readonly<Record<string, Setting>>): string {
  const header = '| flag | in a config | meaning | default | used by |\n|---|---|---|---|---|\n';
  const lines = Object.entries(table).flatMap(([name, row]) => (row.isHidden ? [] : referenceRow(name, row)));
  return `## ${title}\n\n${header}${lines.join('')}\n`;
}

describe('the settings table', () => {
  it('equals the reference in the manual (vitest --update rewrites it)', async () => {
    const path = join(root, 'docs/reference/settings.md');
    const page = readFileSync(path, 'utf8');
    // The introduction and the last section are written by hand.
    const introduction = page.slice(0, page.indexOf('## '));
    const variables = page.slice(page.indexOf('## Environment variables'));
    const sections = Object.entries(settingGroups).map(([title, table]) => referenceSection(title, table));
    await expect([introduction, ...sections, variables].join('')).toMatchFileSnapshot(path);
  });

  it('uses each name, flag and alias once', () => {
    const flags = rows.flatMap(([, { flag, alias }]) => (alias === undefined ? [flag] : [flag, alias]));
    expect(new Set(flags).size).toBe(flags.length);
    expect(new Set(rows.map(([name]) => name)).size).toBe(rows.length);
  });

  it('has defaults that are valid and survive printing', () => {
    for (const [, { flag, type, default: value }] of rows.filter(([, row]) => row.default !== undefined)) {
      type.validate?.(value, flag);
      expect(type.parse(type.format(value), { flag, environment: undefined })).toEqual(value);
    }
  });
});

it('a config survives the conversion to flags and back', () => {
  const config = {
    workload: 'set',
    environment: 'ssh',
    nodes: ['a', 'b'],
    nemesis: ['kill:leader', 'partition'],
    shortestWaitMs: 20,
    nemesisIntervalMs: 2_500,
    nodeMemoryMiB: 64,
    failFast: true,
    seed: 0,
    running: { startCommand: "run 'it'", clientPort: 7 },
  } satisfies TestConfig;
  expect(configFromFlags({ ...flagsFromConfig(config), workload: 'set' })).toEqual(config);
});

it.each<[object, string]>([
  [{ rate: 0 }, '--rate: 0; allowed: more than 0'],
  [{ warmUpMs: -1 }, '--warm-up: -1; allowed: 0 or more'],
  [{ values: 'smal' }, "did you mean 'small'?"],
  [{ running: { clientPort: 70_000 } }, '--client-port: 70000; allowed: 1 to 65535'],
])('%j is rejected in a config as on the command line', (invalid, message) => {
  expect(() => planTest({ workload: 'register', ...invalid })).toThrow(message);
});
