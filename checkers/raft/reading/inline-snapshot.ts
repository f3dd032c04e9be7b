// Some leaders put their snapshot into an append, for a follower that is far behind.

import type { Json } from '../../json.ts';
import type { Append } from '../events.ts';
import { integerOf, isBlank, type Members } from './members.ts';

const snapshotWords = /snap|checkpoint/;
const stateNames = ['state', 'data'];
/** What else an append may have in an object, a list or a long text. */
const otherWords =
  /entries|header|leader|sender|source|target|^(?:from|to|src|de?st)$|addr|peers|members|voters|learners|config|trace|context|time|signature|token|(?:id|hash|index)$/;
const minSnapshotLength = 64;

/** `isMapped`: the members are an adapter's result, which often repeats the original ones beside their new names. */
export function inlineSnapshot(
  members: Members,
  isMapped: boolean,
): Pick<Append, 'snapshotIndex' | 'mayHoldSnapshot'> | undefined {
  const snapshotIndex = members.number('lastincludedindex') ?? 0;
  if (snapshotIndex > 0) return { snapshotIndex };
  const isNamed = members.some((name, value) => hasContent(value) && snapshotWords.test(name));
  return isNamed || (!isMapped && members.someOwn(hasRoomForState)) ? { mayHoldSnapshot: true } : undefined;
}

function hasRoomForState(name: string, value: Json): boolean {
  if (!hasContent(value) || otherWords.test(name)) return false;
  if (typeof value !== 'string' || value.length >= minSnapshotLength) return true;
  // A single word may be the sender's role.
  return stateNames.includes(name) && /[^a-z]/i.test(value);
}

function hasContent(value: Json): boolean {
  if (typeof value === 'string') return value !== '' && integerOf(value) === undefined;
  return typeof value === 'object' && !isBlank(value);
}
