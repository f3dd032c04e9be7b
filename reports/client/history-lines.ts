// Exports the page's history as JSON lines that `faultline check` can read.

import { httpStatusField } from '../../checkers/history/operation.ts';
import type { Operations } from '../timeline/operations.ts';

interface Event {
  readonly index: number;
  readonly [field: string]: unknown;
}

/** One line per event, in recorded order. */
export function historyLines(operations: Operations): string[] {
  const { columns, data, begin, end, length } = operations;
  const events: Event[] = data.others.map(({ ext, ...op }) => ({ ...op, ...ext }));
  let index = 0;
  for (let op = 0; op < length; op++) {
    index += columns.step[op] as number;
    const [f, key, node] = [operations.f(op), operations.key(op), operations.node(op)];
    const common = { process: columns.process[op], f, key, node };
    events.push({ index, type: 'invoke', time: begin[op]! * 1000, ...common, ...operations.call(op) });
    if (columns.span[op] === 0) continue;
    const completion = {
      type: operations.outcome(op),
      time: end[op]! * 1000,
      ...common,
      ...operations.answer(op),
      [httpStatusField]: operations.httpStatus(op),
    };
    events.push({ index: index + columns.span[op]!, ...completion });
  }
  events.sort((a, b) => a.index - b.index);
  return events.map((event, at) => `${JSON.stringify({ ...event, index: at })}\n`);
}
