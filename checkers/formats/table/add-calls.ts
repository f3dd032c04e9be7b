// Adds the calls of a table to a history, in the order of their times.

import { ABSENT, INFO, INVOKE, NEMESIS, typeCode } from '../../history/columns.ts';
import { UNSEEN } from '../../history/columns-builder.ts';
import { FormatError } from '../../history/history-file-error.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import type { CallColumns } from './call-columns.ts';
import { sortEvents } from './sort-events.ts';
import { queryFunctions } from './table-calls.ts';

/** Larger client numbers are treated as names. */
const maxClientNumber = 999_999_999;

/** The state of a client's processes. */
interface Client {
  /** The processes that can make the next call. */
  readonly idle: number[];
  /** The process of the first call, which later calls prefer, so that its session stays whole. */
  main?: number;
  /** The last call if it never completed, otherwise -1. */
  unanswered: number;
}

/** A call that overlaps another call of the same client gets another process. */
export function addCalls(calls: CallColumns, history: ImportedHistory): void {
  const { dictionary } = history.builder;
  const { client: clientOf, f, key, node, value, error, type, end, line } = calls;
  history.areClientsUnknown = clientOf.includes(ABSENT);
  const nemesis = dictionary.intern('nemesis');
  const queries = new Set([...queryFunctions].map((name) => dictionary.intern(name)));
  let next = clientOf.reduce((highest, client) => Math.max(highest, processOf(client) + 1), 0);
  const processes = new Int32Array(clientOf.length);
  const lines = new Int32Array(2 * clientOf.length);
  history.lines = lines;
  const clients = new Map<number, Client>();
  /** The calls whose error has not been added yet. */
  const withError = new Set(error.keys());
  const add = (call: number, code: number, time: number): void => {
    const output = calls.output.size === 0 ? undefined : calls.output.get(call);
    const hasValue = code !== INVOKE || output !== undefined || !queries.has(f[call]!);
    const own = code === typeCode.ok ? (output ?? value[call]!) : value[call]!;
    const ownError = code === INVOKE || error.size === 0 ? ABSENT : (error.get(call) ?? ABSENT);
    const isAdded = history.addNumbers(
      -1,
      code,
      processes[call]!,
      time,
      f[call]!,
      key[call]!,
      node[call]!,
      hasValue ? own : ABSENT,
      ownError,
      UNSEEN,
    );
    if (!isAdded) {
      const place = { line: line[call]!, column: 1 };
      throw new FormatError('the operation conflicts with an earlier one from the same client', place);
    }
    if (ownError !== ABSENT) withError.delete(call);
    lines[history.builder.length - 1] = line[call]!;
    const ext = calls.ext.size === 0 ? undefined : calls.ext.get(call);
    if (ext !== undefined) history.builder.setLastExt(ext);
  };
  const hasOrderedCalls = !areTiesUnordered(calls, history);
  const events = sortEvents(calls, { hasOrderedCalls });
  history.builder.reserve(events.length);
  for (let at = 0; at < events.length; at++) {
    const event = events[at]!;
    const call = event >>> 1;
    const name = clientOf[call]!;
    let client = clients.get(name);
    if (client === undefined) {
      const process = processOf(name);
      client = { idle: process === NEMESIS ? [] : [process], unanswered: -1 };
      clients.set(name, client);
    }
    if (event % 2 === 1) {
      add(call, type[call]!, end[call]!);
      if (type[call] === INFO) continue;
      if (processes[call] === client.main) client.idle.push(processes[call]!);
      else client.idle.unshift(processes[call]!);
      continue;
    }
    const time = calls.start[call]!;
    if (client.unanswered !== -1) add(client.unanswered, INFO, time);
    processes[call] = name === nemesis ? NEMESIS : (client.idle.pop() ?? next++);
    client.main ??= processes[call];
    client.unanswered = Number.isNaN(end[call]!) && name !== ABSENT ? call : -1;
    add(call, INVOKE, time);
  }
  for (const call of withError) add(call, INFO, history.builder.lastTime);
}

/** If a client has several calls on one key that start and end at one time, only the rows order them. */
function areTiesUnordered({ client, key, start, end, line }: CallColumns, history: ImportedHistory): boolean {
  const firstCalls = new Map<string, number>();
  for (let call = 0; call < start.length; call++) {
    if (start[call] !== end[call] || client[call] === ABSENT) continue;
    const first = firstCalls.getOrInsert(`${client[call]} ${key[call]} ${start[call]}`, call);
    if (first === call) continue;
    const example = `lines ${line[first]} and ${line[call]} are one client's calls with the same times`;
    if (!history.reading.assumes('rowsAreUnordered', example)) return false;
    history.notes.push(
      "a client's calls at one instant count as concurrent, and may get other process numbers",
    );
    return true;
  }
  return false;
}

/** The process that corresponds to the client's number; NEMESIS, which no client uses, for named clients. */
function processOf(client: number): number {
  const process = -2 - client;
  return process >= 0 && process <= maxClientNumber ? process : NEMESIS;
}

/** Makes all times relative to the first call. Throws a FormatError. */
export function makeTimesRelative({ start, end, line }: CallColumns): void {
  const first = start.reduce((min, time) => Math.min(min, time), Infinity);
  const columns = [start, end];
  for (let call = 0; call < start.length; call++) {
    for (const times of columns) {
      const time = times[call]! - first;
      if (Number.isSafeInteger(time) || Number.isNaN(time)) times[call] = time;
      else {
        const message = 'is more than 104 days after the first call; check the time unit';
        throw new FormatError(message, { line: line[call]! });
      }
    }
  }
}

export function indeterminateCallsNote(count: number, line: number): string {
  const subject = count === 1 ? 'a failed call is' : `${count} failed calls are`;
  return `${subject} treated as indeterminate (line ${line}); put fail in a type column if it definitely had no effect`;
}
