import { type History, HistoryError } from '../../history/history.ts';
import { completionsWhere, isNil } from '../../history/operation-kinds.ts';
import { IgnoredCounts } from '../../ignored.ts';
import { type Json, sameValue } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import { readableJson } from '../../readable-json.ts';
import type { CallReader } from './known-calls.ts';

/**
 * A write of 7 may complete with the record that the store keeps, such as `{value: 7, version: 1}`, which
 * reads also return. Only the 7 is then compared. Other completions, such as "OK", are not values.
 */
export const storedValues: CallReader = (loaded) => {
  const { history, notes } = loaded;
  const writes = [
    ...completionsWhere(
      history,
      ({ f, outcome, result, isEcho }) => f === 'write' && outcome === 'ok' && result !== 'absent' && !isEcho,
    ),
  ];
  const [first] = writes;
  if (first === undefined) return loaded;
  const reads = [
    ...completionsWhere(
      history,
      ({ f, outcome, result }) => f === 'read' && outcome === 'ok' && !isNil(result),
    ),
  ];
  const [argument, stored] = [history.value(history.partner(first)), history.value(first) as Json];
  const member = Object.keys(Object(stored)).find((name) => sameValue(memberOf(stored, name), argument));
  const hasMember = (index: number): boolean => memberOf(history.value(index), member ?? '') !== undefined;
  const memberMatchesArgument = (index: number): boolean =>
    sameValue(memberOf(history.value(index), member ?? ''), history.value(history.partner(index)));
  if (
    member !== undefined &&
    reads.length > 0 &&
    reads.every(hasMember) &&
    writes.every(memberMatchesArgument)
  ) {
    const changed = history.changed((op) => {
      const inner = op.type === 'ok' && op.f !== 'cas' ? memberOf(op.value, member) : undefined;
      return inner === undefined ? op : { ...op, value: inner };
    });
    const note = `a write of ${textOf(argument)} returned ${textOf(stored)}, so only ${bare(member)} of each value that was read is compared`;
    const ignored = new IgnoredCounts(loaded.ignored);
    for (const index of [...writes, ...reads])
      for (const name of Object.keys(Object(history.value(index))))
        if (name !== member) ignored.add('member', name);
    return { ...loaded, ignored: ignored.list(), history: changed, notes: [...notes, note] };
  }
  rejectAmbiguousValues(history, writes, reads);
  return loaded;
};

/** Throws a HistoryError if a read returned a write's result that was never the argument of any call. */
function rejectAmbiguousValues(history: History, writes: readonly number[], reads: readonly number[]): void {
  const { value } = history.raw.columns;
  const returned = new Map(writes.map((index) => [value[index], index]));
  const ambiguous = reads.filter((index) => returned.has(value[index]));
  if (ambiguous.length === 0) return;
  const passedValues = new Set<number | undefined>();
  for (let index = 0; index < history.length; index++) {
    if (history.type(index) !== 'invoke') continue;
    const argument = history.value(index);
    passedValues.add(value[index]);
    if (history.f(index) === 'cas' && Array.isArray(argument))
      passedValues.add(history.raw.dictionary.intern(argument[1] as Json));
  }
  const read = ambiguous.find((index) => !passedValues.has(value[index]));
  if (read === undefined) return;
  const write = returned.get(value[read]) ?? read;
  const [argument, stored] = [history.value(history.partner(write)), history.value(write)];
  throw new HistoryError(
    write,
    `a write of ${textOf(argument)} returned ${textOf(stored)}, which was later read, so the stored value is ambiguous; record the same value in the write's invocation and completion`,
  );
}

function memberOf(value: Json | undefined, name: string): Json | undefined {
  return typeof value === 'object' && value !== null && Object.hasOwn(value, name)
    ? (value as unknown as { readonly [name: string]: Json })[name]
    : undefined;
}

function textOf(value: Json | undefined): string {
  return value === undefined ? 'nothing' : bare(readableJson(value));
}
