// api.txt is a snapshot of the public API, so that a review sees each change to it. `--update` rewrites it.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import ts from 'typescript-6';
import { beforeAll, describe, expect, it } from 'vitest';
import { root } from '../repository/documents.fixture.ts';
import { type Api, readApi } from './api-items.fixture.ts';
import { type ApiItem, TypeLines } from './type-lines.fixture.ts';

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
  beforeAll(() => {
    api = readApi(root);
  }, 600_000);

  const linesOfApi = (): readonly string[] => [...api.library.map(({ line }) => line), ...api.otherLines];

  it('is as api.txt lists it', async () => {
    const lines = [...new Set(linesOfApi())].toSorted();
    await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('api.txt');
  });

  it.each([
    'default setting opTimeoutMs: ',
    'default why --time-budget: ',
    'exit code unknown: ',
    'json finding.tries: ',
    'variable FAULTLINE_BASE_IMAGE',
    'variable for programs FAULTLINE_DB_PORT',
  ])('has a line for %j', (start) => {
    expect(linesOfApi().some((line) => line.startsWith(start))).toBe(true);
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

  function linesOf(code: string): readonly string[] {
    const scratch = mkdtempSync(join(tmpdir(), 'faultline-api-'));
    const file = join(scratch, 'module.ts');
    writeFileSync(file, code);
    const types = new TypeLines(ts.createProgram([file], { strict: true, noLib: true, types: [] }));
    rmSync(scratch, { recursive: true });
    types.addExports(types.exportsOf(file));
    return types.items.map(({ line }) => line);
  }

  it.each([
    ['size: number', '', ['- Options.inner.size: number']],
    ['size: number', 'size: string', ['- Options.inner.size: number', '+ Options.inner.size: string']],
    ['size: number', 'size: number; more?: 1', ['+ Options.inner.more?: 1']],
    ['size:', '\n/** @internal */ size:', ['- Options.inner.size: number']],
    ['inner?', 'inner', ['- Options.inner?: object', '+ Options.inner: object']],
    [" | 'b'", '', ['- Options.kind: "b"']],
    ["'b'", "'b' | 'c'", ['+ Options.kind: "c"']],
    ['string)', 'string, mode: 1)', ['+ Options.open(2): 1']],
    ['): number', '): string', ['- Options.open(): number', '+ Options.open(): string']],
    ['Inner', 'Renamed', []],
    ['name: string', 'label: string', []],
  ])('from %j to %j: %j', (from, to, expected) => {
    const [old, changed] = [linesOf(before), linesOf(before.replaceAll(from, to))];
    expect([
      ...old.filter((line) => !changed.includes(line)).map((line) => `- ${line}`),
      ...changed.filter((line) => !old.includes(line)).map((line) => `+ ${line}`),
    ]).toEqual(expected);
  });
});
