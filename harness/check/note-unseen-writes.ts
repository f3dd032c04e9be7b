// A level that ignores real time allows a key's last read to lack acknowledged writes. The verdict stands, and lists them.

import type { CheckResult } from '../../checkers/checker.ts';
import { type ExcusedEvent, excused } from '../../checkers/excused-event.ts';
import { groupedDigits } from '../../checkers/grouped-digits.ts';
import type { Json } from '../../checkers/json.ts';
import { list } from '../../checkers/linearizability/explain/describe-operation.ts';
import { plural } from '../../checkers/plural.ts';
import { keyName, keyText } from '../../checkers/transactions/explain/value-text.ts';
import type { TransactionTable } from '../../checkers/transactions/transaction-table.ts';
import { unseenWrites } from '../../checkers/transactions/unseen-writes.ts';

const maxNamed = 8;
const maxInDetails = 10_000;

/** A checker's result, and what the verdict lists beside it. */
export interface NotedResult {
  readonly result: CheckResult;
  readonly excused?: readonly ExcusedEvent[];
}

interface Wording {
  /** How to make such a write a violation, as a clause. */
  readonly remedy: string;
  /** The table has a register for each element of a set or a list, whose name is the key and the element. */
  readonly hasElements?: boolean;
}

export function noteUnseenWrites(
  result: CheckResult,
  table: TransactionTable,
  { remedy, hasElements }: Wording,
): NotedResult {
  const unseen = unseenWrites(table);
  if (unseen.length === 0) return { result };
  const writes = unseen.slice(0, maxInDetails).map(({ write, writer, reader }) => {
    const name = table.keyName(table.opKey[write]!);
    const [key, value] =
      hasElements === true
        ? (name as readonly [Json, Json])
        : [name, table.codes.valueOf(table.opValue[write]!)];
    return { key, value, write: table.invoked[writer]!, read: table.invoked[reader]! };
  });
  const named = writes
    .slice(0, maxNamed)
    .map(({ key, value }) => keyText(value) + (key === null ? '' : ` to ${keyName(key)}`));
  const more =
    unseen.length > maxNamed ? [`${groupedDigits(unseen.length - maxNamed)} more (see --json)`] : [];
  const subject = `${plural(unseen.length, 'acknowledged write')} ${unseen.length === 1 ? 'is' : 'are'}`;
  const event = excused({
    excuse: 'tolerated',
    level: 'detail',
    signature: 'acknowledged writes are missing from the last read of their key',
    sentence: `${subject} missing from the last read of the key, and may be lost: ${list([...named, ...more])}`,
    reason: `this level allows stale reads; ${remedy}`,
  });
  return {
    result: { ...result, details: { ...Object(result.details), missingWrites: writes } },
    excused: [event],
  };
}
