// Reports count the operations of clients from 1, in the order of their invocations. Checkers and results.json name an operation
// by the index of its invocation in the history, which counts completions and faults too.

import type { History } from '../../../checkers/history/history.ts';
import { splitAtReferences } from '../../../checkers/operation-reference.ts';

const cache = new WeakMap<History, Int32Array>();

export function operationNumber(history: History, id: number): number {
  let numbers = cache.get(history);
  if (numbers === undefined) {
    numbers = numbersOf(history);
    cache.set(history, numbers);
  }
  return numbers[id] ?? id;
}

/** For each index, the number of invocations up to it. */
function numbersOf(history: History): Int32Array {
  const numbers = new Int32Array(history.length);
  let count = 0;
  for (let index = 0; index < history.length; index++) {
    if (history.type(index) === 'invoke' && !history.isNemesis(index)) count++;
    numbers[index] = count;
  }
  return numbers;
}

/** Replaces the ids in a checker's text with operation numbers. */
export function withOperationNumbers(text: string, history: History): string {
  return splitAtReferences(text)
    .map((piece) => (typeof piece === 'number' ? operationNumber(history, piece) : piece))
    .join('');
}
