// Many recorders write one object that describes the run, and has the operations in an array.

import { isJsonObject, type Json } from '../../json.ts';
import { isHistoryRecord } from '../records/record-form.ts';
import { endOfItem, type MemberSpan, memberSpans, nextItem } from './json-spans.ts';

/** An array is found in the object, or in an object within it. */
const maxDepth = 2;

export interface WrapperMember extends MemberSpan {
  readonly isHistory: boolean;
}

/** The members of the object at `start`, if at least one is an array of operations; otherwise none. */
export function wrapperMembers(text: string, start: number, depth = 1): readonly WrapperMember[] {
  if (text.charAt(start) !== '{' || depth > maxDepth) return [];
  const members = Array.from(memberSpans(text, start)).flatMap((member) => {
    const inner = wrapperMembers(text, member.start, depth + 1);
    return inner.length > 0 ? inner : { ...member, isHistory: beginsWithOperation(text, member.start) };
  });
  return members.some(({ isHistory }) => isHistory) ? members : [];
}

function beginsWithOperation(text: string, start: number): boolean {
  if (text.charAt(start) !== '[') return false;
  const first = nextItem(text, start + 1, false);
  try {
    const record = JSON.parse(text.slice(first, endOfItem(text, first))) as Json;
    return isJsonObject(record) && isHistoryRecord(new Map(Object.entries(record)));
  } catch {
    return false;
  }
}
