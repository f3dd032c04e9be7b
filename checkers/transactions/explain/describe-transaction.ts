// What a transaction did, in one clause.

import { operationRef } from '../../operation-reference.ts';
import { FAILED, NIL, OK, type TransactionTable } from '../transaction-table.ts';
import { keyName, keyText, listText } from './value-text.ts';

/** `T1 is operation 12 of process 3: read x as [1 2], appended 3 to y`. */
export function describeTransaction(table: TransactionTable, t: number, name: string): string {
  const { firstOp, isWrite, opKey, opValue, codes, status, process, invoked } = table;
  const isList = table.dataType === 'lists';
  const steps: string[] = [];
  for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
    const key = keyName(table.keyName(opKey[op]!));
    if (isWrite[op] === 1) {
      const value = keyText(codes.valueOf(opValue[op]!));
      steps.push(isList ? `appended ${value} to ${key}` : `wrote ${value} to ${key}`);
    } else if (isList)
      steps.push(`read ${key} as ${listText(table.listRead(op).map((code) => codes.valueOf(code)))}`);
    else
      steps.push(
        `read ${key} as ${opValue[op] === NIL ? 'never written' : keyText(codes.valueOf(opValue[op]!))}`,
      );
  }
  const outcome =
    status[t] === OK ? '' : status[t] === FAILED ? ', which was aborted' : ', whose outcome is unknown';
  return `${name} is ${operationRef(invoked[t]!)} of process ${process[t]}${outcome}: ${steps.join(', ')}`;
}
