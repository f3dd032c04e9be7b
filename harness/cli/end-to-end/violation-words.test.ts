// Tests the messages of `check` for small histories from other programs.

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Json } from '../../../checkers/json.ts';
import { type CheckFileOptions } from '../../check/check-file-options.ts';
import { checkRecording } from '../../check/check-recording.ts';

let directory = '';
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'faultline-words-'));
});
afterAll(() => rm(directory, { recursive: true }));

type Call = readonly [process: number, f: string, value: Json, returned: Json, key?: string];

/** Sequential operations; null means no value. */
async function sentenceOf(model: string, calls: readonly Call[], wishes: Partial<CheckFileOptions> = {}) {
  const lines = calls.flatMap(([process, f, value, returned, key]) => {
    const shared = { process, f, ...(key === undefined ? {} : { key }) };
    return [
      { ...shared, type: 'invoke', ...(value === null ? {} : { value }) },
      { ...shared, type: 'ok', ...(returned === null ? {} : { value: returned }) },
    ];
  });
  return checked(
    'history.jsonl',
    lines.map((line, index) => JSON.stringify({ ...line, time: index * 1e6 })),
    { model, ...wishes },
  );
}

async function checked(
  name: string,
  lines: readonly string[],
  wishes: Partial<CheckFileOptions>,
): Promise<string> {
  const path = join(directory, name);
  await writeFile(path, `${lines.join('\n')}\n`);
  const run = await checkRecording(
    path,
    { read: {}, timeMs: 60_000, memoryBytes: 1e9, ...wishes },
    { note() {} },
  );
  return run.verdict.sentence;
}

describe('a value from before the recording', () => {
  it.each<[string, readonly Call[], string]>([
    [
      'register',
      [
        [0, 'read', null, 0],
        [1, 'write', 4, 4],
        [0, 'read', null, 4],
      ],
      'if the register held 0 before, use --initial 0 or --initial unknown',
    ],
    [
      'cas-register',
      [
        [0, 'cas', ['a', 'b'], ['a', 'b']],
        [0, 'read', null, 'b'],
      ],
      `if the register held "a" before, use --initial '"a"' or --initial unknown`,
    ],
    [
      'register',
      [
        [0, 'read', null, 1.5, 'x'],
        [0, 'write', 2, 2, 'y'],
      ],
      'if key x held 1.5 before, use --initial 1.5 or --initial unknown',
    ],
    [
      'strict-cas-register',
      [
        [0, 'read', null, 0],
        [0, 'write', 4, 4],
      ],
      'if the register held 0 before, use --initial 0 or --initial unknown (',
    ],
    [
      'counter',
      [
        [0, 'read', null, 7],
        [0, 'add', 1, 1],
        [0, 'read', null, 8],
      ],
      'if the counter held 7 before, use --initial 7',
    ],
    [
      'set',
      [
        [0, 'read', null, [1]],
        [0, 'add', 2, 2],
        [0, 'read', null, [1, 2]],
      ],
      `if the set held [1] before, use --initial '[1]'`,
    ],
  ])('is explained with the matching option for a %s', async (model, calls, expected) => {
    expect(await sentenceOf(model, calls)).toMatch(/^UNKNOWN: did the store start empty\?.* with --initial /);
    expect(await sentenceOf(model, calls, { assume: { initialValue: false } })).toContain(expected);
  });
});

describe('a read of nil', () => {
  const calls: readonly Call[] = [
    [0, 'write', 5, 5],
    [1, 'read', null, null],
    [1, 'read', null, 5],
  ];

  it('means an absent key, with a note that Knossos differs', async () => {
    expect(await sentenceOf('register', calls)).toMatch(
      /^INVALID: .* Knossos treats a read of nil as a read of an unknown value, and --nil-reads unknown does the same/u,
    );
  });

  it('means an unknown value with --nil-reads unknown', async () => {
    expect(await sentenceOf('register', calls, { nilReads: 'unknown' })).toMatch(/^VALID/u);
    expect(await sentenceOf('register', calls, { nilReads: 'absent' })).toMatch(/^INVALID/u);
  });
});

describe('a value of another type than the one written', () => {
  it.each<[string, readonly Call[], string]>([
    [
      'register',
      [
        [0, 'write', 3, 3],
        [1, 'read', null, '3'],
      ],
      'read "3", but the number 3 was written, not the text "3"',
    ],
    [
      'register',
      [
        [0, 'write', 'true', 'true'],
        [1, 'read', null, true],
      ],
      'but the text "true" was written, not the boolean true',
    ],
    [
      'queue',
      [
        [0, 'enqueue', '1', '1'],
        [1, 'dequeue', null, 1],
      ],
      'but the text "1" was enqueued, not the number 1',
    ],
    [
      'set',
      [
        [0, 'add', 1, 1],
        [1, 'read', null, ['1']],
      ],
      'but the number 1 was added, not the text "1"',
    ],
    [
      'list',
      [
        [0, 'append', 1, 1],
        [1, 'read', null, ['1']],
      ],
      'but the number 1 was appended, not the text "1"',
    ],
  ])('is reported for a %s', async (model, calls, expected) => {
    expect(await sentenceOf(model, calls)).toContain(expected);
  });
});

describe('a set', () => {
  it('is printed as in EDN, and its adds without the repeated value', async () => {
    const lines = [
      '{:process 0, :type :invoke, :f :add, :value 1}',
      '{:process 0, :type :ok, :f :add, :value 1}',
      '{:process 0, :type :invoke, :f :add, :value 2}',
      '{:process 0, :type :ok, :f :add, :value 2}',
      '{:process 0, :type :invoke, :f :read, :value nil}',
      '{:process 0, :type :ok, :f :read, :value #{1}}',
    ];
    const sentence = await checked('set.edn', lines, { model: 'set' });
    expect(sentence).toContain('process 0 read {1} and missed the add of 2');
    expect(sentence).not.toContain('got');
  });
});
