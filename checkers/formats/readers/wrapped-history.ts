// Many recorders write one object that describes the run, and has the operations in an array.

import { isJsonObject, type Json, parseJson } from '../../json.ts';
import { isHistoryRecord } from '../records/record-form.ts';
import { endOfItem, type MemberSpan, memberSpans, nextItem } from './json-spans.ts';

/** An array is found in the object, or in an object within it. */
const maxDepth = 2;

export interface WrapperMember extends MemberSpan {
  readonly isHistory: boolean;
}

/**
 * The members of the object at `start`, if at least one is an array of operations; otherwise none. For `--map`, whose operations may
 * have any fields, the only array of objects will do. Among several arrays of operations, its function chooses.
 */
export function wrapperMembers(text: string, start: number, isMapped = false): readonly WrapperMember[] {
  const known = membersWith(text, start, (record) => isHistoryRecord(new Map(Object.entries(record))));
  if (!isMapped) return known;
  const members = known.length > 0 ? known : membersWith(text, start, () => true);
  return members.filter(({ isHistory }) => isHistory).length === 1 ? members : [];
}

type RecordTest = (record: { readonly [name: string]: Json }) => boolean;

function membersWith(
  text: string,
  start: number,
  isOperation: RecordTest,
  depth = 1,
): readonly WrapperMember[] {
  if (text.charAt(start) !== '{' || depth > maxDepth) return [];
  const members = Array.from(memberSpans(text, start)).flatMap((member) => {
    const inner = membersWith(text, member.start, isOperation, depth + 1);
    const first = firstElement(text, member.start);
    return inner.length > 0 ? inner : { ...member, isHistory: isJsonObject(first) && isOperation(first) };
  });
  return members.some(({ isHistory }) => isHistory) ? members : [];
}

function firstElement(text: string, start: number): Json | undefined {
  if (text.charAt(start) !== '[') return undefined;
  const first = nextItem(text, start + 1, false);
  return parseJson(text.slice(first, endOfItem(text, first)));
}
