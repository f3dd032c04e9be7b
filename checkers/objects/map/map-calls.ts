// The calls of a map.

import type { Call, Operation } from '../../history/operation.ts';
import { type Json, sameValue } from '../../json.ts';
import { type Members, memberName, membersOf } from './map-members.ts';

/** What a call reads, what it expects, and what it writes. */
export interface Access {
  readonly keys: readonly string[];
  readonly expected: Members;
  readonly written: Members;
}

/** Undefined if the value does not fit the call. */
export function accessOf({ f, value }: Call): Access | undefined {
  if (f === 'read') {
    // The methods of a copy are several times as fast as those of a frozen array.
    const keys = Array.isArray(value) ? [...(value as readonly Json[])] : [];
    const isFit = keys.length > 0 && keys.every((key) => typeof key === 'string' || typeof key === 'number');
    return isFit ? { keys: keys.map(memberName), expected: [], written: [] } : undefined;
  }
  const members = membersOf(value) ?? [];
  const keys = members.map(([key]) => key);
  if (members.length === 0) return undefined;
  if (f === 'write') return { keys, expected: [], written: members };
  if (!members.every(([, pair]) => Array.isArray(pair) && pair.length === 2)) return undefined;
  const half = (at: 0 | 1): Members =>
    members.map(([key, pair]) => [key, (pair as readonly Json[])[at] as Json]);
  return { keys, expected: half(0), written: half(1) };
}

/** The values that an operation needs, and those that it leaves. Null means absent. A crashed `cas` has no effect in other states. */
export function effectsOf({ call, result }: Operation): {
  readonly needs: Members;
  readonly leaves: Members;
} {
  const { keys = [], expected = [], written = [] } = accessOf(call) ?? {};
  if (call.f !== 'read' && result?.mismatch !== true) return { needs: expected, leaves: written };
  if (result === undefined || call.f === 'write') return { needs: [], leaves: [] };
  const seen = new Map(membersOf(result.value));
  return { needs: Array.from(new Set(keys), (key) => [key, seen.get(key) ?? null]), leaves: [] };
}

/** Whether the result is legal in a map that has the values which the operation needs. */
export function isPossible({ call, result }: Operation, needs: Members): boolean {
  if (result === undefined || call.f === 'write' || (call.f === 'cas' && result.mismatch !== true))
    return true;
  const found = new Map(needs);
  if (membersOf(result.value ?? {})?.every(([key]) => found.has(key)) !== true) return false;
  const differs = ([key, from]: Members[number]): boolean =>
    from === null || !sameValue(found.get(key), from);
  return call.f === 'read' || accessOf(call)?.expected.some(differs) === true;
}
