// Reads events that are not Jepsen's, such as Porcupine's: a call and a return, which an ID or their client pairs. Each pair
// becomes the record of a whole call.

import { FormatError, type Place } from '../../history/history-file-error.ts';
import { type Json, sameValue } from '../../json.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { type Fields, processIn } from '../rules/imported-operation.ts';
import { columnsOf, plainName, splitUnit } from '../table/table-columns.ts';
import { CallRecords } from './call-records.ts';
import { mapAdvice } from './map-records.ts';
import type { RecordForm } from './record-form.ts';
import { isUnset } from './structs/record-fields.ts';

const phaseNames = /^(?:kind|type|event|phase|event_(?:type|kind)|ev)$/;
const callWords = /^:?(?:call|invoke|invocation|start|begin|request)$/i;
const returnWords = /^:?(?:return|ret|response|complete|completion|end|done)$/i;
const outcomeWords = /^:?(?:ok|fail|info|unknown|timeout|error)$/i;
const timeNames =
  /^(?:(?:t|ts|time|timestamp|at|clock|wall|elapsed|mono|unix|tick|nanos?|ns|us|ms)(?:_|$))+$/;
const idNames = /^(?:(?:op|operation|call|request|req)_)?id$/;

/** The field that says that this record is a call. In Porcupine's `Event`, `Kind` is false for a call and true for a return. */
export function phaseNameOf(fields: Fields): string | undefined {
  return [...fields.keys()].find((name) => phaseNames.test(plainName(name)) && isCall(fields.get(name)));
}

function isCall(phase: Json | undefined): boolean {
  return phase === false || (typeof phase === 'string' && callWords.test(phase));
}

interface Event {
  readonly fields: Fields;
  readonly place: Place;
  /** Its number among the events. */
  readonly position: number;
}

export class PairedEvents implements RecordForm {
  readonly #phase: string;
  readonly #time: string | undefined;
  readonly #events: Event[] = [];
  readonly #returns = new Map<Event, Event>();
  /** The calls without a return so far, by their ID and then their client. */
  readonly #open = new Map<string, Map<string, Event>>();

  /** `phase`: see {@link phaseNameOf}. */
  constructor(first: Fields, phase: string) {
    const names = [...first.keys()];
    this.#phase = phase;
    this.#time = columnsOf(names).time?.name ?? names.find((name) => timeNames.test(plainName(name)));
  }

  add(fields: Fields, place: Place): void {
    const event = { fields, place, position: this.#events.length };
    this.#events.push(event);
    const phase = fields.get(this.#phase);
    const id = JSON.stringify(fields.get([...fields.keys()].find(isIdName) ?? '') ?? 0);
    const client = JSON.stringify(processIn(fields) ?? 0);
    const open = this.#open.getOrInsertComputed(id, () => new Map());
    if (isCall(phase)) {
      open.set(client, event);
      return;
    }
    const isReturn = typeof phase === 'string' ? returnWords.test(phase) || outcomeWords.test(phase) : phase;
    if (isReturn !== true)
      throw new FormatError(
        `${this.#phase} is ${JSON.stringify(phase ?? null)}, which is neither a call nor a return; remove the record, ${mapAdvice}`,
        place,
      );
    // Porcupine needs no client in a return.
    const caller = client === '0' && open.size === 1 ? [...open.keys()].join() : client;
    const call = open.get(caller);
    if (call === undefined)
      throw new FormatError('this return has no call before it with the same client and ID', place);
    open.delete(caller);
    if (open.size === 0) this.#open.delete(id);
    this.#returns.set(call, event);
  }

  end(history: ImportedHistory): void {
    const time = this.#orderingTime(history);
    history.hasOnlyLineOrder = time === undefined;
    const records = new CallRecords();
    for (const call of this.#events.filter(({ fields }) => isCall(fields.get(this.#phase))))
      records.add(this.#wholeCall(call, time), call.place);
    records.end(history);
  }

  /** The field whose times order the events; undefined if their lines do. */
  #orderingTime({ reading }: ImportedHistory): string | undefined {
    const name = this.#time;
    if (name === undefined) return undefined;
    const times = this.#events.map(({ fields }) => roughTime(fields.get(name)));
    const backward = this.#events.find(
      ({ position }) => times[position]! < (times[position - 1] ?? -Infinity),
    );
    if (backward === undefined) return name;
    return reading.assumes('timeOrder', `the time goes backward on line ${backward.place.line}`)
      ? name
      : undefined;
  }

  #wholeCall(call: Event, time: string | undefined): Fields {
    const end = this.#returns.get(call);
    const record = this.#ownFields(call, 'input');
    for (const [name, value] of end === undefined ? [] : this.#ownFields(end, 'output')) {
      // A return may repeat its call's fields, or leave them at their zero values.
      const isUnused = record.has(name) && isUnset(value);
      const isEcho = name === 'output' && sameValue(value, record.get('input'));
      if (!isUnused && !isEcho) record.set(name, value);
    }
    const phase = end?.fields.get(this.#phase);
    if (typeof phase === 'string' && outcomeWords.test(phase)) record.set('outcome', phase.replace(/^:/, ''));
    const timeOf = ({ fields, position }: Event): Json =>
      time === undefined ? position : (fields.get(time) ?? null);
    const unit = time === undefined ? 'ns' : (splitUnit(plainName(time)).unit ?? 'time');
    return record
      .set(`start_${unit}`, timeOf(call))
      .set(`end_${unit}`, end === undefined ? null : timeOf(end));
  }

  /** The event's `value` is the call's input or output. */
  #ownFields({ fields }: Event, side: 'input' | 'output'): Map<string, Json> {
    const names = [...fields.keys()].filter(
      (name) => name !== this.#phase && name !== this.#time && !isIdName(name),
    );
    return new Map(names.map((name) => [/^value$/i.test(name) ? side : name, fields.get(name) ?? null]));
  }
}

function isIdName(name: string): boolean {
  return idNames.test(plainName(name));
}

/** A number or a date, exact enough to show whether logs were joined. */
function roughTime(time: Json | undefined): number {
  return typeof time === 'string' && Number.isNaN(Number(time)) ? Date.parse(time) : Number(time);
}
