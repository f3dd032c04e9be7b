// The public API keeps every line of the released versions. `--update` writes only next.txt, which lists the additions.

import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import ts from 'typescript';
import { beforeAll, describe, expect, it } from 'vitest';
import { version } from '../core/version.ts';
import { root } from '../repository/documents.fixture.ts';
import { type Api, readApi } from './api-items.fixture.ts';
import { compareApi, type Differences } from './compare.fixture.ts';
import { type ApiItem, TypeLines } from './type-lines.fixture.ts';

const directory = join(root, 'harness/api-report');
const releases = readdirSync(directory).filter((file) => /^\d.*\.txt$/.test(file));

/** Besides harness/api, only these may declare a member that users can reach. */
const publicFiles = [
  'harness/api/',
  'checkers/',
  // Settings, which are public by their nature.
  'harness/plan/settings/settings.ts',
  'harness/plan/config/test-config.ts',
  'harness/plan/user-objects/adopt.ts',
  'harness/campaigns/fuzz/fuzz-options.ts',
  'harness/campaigns/gate/gate-config.ts',
  'harness/campaigns/runner/policy.ts',
  // Exported classes, and the arguments of exported functions.
  'harness/library.ts',
  'harness/core/errors.ts',
  'harness/core/random.ts',
  'harness/generator/',
  'harness/campaigns/gate/assert-linearizable.ts',
];

describe('the public API', () => {
  let api: Api;
  let released: readonly string[];
  let differences: Differences;
  const itemsOfApi = (): readonly ApiItem[] => [
    ...api.library,
    ...api.findings,
    ...api.otherLines.map((line) => ({ line })),
  ];
  beforeAll(() => {
    api = readApi(root);
    released = releases
      .flatMap((file) => readFileSync(join(directory, file), 'utf8').split('\n'))
      .filter(Boolean);
    differences = compareApi(released, itemsOfApi());
  }, 600_000);

  it('keeps what was released', () => {
    expect(releases, 'a release renames next.txt').toContain(`${version()}.txt`);
    expect(differences.breaks).toEqual([]);
  });

  it('has only the additions in next.txt', async () => {
    const text = differences.additions.map((line) => `${line}\n`).join('');
    await expect(text).toMatchFileSnapshot(join(directory, 'next.txt'));
  });

  it.each([
    'default setting opTimeoutMs: ',
    'default why --time-budget: ',
    'exit code unknown: ',
    'json finding.tries: ',
    'variable FAULTLINE_BASE_IMAGE',
    'variable for programs FAULTLINE_DB_PORT',
  ])('notices a change of %j', (start) => {
    const changed = itemsOfApi().map(({ line }) => ({ line: line.startsWith(start) ? `${line}0` : line }));
    expect(compareApi(released, changed).breaks).toEqual([expect.stringContaining(start)]);
  });

  it("refuses a new member of an adapter's node, even an optional one", () => {
    const { breaks } = compareApi(released, [...itemsOfApi(), { line: 'StoreNode.pool?: object' }]);
    expect(breaks).toEqual([expect.stringContaining('pass another argument')]);
  });

  it('refuses a new field of an adapter without a pin', () => {
    const { breaks } = compareApi(released, [...itemsOfApi(), { line: 'Store.pool?: object' }]);
    expect(breaks).toEqual([expect.stringContaining('PinnedFields')]);
  });

  it('reaches no internal type', () => {
    const isInternal = ({ file }: ApiItem): boolean =>
      file !== undefined && !publicFiles.some((path) => relative(root, file).startsWith(path));
    expect(api.library.filter(isInternal)).toEqual([]);
  });
});

describe('a change of types', () => {
  const before = `interface Inner { size: number }
    export interface Options { kind: 'a' | 'b'; inner?: Inner; open(name: string): number }`;

  function itemsOf(code: string): readonly ApiItem[] {
    const scratch = mkdtempSync(join(tmpdir(), 'faultline-api-'));
    const file = join(scratch, 'module.ts');
    writeFileSync(file, code);
    const types = new TypeLines(ts.createProgram([file], { strict: true, noLib: true, types: [] }));
    rmSync(scratch, { recursive: true });
    types.addExports(types.exportsOf(file));
    return types.items;
  }

  it.each([
    ['size: number', '', 'gone or changed: Options.inner.size: number'],
    ['size: number', 'size: string', 'gone or changed: Options.inner.size: number'],
    ['size: number', 'size: number; more: 1', 'new, but not optional: Options.inner.more: 1'],
    ['size:', '\n/** @internal */ size:', 'gone or changed: Options.inner.size: number'],
    ['inner?', 'inner', 'gone or changed: Options.inner?: object'],
    [" | 'b'", '', 'gone or changed: Options.kind: "b"'],
    ['string)', 'string, mode: 1)', 'new, but not optional: Options.open(2): 1'],
    ['): number', '): number | undefined', 'gone or changed: Options.open(): number'],
    ['Inner', 'Renamed', undefined],
    ['size: number', 'size: number; more?: { needed: 1 }', undefined],
    ["'b'", "'b' | 'c'", undefined],
    ['name: string', "name: 'offered' | (string & {})", undefined],
    ['name: string', 'label: string, mode?: 1', undefined],
  ])('from %j to %j: %s', (from, to, expected) => {
    const released = itemsOf(before).map(({ line }) => line);
    const { breaks } = compareApi(released, itemsOf(before.replaceAll(from, to)));
    expect(breaks).toEqual(expected === undefined ? [] : [expected]);
  });
});
