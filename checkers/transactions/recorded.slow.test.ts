// Compares the verdicts on histories of simulated stores and published examples with the known verdicts.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { readFileForConversion } from '../formats/read-history-file.ts';
import { knownHistories } from '../known-histories.fixture.ts';
import type { Level } from './levels.ts';
import { tableOfHistory } from './table-of-history.ts';
import { checkTransactions } from './transactional.ts';

const { directory, present, skipNote } = knownHistories('transactions');
const title = `has the known verdicts${skipNote}`;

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

function expectedVerdicts(kind: string): Expected[] {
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

it.runIf(present).each(['append', 'register'])(`${title}: %s`, async (kind) => {
  const expected = expectedVerdicts(kind);
  expect(expected.length).toBeGreaterThan(50);
  for (const { file, levels } of expected) {
    const { history } = await readFileForConversion(fileURLToPath(new URL(file, directory)));
    const { verdicts } = checkTransactions(tableOfHistory(history));
    const found = Object.fromEntries(
      Object.keys(levels).map((level) => [level, verdicts.get(level as Level)]),
    );
    expect(found, file).toEqual(levels);
  }
});
