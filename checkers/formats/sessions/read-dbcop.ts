// Reads dbcop's JSON: sessions of transactions of events, optionally wrapped in an object with parameters. The event format
// differs between dbcop versions.

import { requireHeapSpaceForJson } from '../../budget/heap-limit.ts';
import { FormatError } from '../../history/history-file-error.ts';
import { type Json, maxNesting } from '../../json.ts';
import { bare, findJsonError } from '../../json-errors.ts';
import { placeIn } from '../readers/text-of-bytes.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { addSessions, type SessionOperation, type SessionTransaction } from './session-transactions.ts';

type Members = { readonly [name: string]: Json | undefined };

/** Throws a FormatError, or a HistoryFileError. */
export function readDbcop(text: string, history: ImportedHistory): void {
  const problem = findJsonError(text, maxNesting);
  if (problem !== undefined)
    throw new FormatError(`not a dbcop history: ${problem.what}`, placeIn(text, problem.at));
  requireHeapSpaceForJson(text);
  const file = JSON.parse(text) as Json;
  const data = Array.isArray(file) ? file : membersOf(file).data;
  const sessions = listOf(data, 'sessions').map((session, at): [number, SessionTransaction[]] => [
    at,
    listOf(session, 'transactions').flatMap((each) => transactionsOf(membersOf(each))),
  ]);
  addSessions(new Map(sessions), history);
}

/** Older versions mark each event that failed. Such writes are aborted, whatever happens to the others. */
function transactionsOf({ events, committed, success }: Members): SessionTransaction[] {
  const isCommitted = committed ?? success;
  if (typeof isCommitted !== 'boolean')
    throw new FormatError('found a transaction without committed; expected true or false');
  const all = listOf(events, 'events');
  const isFailed = (event: Json): boolean => membersOf(event).success === false;
  const failed = isCommitted ? all.filter(isFailed) : [];
  const done = isCommitted ? all.filter((event) => !isFailed(event)) : all;
  return [
    { isCommitted, operations: done.map(operationOf) },
    ...(failed.length === 0 ? [] : [{ isCommitted: false, operations: failed.map(operationOf) }]),
  ];
}

function operationOf(event: Json): SessionOperation {
  const operation = partsOf(event);
  if (operation !== undefined) {
    const [isWrite, key, value] = operation;
    if (key !== undefined && value !== undefined && !(isWrite && value === null))
      return { isWrite, key, value, line: 1 };
  }
  throw new FormatError(
    `found the event ${bare(JSON.stringify(event))}; expected {"Read":{"variable":0,"version":1}}, or Write`,
  );
}

function partsOf(
  event: Json,
): readonly [isWrite: boolean, key: Json | undefined, value: Json | undefined] | undefined {
  if (Array.isArray(event)) {
    const [name, key, value] = event as readonly Json[];
    return name === 'r' || name === 'w' ? [name === 'w', key, value] : undefined;
  }
  const { Read, Write, write, variable, value } = membersOf(event);
  if (typeof write === 'boolean') return [write, variable, value];
  const fields = membersOf(Write ?? Read ?? null);
  return [Write !== undefined, fields.variable, fields.version];
}

function membersOf(value: Json): Members {
  return value !== null && typeof value === 'object' && !Array.isArray(value) ? (value as Members) : {};
}

function listOf(value: Json | undefined, what: string): readonly Json[] {
  if (Array.isArray(value)) return value as readonly Json[];
  const found = value === undefined ? 'nothing' : bare(JSON.stringify(value));
  throw new FormatError(`found ${found}; expected a list of ${what}, as dbcop writes it`);
}
