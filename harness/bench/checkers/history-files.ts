// Writes the files that a measured process reads: a history in one of the formats, and the code that a user would supply.

import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { ednText } from '../../../checkers/formats/edn/write-edn.ts';
import { writeHistory } from '../../../checkers/formats/write-history.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';

export const ownModelFile = './model.mjs';
export const mapFile = './map.mjs';

const ownModel = `
import { illegal, legal } from '${pathToFileURL(createRequire(import.meta.url).resolve('faultline/checker')).href}';

export default {
  keyed: true,
  init: () => null,
  step(state, { f, value }, result) {
    if (f === 'write') return legal(value);
    const wrong = () => illegal(() => \`the value was \${state}\`);
    if (f === 'read' || result?.mismatch)
      return result === undefined || (result.value ?? null) === state ? legal(state) : wrong();
    if (state === value[0]) return legal(value[1]);
    return result === undefined ? legal(state) : wrong();
  },
  isObserver: ({ f }) => f === 'read',
};
`;

const lineMap = `
export default ({ line }) => {
  const [process, f, key, value, type, start_ns, end_ns] = line.split(' ');
  return { process, f, key, value, type, start_ns, end_ns };
};
`;

/** The files by name. Those with one record per operation can hold only reads and writes, and `sessions.txt` only transactions. */
const writers = {
  'history.jsonl': (history) => writeHistory(history, 'jsonl'),
  'history.jsonl.gz': (history) => writeHistory(history, 'jsonl'),
  'history.edn': (history) => writeHistory(history, 'edn'),
  'history.json': (history) => writeHistory(history, 'json'),
  'history.txt': (history) => Iterator.from(history).map(jepsenLine),
  'jepsen.log': (history) => Iterator.from(history).map(jepsenLogLine),
  'records.jsonl': (history) => recordsOf(history).map((record) => `${JSON.stringify(record)}\n`),
  'history.csv': (history) => ['process,f,key,value,type,start_ns,end_ns\n', ...rowsOf(history, ',')],
  'lines.log': (history) => rowsOf(history, ' '),
  'sessions.txt': sessionLines,
} as const satisfies Record<string, (history: History) => Iterable<string>>;

export type HistoryFile = keyof typeof writers;

export function writeHistoryFile(directory: string, name: HistoryFile, history: History): void {
  const text = [...writers[name](history)].join('');
  writeFileSync(join(directory, name), name.endsWith('.gz') ? gzipSync(text, { level: 1 }) : text);
}

export function writeUserFiles(directory: string): void {
  writeFileSync(join(directory, ownModelFile), ownModel);
  writeFileSync(join(directory, mapFile), lineMap);
}

function jepsenLine({ process, type, f, key = '', value = null }: Op): string {
  return `${process}\t:${type}\t:${f}\t${ednText([key, value])}\n`;
}

function jepsenLogLine(op: Op): string {
  const clock = new Date(1.7e12 + op.time / 1e6).toISOString().replace('T', ' ').replace('.', ',');
  return `${clock.slice(0, -1)}{GMT}\tINFO\t[jepsen worker ${op.process}] jepsen.util: ${jepsenLine(op)}`;
}

function* recordsOf(history: History): Generator<Record<string, Json | undefined>> {
  for (const { index, process, f, key, time, type } of history) {
    if (type !== 'invoke') continue;
    const end = history.op(history.partner(index));
    const endNs = end.type === 'info' ? undefined : end.time;
    yield { process, f, key, value: end.value, type: end.type, start_ns: time, end_ns: endNs };
  }
}

function rowsOf(history: History, separator: string): Iterable<string> {
  const cellOf = (value: Json | undefined): string =>
    typeof value === 'string' ? value : (JSON.stringify(value) ?? '');
  return recordsOf(history).map((record) => `${Object.values(record).map(cellOf).join(separator)}\n`);
}

function* sessionLines(history: History): Generator<string> {
  for (const { index, process, type, value } of history) {
    if (type !== 'ok') continue;
    for (const [f, key, result] of value as [string, number, number | null][])
      yield `${f}(${key},${result ?? 0},${process},${index})\n`;
  }
}
