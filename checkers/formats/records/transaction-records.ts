// Reads transactions in the form of Elle's examples: without a function, and often without invocations.

import type { Place } from '../../history/history-file-error.ts';
import type { Json } from '../../json.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { type Fields, processIn } from '../rules/imported-operation.ts';
import type { RecordForm } from './record-form.ts';

export class TransactionRecords implements RecordForm {
  readonly #hasInvocations: boolean;

  constructor(hasInvocations: boolean) {
    this.#hasInvocations = hasInvocations;
  }

  add(fields: Fields, place: Place, history: ImportedHistory): void {
    if (/nemesis/i.test(JSON.stringify(fields.get('process') ?? null))) {
      history.addEvent(fields, place);
      return;
    }
    const members = new Map<string, Json>();
    for (const name of fields.keys()) members.set(name, fields.get(name) as Json);
    if ((members.get('f') ?? null) === null) members.set('f', 'txn');
    if (!this.#hasInvocations) {
      history.hasSessionsOnly = true;
      // Without processes, nothing is known about sessions.
      if ((processIn(members) ?? null) === null) members.set('process', history.builder.length);
      // An index counts transactions here, not events.
      members.delete('index');
      history.addEvent(new Map(members).set('type', 'invoke'), place);
    }
    history.addEvent(members, place);
  }
}
