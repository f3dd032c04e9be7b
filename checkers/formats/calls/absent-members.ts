import type { Json } from '../../json.ts';
import { type Members, membersOf } from '../../objects/map/map-members.ts';
import type { CallReader } from './known-calls.ts';

/**
 * Many clients return null for each absent key of a map. Removes these keys from reads, unless a call stores
 * null.
 */
export const absentMembers: CallReader = (loaded) => {
  const { history } = loaded;
  const hasNull = (members: Members | undefined): boolean =>
    members?.some(([, value]) => value === null) === true;
  const reads = history.opsWhere(
    ({ type, f, value }) => type === 'ok' && f === 'read' && hasNull(membersOf(value)),
  );
  if (reads.length === 0) return loaded;
  const stores = history.opsWhere(
    ({ f, value }) => f !== 'read' && hasNull(membersOf(value)?.map(storedEntry)),
  );
  if (stores.length > 0) return loaded;
  const changed = history.changed((op) => {
    if (op.type !== 'ok' || op.f !== 'read') return op;
    const members = membersOf(op.value)?.filter(([, value]) => value !== null);
    return members === undefined ? op : { ...op, value: Object.fromEntries(members) };
  });
  return { ...loaded, history: changed };
};

/** The entry that a write, or a cas `[from, to]`, stores. */
function storedEntry([key, value]: readonly [string, Json]): readonly [string, Json] {
  return [key, Array.isArray(value) && value.length === 2 ? (value[1] as Json) : value];
}
