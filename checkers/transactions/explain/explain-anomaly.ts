// Describes the anomalies that need no cycle.

import type { DirectAnomaly, DirectAnomalyName } from '../anomalies.ts';
import type { TransactionTable } from '../transaction-table.ts';
import { transactionOf } from './transaction-of.ts';
import { keyName, keyText, listText } from './value-text.ts';

export const directAnomalyTitles: Readonly<Record<DirectAnomalyName, string>> = {
  G1a: 'aborted read (G1a)',
  G1b: 'intermediate read (G1b)',
  internal: 'contradiction within a transaction (internal)',
  'future read': 'future read',
  'garbage read': 'read of a value that was never written (garbage read)',
  'duplicate elements': 'duplicate elements',
  'incompatible order': 'incompatible order',
  'dirty update': 'dirty update',
};

interface AnomalyClauses {
  /** What was seen, as a clause. */
  readonly seen: string;
  /** Why it is impossible, as a clause. */
  readonly but: string;
}

/** `nameOf` returns the name of an operation's transaction. */
export function explainAnomaly(
  table: TransactionTable,
  { name, key: row, value: code, read, write, other }: DirectAnomaly,
  nameOf: (op: number) => string,
): AnomalyClauses {
  const { codes, opValue } = table;
  const isList = table.dataType === 'lists';
  const key = keyName(table.keyName(row));
  const value = keyText(codes.valueOf(code));
  const reader = read === undefined ? 'a transaction' : nameOf(read);
  const writer = write === undefined ? 'a transaction' : nameOf(write);
  const seen = isList ? `${reader} read ${key} with ${value}` : `${reader} read ${key} as ${value}`;
  const wrote = isList ? 'appended' : 'wrote';
  switch (name) {
    case 'G1a':
      return { seen, but: `${writer}, which ${wrote} it, was aborted` };
    case 'G1b':
      return {
        seen,
        but: `${writer} ${wrote} more to ${key} after ${value}, and its writes must become visible together`,
      };
    case 'internal':
      return {
        seen: isList ? `${reader} read ${key} as ${readText(read)}` : seen,
        but:
          isList && read !== undefined
            ? ownListText(read)
            : `${reader} itself had ${other === undefined ? 'another value' : before(other)} just before`,
      };
    case 'future read':
      return { seen, but: `${reader} ${wrote} ${value} only later` };
    case 'garbage read':
      return {
        seen,
        but: `no transaction ${wrote} ${value} to ${key}${isList ? ', and lists start out empty' : ` (if it is the initial value: --initial ${JSON.stringify(codes.valueOf(code))})`}`,
      };
    case 'duplicate elements':
      return { seen: `${reader} read ${key} with ${value} twice`, but: `${writer} appended it once` };
    case 'incompatible order':
      return {
        seen: `${reader} read ${key} as ${readText(read)}`,
        but: `${other === undefined ? 'another transaction' : nameOf(other)} read it as ${readText(other)}, and neither list is a prefix of the other`,
      };
    case 'dirty update':
      return {
        seen: `${writer} appended ${value} to ${key} after ${other === undefined ? 'an element' : keyText(codes.valueOf(opValue[other]!))}`,
        but: `${other === undefined ? 'the transaction before' : nameOf(other)}, which appended that, was aborted`,
      };
  }

  function readText(op: number | undefined): string {
    return listText(op === undefined ? [] : table.listRead(op).map((each) => codes.valueOf(each)));
  }

  /** Describes what the list must contain, given the transaction's earlier operations on it. */
  function ownListText(op: number): string {
    const { firstOp, isWrite, opKey } = table;
    let list: number[] | undefined;
    const appended: number[] = [];
    for (let earlier = firstOp[transactionOf(table, op)]!; earlier < op; earlier++) {
      if (opKey[earlier] !== row) continue;
      if (isWrite[earlier] === 1) appended.push(opValue[earlier]!);
      else {
        list = [...table.listRead(earlier)];
        appended.length = 0;
      }
    }
    const text = listText([...(list ?? []), ...appended].map((each) => codes.valueOf(each)));
    if (list === undefined)
      return `${reader} itself had just appended ${text}, so the list must end with that`;
    const cause = appended.length === 0 ? 'had read it' : 'had read and changed it';
    return `${reader} itself ${cause} just before, so it must be ${text}`;
  }

  function before(op: number): string {
    const written = keyText(codes.valueOf(opValue[op]!));
    if (table.isWrite[op] === 1) return `${isList ? 'appended' : 'written'} ${written}`;
    return `read ${isList ? readText(op) : written}`;
  }
}
