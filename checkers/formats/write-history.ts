// Writes a history in the output formats, one op at a time.

import type { History } from '../history/history.ts';
import { formatOp } from '../history/json-lines/operation-json.ts';
import { isKeyed } from '../history/keys.ts';
import type { Json } from '../json.ts';
import type { WrittenFormat } from './registry.ts';
import { marks } from './rules/imported-operation.ts';
import { ednOpLine, jsonOp } from './write-operation.ts';

/**
 * The text of the file, in parts of one op each. `source`: see `sourceMarkOf`. Throws a TypeError if `ext` has a field with a reserved name.
 */
export function* writeHistory(history: History, format: WrittenFormat, source?: Json): Generator<string> {
  const keyed = format !== 'jsonl' && isKeyed(history);
  for (const each of history) {
    const isMarked = each.index === 0 && source !== undefined;
    const op = isMarked ? { ...each, ext: { ...each.ext, [marks.source]: source } } : each;
    if (format === 'json') yield `${op.index === 0 ? '[' : ',\n'}${jsonOp(op, keyed)}`;
    else yield `${format === 'edn' ? ednOpLine(op, keyed) : formatOp(op)}\n`;
  }
  if (format === 'json') yield ']\n';
}
