// Compares the verdicts on histories of simulated stores and published examples with the known verdicts.

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { extract } from 'tar';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readFileForConversion } from '../formats/read-history-file.ts';
import { knownHistories } from '../known-histories.fixture.ts';
import type { Level } from './levels.ts';
import { tableOfHistory } from './table-of-history.ts';
import { checkTransactions } from './transactional.ts';

/** The fields of a line, without the quotes around those that contain commas. */
function fieldsOf(line: string): string[] {
  return [...line.matchAll(/(?:"([^"]*)"|([^,]*))(?:,|$)/gu)].map(
    ([, quoted, plain]) => quoted ?? plain ?? '',
  );
}

interface Expected {
  readonly file: string;
  readonly levels: Partial<Record<Level, 'holds' | 'broken'>>;
}

/**
 * The columns that count. Lists: what the store did. Registers: whether any order of their versions explains the history; what holds by
 * the order of the store holds by some order.
 */
const columns: Readonly<Record<string, RegExp>> = {
  append: /^truth_(?<level>.*-.*|serializable) (?:ok|violated)$/u,
  register: /^exact_(?<level>.*-.*|serializable) (?:ok|violated)$|^truth_(?<weak>read-.*) ok$/u,
};

function expectedVerdicts(directory: URL, kind: string): Expected[] {
  const [head = [], ...rows] = readFileSync(new URL('expected.csv', directory), 'utf8')
    .trim()
    .split('\n')
    .map(fieldsOf);
  return rows
    .map((row) => Object.fromEntries(head.map((name, i) => [name, row[i] ?? ''])))
    .filter((row) => row.kind === kind)
    .map((row) => ({
      file: row.file ?? '',
      levels: Object.fromEntries(
        Object.entries(row).flatMap(([name, value]) => {
          const { level, weak } = columns[kind]?.exec(`${name} ${value}`)?.groups ?? {};
          return level === undefined && weak === undefined
            ? []
            : [[level ?? weak, value === 'ok' ? 'holds' : 'broken']];
        }),
      ),
    }));
}

async function expectKnownVerdicts(directory: URL, kind: string): Promise<void> {
  const expected = expectedVerdicts(directory, kind);
  expect(expected.length).toBeGreaterThan(25);
  for (const { file, levels } of expected) {
    const { history } = await readFileForConversion(fileURLToPath(new URL(file, directory)));
    const { verdicts } = checkTransactions(tableOfHistory(history));
    const found = Object.fromEntries(
      Object.keys(levels).map((level) => [level, verdicts.get(level as Level)]),
    );
    expect(found, file).toEqual(levels);
  }
}

async function unpackGeneratedHistories(): Promise<URL> {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-histories-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  await extract({ file: join(import.meta.dirname, 'testdata/generated-histories.tar.gz'), cwd: directory });
  return pathToFileURL(`${directory}/`);
}

describe.each(['append', 'register'])('known verdicts', (kind) => {
  it(`generated ${kind} histories`, async () => {
    await expectKnownVerdicts(await unpackGeneratedHistories(), kind);
  });

  it(`third-party ${kind} histories`, async (context) => {
    await expectKnownVerdicts(knownHistories('transactions', context), kind);
  });
});
