// Reports count the operations of clients from 1, in the order of their invocations. Checkers and results.json name an operation
// by the index of its invocation in the history, which counts completions and faults too.

import type { History } from '../../checkers/history/history.ts';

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

/** `operation 26` or `operations 26, 28`. */
export const operationReference = /\b(operation \d+|operations \d+(?:(?:, | and )\d+)*)\b(?! more)/gi;

/** Replaces the ids in a checker's text with operation numbers. */
export function withOperationNumbers(text: string, history: History): string {
  return text.replace(operationReference, (ids) =>
    ids.replace(/\d+/g, (id) => String(operationNumber(history, Number(id)))),
  );
}
