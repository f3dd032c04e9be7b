// Reads events that are not Jepsen's, such as Porcupine's: a call and a return, which an ID or their client pairs. Each pair
// becomes the record of a whole call.

import { FormatError, type Place } from '../../history/history-file-error.ts';
import { type Json, sameValue } from '../../json.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { type Fields, processIn } from '../rules/imported-operation.ts';
import { columnsOf, plainName } from '../table/table-columns.ts';
import { CallRecords } from './call-records.ts';
import { mapAdvice } from './map-records.ts';
import type { RecordForm } from './record-form.ts';

const phaseNames = /^(?:kind|type|event|phase|event_(?:type|kind)|ev)$/;
const callWords = /^:?(?:call|invoke|invocation|start|begin|request)$/i;
const returnWords = /^:?(?:return|ret|response|complete|completion|end|done)$/i;
const outcomeWords = /^:?(?:ok|fail|info|unknown|timeout|error)$/i;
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
  readonly #id: string | undefined;
  readonly #time: string | undefined;
  readonly #calls: Event[] = [];
  readonly #returns = new Map<Event, Event>();
  /** The calls without a return so far, by their client and ID. */
  readonly #open = new Map<string, Event>();

  /** `phase`: see {@link phaseNameOf}. */
  constructor(first: Fields, phase: string) {
    const names = [...first.keys()];
    this.#phase = phase;
    this.#id = names.find((name) => idNames.test(plainName(name)));
    this.#time = columnsOf(names).time?.name;
  }

  add(fields: Fields, place: Place): void {
    const event = { fields, place, position: this.#calls.length + this.#returns.size };
    const phase = fields.get(this.#phase);
    const identity = JSON.stringify([processIn(fields), this.#id && fields.get(this.#id)]);
    if (isCall(phase)) {
      this.#calls.push(event);
      this.#open.set(identity, event);
      return;
    }
    const isReturn = typeof phase === 'string' ? returnWords.test(phase) || outcomeWords.test(phase) : phase;
    if (isReturn !== true)
      throw new FormatError(
        `${this.#phase} is ${JSON.stringify(phase ?? null)}, which is neither a call nor a return; remove the record, ${mapAdvice}`,
        place,
      );
    const call = this.#open.get(identity);
    if (call === undefined)
      throw new FormatError('this return has no call before it with the same client and ID', place);
    this.#open.delete(identity);
    this.#returns.set(call, event);
  }

  end(history: ImportedHistory): void {
    history.hasOnlyOrder = this.#time === undefined;
    const records = new CallRecords();
    for (const call of this.#calls) records.add(this.#wholeCall(call, this.#returns.get(call)), call.place);
    records.end(history);
  }

  #wholeCall(call: Event, end: Event | undefined): Fields {
    const record = this.#ownFields(call, 'input');
    for (const [name, value] of end === undefined ? [] : this.#ownFields(end, 'output')) {
      // A return may repeat its call's fields, or leave them at their zero values.
      const isRepeated = record.has(name) && (sameValue(value, record.get(name)) || value === '');
      const isEcho = name === 'output' && sameValue(value, record.get('input'));
      if (!isRepeated && !isEcho) record.set(name, value);
    }
    const phase = end?.fields.get(this.#phase);
    if (typeof phase === 'string' && outcomeWords.test(phase)) record.set('outcome', phase.replace(/^:/, ''));
    const suffix = this.#time === undefined ? 'ns' : plainName(this.#time).replace(/^[a-z]+_?/, '');
    return record.set(`start_${suffix}`, this.#timeOf(call)).set(`end_${suffix}`, this.#timeOf(end));
  }

  /** The event's `value` is the call's input or output. */
  #ownFields({ fields }: Event, side: 'input' | 'output'): Map<string, Json> {
    const names = [...fields.keys()].filter((name) => ![this.#phase, this.#id, this.#time].includes(name));
    return new Map(names.map((name) => [/^value$/i.test(name) ? side : name, fields.get(name) ?? null]));
  }

  #timeOf(event: Event | undefined): Json {
    if (event === undefined) return null;
    return this.#time === undefined ? event.position : (event.fields.get(this.#time) ?? null);
  }
}
