// Short histories for tests, written as scripts with one op per line and one millisecond per line.

import { History, type NewOp } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import type { Json } from '../../json.ts';

/**
 * Lines like `0 invoke write 1`, `0 ok write 1`, `1 ok read absent`, `2 fail cas [0,1] found 3`,
 * `2 fail cas [0,1] unmatched` or `0 info write 1`. The process can be followed by a node (`@n1`) and by a key
 * (`k:`).
 */
export function scripted(script: string): History {
  const lines = script
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
  return History.of(lines.map((line, index) => ({ ...parseLine(line), time: index * 1e6 })));
}

function parseLine(line: string): Omit<NewOp, 'time'> {
  const match =
    /^(?<process>\w+)( @(?<node>\w+))? (?<type>invoke|ok|fail|info)( (?<key>\w+):)? (?<f>\w+)( (?<value>[^ ]+))?( found (?<found>[^ ]+)|(?<unmatched> unmatched))?$/.exec(
      line,
    );
  const { process, node, type, key, f, value, found, unmatched } = match?.groups ?? {};
  if (process === undefined || f === undefined) throw new Error(`not a line of a script: ${line}`);
  return {
    process: process === 'nemesis' ? process : Number(process),
    type: type as NewOp['type'],
    f,
    ...(node === undefined ? {} : { node }),
    ...(key === undefined ? {} : { key }),
    ...(value === undefined || value === 'absent' ? {} : { value: JSON.parse(value) as Json }),
    ...(found === undefined ? {} : { found: found === 'absent' ? {} : { value: JSON.parse(found) as Json } }),
    ...(type === 'fail'
      ? { error: { code: (found ?? unmatched) === undefined ? 'refused' : 'cas-mismatch' } }
      : {}),
  };
}

/** The history that results in these operations, with one op per millisecond. */
export function historyOf(operations: readonly Operation[], key?: string): History {
  const ends: { readonly at: number; readonly op: Omit<NewOp, 'time'> }[] = [];
  for (const { process, call, result, invokedAt, completedAt } of operations) {
    const invocation = { ...call, process, ...(key === undefined ? {} : { key }) };
    ends.push({ at: invokedAt, op: { ...invocation, type: 'invoke' } });
    if (result === undefined) continue;
    const { value: _, ...bare } = invocation;
    const { mismatch, untold, ...found } = result;
    const op: Omit<NewOp, 'time'> =
      mismatch === true
        ? { ...invocation, type: 'fail', ...(untold ? {} : { found }), error: { code: 'cas-mismatch' } }
        : { ...bare, ...found, type: 'ok' };
    ends.push({ at: completedAt, op });
  }
  return History.of(ends.sort((a, b) => a.at - b.at).map(({ op }, index) => ({ ...op, time: index * 1e6 })));
}
