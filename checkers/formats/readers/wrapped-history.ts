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
 * have any fields, the only array will do. Otherwise its function gets the whole object.
 */
export function wrapperMembers(text: string, start: number, isMapped = false): readonly WrapperMember[] {
  const known = membersWith(text, start, (at) => isOperation(firstElement(text, at)));
  if (!isMapped) return known;
  const members = known.length > 0 ? known : membersWith(text, start, (at) => text.charAt(at) === '[');
  const [only, ...others] = members.filter(({ isHistory }) => isHistory);
  return only && others.length === 0 && isJsonObject(firstElement(text, only.start)) ? members : [];
}

function isOperation(record: Json | undefined): boolean {
  return isJsonObject(record) && isHistoryRecord(new Map(Object.entries(record)));
}

function membersWith(
  text: string,
  start: number,
  isHistoryAt: (start: number) => boolean,
  depth = 1,
): readonly WrapperMember[] {
  if (text.charAt(start) !== '{' || depth > maxDepth) return [];
  const members = Array.from(memberSpans(text, start)).flatMap((member) => {
    const inner = membersWith(text, member.start, isHistoryAt, depth + 1);
    return inner.length > 0 ? inner : { ...member, isHistory: isHistoryAt(member.start) };
  });
  return members.some(({ isHistory }) => isHistory) ? members : [];
}

function firstElement(text: string, start: number): Json | undefined {
  if (text.charAt(start) !== '[') return undefined;
  const first = nextItem(text, start + 1, false);
  return parseJson(text.slice(first, endOfItem(text, first)));
}
