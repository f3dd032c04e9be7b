// A history's events without their values, stored in columns, and their conversion to a history for reports.

import { ABSENT, types } from '../../history/columns.ts';
import { History } from '../../history/history.ts';
import { Dictionary } from '../../history/value-dictionary.ts';
import type { Json } from '../../json.ts';
import { NIL, type TransactionTable, withCapacity } from '../transaction-table.ts';

export class EventColumns {
  count = 0;
  type = new Uint8Array(1024);
  process = new Int32Array(1024);
  partner = new Int32Array(1024);
  time = new Float64Array(1024);
  /** The nemesis functions by event. All other events are transactions. */
  readonly nemesis = new Map<number, string>();

  /** `partner`: the invocation of a completion, or ABSENT. */
  add(type: number, process: number, partner: number, time: number): void {
    const event = this.count++;
    if (event === this.type.length) this.reserve(event + 1);
    this.type[event] = type;
    this.process[event] = process;
    this.time[event] = time;
    this.partner[event] = partner;
    if (partner !== ABSENT) this.partner[partner] = event;
  }

  /** Makes room for this many events. */
  reserve(events: number): void {
    this.type = withCapacity(this.type, events);
    this.process = withCapacity(this.process, events);
    this.partner = withCapacity(this.partner, events);
    this.time = withCapacity(this.time, events);
  }
}

/** Only the transactions in `rows` have values. */
export function historyOfEvents(
  events: EventColumns,
  table: TransactionTable,
  rows: ReadonlySet<number>,
): History {
  const { count, nemesis } = events;
  const dictionary = new Dictionary();
  const value = new Int32Array(count).fill(ABSENT);
  for (const t of rows) {
    const invocation = table.invoked[t]!;
    value[invocation] = dictionary.intern(valueOf(table, t, false));
    const completion = events.partner[invocation]!;
    if (completion === ABSENT) continue;
    value[completion] = dictionary.intern(valueOf(table, t, types[events.type[completion]!] === 'ok'));
  }
  const f = new Int32Array(count).fill(dictionary.intern('txn'));
  for (const [event, name] of nemesis) f[event] = dictionary.intern(name);
  const absent = new Int32Array(count).fill(ABSENT);
  return new History(
    dictionary,
    {
      type: events.type.subarray(0, count),
      process: events.process.subarray(0, count),
      time: events.time.subarray(0, count),
      partner: events.partner.subarray(0, count),
      f,
      key: absent,
      node: absent,
      value,
    },
    { error: new Map(), found: new Map(), ext: new Map() },
  );
}

/** The operations as Jepsen writes them. */
function valueOf(table: TransactionTable, t: number, isResult: boolean): Json {
  const isList = table.dataType === 'lists';
  const operations: Json[] = [];
  for (let op = table.firstOp[t]!; op < table.firstOp[t + 1]!; op++) {
    const key = table.keyName(table.opKey[op]!);
    const value = table.opValue[op]!;
    if (table.isWrite[op] === 1) operations.push([isList ? 'append' : 'w', key, table.codes.valueOf(value)]);
    else if (!isResult) operations.push(['r', key, null]);
    else if (isList) operations.push(['r', key, table.listRead(op).map((code) => table.codes.valueOf(code))]);
    else operations.push(['r', key, value === NIL ? null : table.codes.valueOf(value)]);
  }
  return operations;
}
